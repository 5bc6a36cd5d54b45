import type { RaftGroup } from '@lolraft/raft-core';
import type { TlsOptions } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { PeerCertificate } from 'node:tls';
import { Authenticator } from '../../../src/api/etcd/auth/authenticator.js';
import { Store } from '../../../src/machine/state/store.js';
import { ENABLE, USER_SETUP } from '../../users/support.js';

const DAY = 24 * 60 * 60 * 1000;

/** The relevant fields of a certificate that expires in so many days. */
function certificateOf(CN: string, days = 1): PeerCertificate {
  const subject = { CN };
  return { subject, valid_to: new Date(Date.now() + days * DAY).toUTCString() } as unknown as PeerCertificate;
}

function callersWith(require: TlsOptions['require']): Authenticator {
  const store = Store.empty();
  for (const change of [...USER_SETUP, ENABLE]) store.changeUsers(change);
  const tls = { cert: '', key: '', ...(require === undefined ? undefined : { require }) };
  return new Authenticator({
    group: {} as RaftGroup,
    state: () => store,
    security: { tls, hasPolicy: () => false, authorize: () => undefined },
    lessor: () => () => Promise.reject(new Error('unexpected call')),
    warn: (text) => expect.fail(text),
  });
}

describe('the user that a certificate names', () => {
  it('counts only if all clients need a certificate', () => {
    const certificate = certificateOf('alice');
    for (const require of [undefined, 'peers', 'nobody'] as const)
      expect(callersWith(require).userIn({ certificate })).to.equal(undefined);
    const callers = callersWith('everybody');
    expect(callers.userOf(callers.userIn({ certificate }))).to.equal('alice');
    expect(callers.userIn({ certificate }), 'looked at once').to.equal(callers.userIn({ certificate }));
    expect(callers.userIn({ certificate: undefined })).to.equal(undefined);
  });

  it('must exist, and the certificate must not have expired since the connection began', () => {
    const callers = callersWith('everybody');
    const userOf = (certificate: PeerCertificate): string => callers.userOf(callers.userIn({ certificate }));
    expect(() => userOf(certificateOf('alice', -1))).to.throw('etcdserver: user name is empty');
    for (const name of ['nobody', '']) expect(() => userOf(certificateOf(name))).to.throw('permission denied');
  });
});
