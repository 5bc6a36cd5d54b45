import { reissueRemedy } from '@lolraft/raft-client/internal';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { TokenRecord } from '@lolraft/transport-kit';
import { certificateEnd, expiryWarning } from '@lolraft/transport-kit/internal';
import type { Check } from '../health/check.js';
import type { NodeSecurity } from './node-security.js';

/** Limit on the series of tokens. Those that expire first are reported. */
const MAX_TOKENS = 100;

const EXPIRY: ValueDescription = {
  type: 'gauge',
  name: 'lol_credential_expiry_timestamp_seconds',
  help: "When the node's certificate, the first of its authorities or a token expires, in seconds since 1970.",
  unit: undefined,
  labels: ['kind', 'name'],
};

/** The warnings and the gauge for the expiry of a node's certificate, authorities and tokens. */
export function expiryReport(node: string, security: NodeSecurity): { notes: Check[]; metrics: MetricSource[] } {
  if (security.tls === undefined && security.access === undefined) return { notes: [], metrics: [] };
  let [certificate, authority] = [Infinity, Infinity];
  let tokens: readonly TokenRecord[] = [];
  security.onTls(({ cert, ca }) => {
    [certificate, authority] = [certificateEnd(cert), certificateEnd(ca)];
  });
  security.onAccess((policy) => {
    tokens = policy.tokens.filter(({ expires }) => expires < Infinity).sort((a, b) => a.expires - b.expires);
  });
  const renew = reissueRemedy(node).advice;
  const change = 'run "raftctl cert create-ca --dir new", and change the authority as docs/security.md says';
  const read: MetricSource['read'] = () => {
    const series = [
      { kind: 'certificate', name: node, expires: certificate },
      { kind: 'authority', name: 'ca', expires: authority },
      ...tokens.slice(0, MAX_TOKENS).map(({ id, expires }) => ({ kind: 'token', name: id, expires })),
    ].flatMap(({ expires, ...labels }) => (expires < Infinity ? { labels, value: expires / 1000 } : []));
    return [{ type: 'gauge', metric: EXPIRY, series }];
  };
  // A token that has expired, and was left in the file, must not hide the next one.
  const nextToken = (): TokenRecord | undefined => tokens.find(({ expires }) => expires > Date.now());
  return {
    notes: [
      { name: 'certificate', problem: () => expiryWarning('its certificate', certificate, renew) },
      { name: 'authority', problem: () => expiryWarning('an authority', authority, change) },
      { name: 'tokens', problem: () => tokenWarning(nextToken()) ?? tokenWarning(tokens[0]) },
    ],
    metrics: [{ metrics: [EXPIRY], read }],
  };
}

function tokenWarning(token: TokenRecord | undefined): string | undefined {
  if (token === undefined) return undefined;
  const advice =
    `run "raftctl token create NEW-ID --role ${token.role} --expires 90d --append ACCESS-FILE", and delete the old ` +
    'line once its users have the new token';
  return expiryWarning(`the token ${token.id}`, token.expires, advice);
}
