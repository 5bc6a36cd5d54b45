import { expect } from 'chai';
import { AppError, RaftError, UnauthenticatedError, UnavailableError } from '../../src/model/errors.js';
import { readFailure } from '../../src/model/failure.js';
import { type AnyReason, because, errorWithReason, type ReasonFacts } from '../../src/model/reason.js';
import { isReleasedDial, readReleasedCheck } from '../../src/model/released-texts.js';

// These are the texts of released builds. Never update them to today's wording.
const WAITS = 'ws://a:1: n3 has no cluster yet, and waits to be initialized';
const REVOKED =
  'the certificate of n3 is revoked: n3 was removed at 2026-01-01T00:00:00.000Z. ' +
  'Stop it, or issue a new certificate after that time';
const CONNECT = 'cannot connect to wss://a:1:';
const [own, cluster] = ['a'.repeat(32), 'b'.repeat(32)];
const FAILURES: [string, AnyReason, ReasonFacts?][] = [
  [`${WAITS} [NOT_INITIALIZED]`, 'NOT_INITIALIZED', { node: 'n3' }],
  [
    `${WAITS}. It cannot ask n1: ${REVOKED}`,
    'NOT_INITIALIZED',
    { node: 'n3', peer: 'n1', refusal: { message: REVOKED } },
  ],
  [
    'n3 has no cluster yet. If it has lost its data, read docs/runbooks/damaged-directory.md. ',
    'NOT_INITIALIZED',
    { node: 'n3' },
  ],
  ['dialling n3 failed: n3 has no cluster yet', 'NO_CLUSTER'],
  [`n1 belongs to cluster ${own}, n2 to cluster ${cluster}`, 'OTHER_CLUSTER', { cluster }],
  ['n2 runs with the data directory that it is bound to: it is not lost', 'NOT_LOST'],
  ['n2 runs with the data directory that it is bound to, and n3 is connected to it: it is not lost', 'NOT_LOST'],
  ['there is no change of the map like {"type":"remove"}', 'UNKNOWN_CHANGE'],
  ['closing', 'PLANNED_CLOSE'],
  ['the address has changed', 'PLANNED_CLOSE'],
  ['closed before its handshake was complete: the connection broke', 'HANDSHAKE_ABANDONED'],
  [REVOKED, 'CERTIFICATE_REVOKED', { node: 'n3' }],
  [`${CONNECT} certificate has expired`, 'SERVER_CERTIFICATE_EXPIRED'],
  ['the certificate has expired', 'CERTIFICATE_EXPIRED'],
  ['no trusted certificate: CERT_HAS_EXPIRED', 'CERTIFICATE_EXPIRED'],
  [`${CONNECT} Hostname/IP does not match certificate's altnames: Host: a.`, 'HOST_NOT_IN_CERTIFICATE'],
  [`${CONNECT} self-signed certificate in certificate chain`, 'UNKNOWN_CA'],
  [`${CONNECT} unable to verify the first certificate`, 'UNKNOWN_CA'],
  [`${CONNECT} unable to get local issuer certificate`, 'UNKNOWN_CA'],
  ['dialling n2 failed: connect ECONNREFUSED 127.0.0.1:1', 'CONNECTION_REFUSED'],
  ['no token, and no certificate that is known here', 'ACCESS_DENIED'],
  ['write needs the role write, and anonymous has read', 'ACCESS_DENIED'],
];

describe('the texts of released builds', () => {
  for (const [message, reason, facts = {}] of FAILURES)
    it(`give ${reason} for "${message}"`, () => {
      expect(readFailure({ message })).to.deep.equal({ message, reason, facts });
    });

  it('are not read if there is a reason, even an unknown one', () => {
    expect(readFailure({ message: REVOKED, reason: 'NEWER' }).reason).to.equal('NEWER');
  });

  it('give no reason for other messages', () => {
    for (const message of ['the connection broke', 'no longer needed', 'it was silent for too long'])
      expect(readFailure({ message })).to.deep.equal({ message });
  });

  it('tell a dial from an incoming connection', () => {
    expect(['dialling n3 failed: n3 has no cluster yet', 'n3 has no cluster yet'].map(isReleasedDial)).to.deep.equal([
      true,
      false,
    ]);
  });

  it('classify failed checks', () => {
    const dial = 'new connections to n1, n2 fail on a certificate (certificate has expired): run "raftctl cert"';
    expect(readReleasedCheck(dial)).to.deep.equal({ kind: 'certificate', severity: 'error', peers: ['n1', 'n2'] });
    const warnings = {
      files: 'tlsCert is not for URI:lol://node/n3; correct the files before the node restarts',
      expiry: 'the certificate expires at 2026-01-01T00:00:00Z: renew it',
      check: 'stored values are damaged',
    };
    for (const [kind, text] of Object.entries(warnings))
      expect(readReleasedCheck(text)).to.deep.equal({ kind, severity: 'warning' });
    const [detail, advice] = ['9 of 10 MiB', 'delete keys, or raise --quota-bytes'];
    const quotas = { error: 'the store is full, and refuses puts', warning: 'the store is nearly full' };
    for (const [severity, text] of Object.entries(quotas))
      expect(readReleasedCheck(`${text} (${detail}): ${advice}`)).to.deep.equal({
        kind: 'quota',
        severity,
        text,
        detail,
        advice,
      });
  });
});

describe('the reason of an error', () => {
  it('passes to an error that it causes', () => {
    const cause = errorWithReason(UnauthenticatedError, 'text', 'OLD_COPY', 'n1');
    expect(cause.message).to.equal('text [OLD_COPY n1]');
    expect(new UnavailableError('', 'unknown', cause)).to.deep.include({ reason: 'OLD_COPY', facts: { node: 'n1' } });
  });

  it("leaves a subclass's own field of that name alone", () => {
    class Declined extends AppError {}
    Object.defineProperty(Declined.prototype, 'reason', { get: () => 'PRIVATE' });
    const cause = new Declined('DECLINED', '', { cause: because('NOT_LOST', new RaftError('INTERNAL', '')) });
    expect(Reflect.get(cause, 'reason')).to.equal('PRIVATE');
    expect(new UnavailableError('', 'unknown', cause)).not.to.have.property('reason');
  });
});
