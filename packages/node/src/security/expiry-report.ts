import { reissueRemedy } from '@lolraft/raft-client/internal';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { TokenRecord } from '@lolraft/transport-kit';
import { certificateEnd, expiryWarning, tokenName } from '@lolraft/transport-kit/internal';
import type { Check } from '../health/check.js';
import type { NodeSecurity } from './node-security.js';

/** Limit on the series of tokens. Those that expire first are reported. */
const MAX_TOKENS = 100;
const REPLACE = 'replace it in that file, which the node reloads';

const EXPIRY: ValueDescription = {
  type: 'gauge',
  name: 'lol_credential_expiry_timestamp_seconds',
  help: "When the node's certificate, the first of its authorities or a token expires, in seconds since 1970.",
  unit: undefined,
  labels: ['kind', 'name'],
};

/** The warnings and the gauge for the expiry of a node's certificate, authorities and tokens. */
export function expiryReport(node: string, security: NodeSecurity): { notes: Check[]; metrics: MetricSource[] } {
  if ((security.tls ?? security.portTls ?? security.access) === undefined) return { notes: [], metrics: [] };
  let [certificate, authority] = [Infinity, Infinity];
  let [portCertificate, portAuthority] = [Infinity, Infinity];
  let newest: readonly TokenRecord[] = [];
  security.onTls(({ cert, ca }) => {
    [certificate, authority] = [certificateEnd(cert), certificateEnd(ca)];
  });
  security.onPortTls(({ cert, ca }) => {
    [portCertificate, portAuthority] = [certificateEnd(cert), certificateEnd(ca)];
  });
  security.onAccess((policy) => {
    newest = [...new Map(policy.tokens.toSorted(byExpiry).map((each) => [tokenName(each.id), each])).values()];
  });
  // A token that has been renewed needs no more attention, unless this node still uses it.
  const tokens = (): TokenRecord[] =>
    [...new Set([newest, security.ownToken ?? []].flat())].filter(({ expires }) => expires < Infinity).sort(byExpiry);
  const renew = reissueRemedy(node).advice;
  const change = 'run "raftctl cert create-ca --dir new", and change the authority as docs/security.md says';
  const read: MetricSource['read'] = () => {
    const series = [
      { kind: 'certificate', name: node, expires: certificate },
      { kind: 'authority', name: 'ca', expires: authority },
      { kind: 'certificate', name: '--cert-file', expires: portCertificate },
      { kind: 'authority', name: '--trusted-ca-file', expires: portAuthority },
      ...tokens()
        .slice(0, MAX_TOKENS)
        .map(({ id, expires }) => ({ kind: 'token', name: id, expires })),
    ].flatMap(({ expires, ...labels }) => (expires < Infinity ? { labels, value: expires / 1000 } : []));
    return [{ type: 'gauge', metric: EXPIRY, series }];
  };
  const tokenProblem = (): string | undefined => {
    const all = tokens();
    const warning = (token: TokenRecord | undefined): string | undefined =>
      token && tokenWarning(token, !newest.includes(token));
    // A token that has expired, and was left in the file, must not hide the next one.
    return warning(all.find(({ expires }) => expires > Date.now())) ?? warning(all[0]);
  };
  const portProblem = (): string | undefined =>
    expiryWarning('the certificate of certFile', portCertificate, REPLACE) ??
    expiryWarning('an authority of trustedCaFile', portAuthority, REPLACE);
  return {
    notes: [
      { name: 'certificate', kind: 'expiry', problem: () => expiryWarning('its certificate', certificate, renew) },
      { name: 'authority', kind: 'expiry', problem: () => expiryWarning('an authority', authority, change) },
      { name: 'port certificate', kind: 'expiry', problem: portProblem },
      { name: 'tokens', kind: 'expiry', problem: tokenProblem },
    ],
    metrics: [{ metrics: [EXPIRY], read }],
  };
}

function byExpiry(a: TokenRecord, b: TokenRecord): number {
  return a.expires === b.expires ? 0 : a.expires - b.expires;
}

function tokenWarning({ id, role, expires }: TokenRecord, isRenewed: boolean): string | undefined {
  const advice = isRenewed
    ? 'this node still uses it, so restart it with the renewed one'
    : `run "raftctl token create ${tokenName(id)} --role ${role} --expires 90d --append ACCESS-FILE", and give its ` +
      'users the new token. If it has none, delete its line';
  return expiryWarning(`the token ${id}`, expires, advice);
}
