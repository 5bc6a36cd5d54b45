import type { PeerCertificate } from 'node:tls';
import type { NodeId, TransportHandlers } from '@lolraft/raft-core';
import { because, type Failure } from '@lolraft/raft-core/internal';
import { namesOf } from './certificate-names.js';
import type { NodeName } from './node-name.js';

/** @internal Returns the reason if a caller's certificate is that of a node which has been removed since. */
export type RevocationCheck = (certificate: PeerCertificate | undefined) => Failure | undefined;

/** @internal The check for all ports of a node. It runs at each call, so it reads a certificate only once. */
export function revocationCheck(nodes: NodeName, host: Pick<TransportHandlers, 'revocation'>): RevocationCheck {
  const parsed = new WeakMap<PeerCertificate, { readonly ids: readonly NodeId[]; readonly date: number }>();
  return (certificate) => {
    if (certificate === undefined) return undefined;
    let found = parsed.get(certificate);
    if (found === undefined) {
      const ids = namesOf(certificate).flatMap((name) => nodes.nodeOf(name) ?? []);
      parsed.set(certificate, (found = { ids, date: Date.parse(certificate.valid_from) }));
    }
    for (const id of found.ids) {
      const message = host.revocation?.(id, found.date, 'client');
      if (message !== undefined) return because('CERTIFICATE_REVOKED', { message }, { node: id });
    }
    return undefined;
  };
}
