import { X509Certificate } from 'node:crypto';
import type { NodeSecurity } from './node-security.js';

/** Reads when the node's present certificate became valid, in milliseconds since 1970. Undefined without TLS. */
export function certificateDateOf(security: NodeSecurity): () => number | undefined {
  return () => security.tls && Date.parse(new X509Certificate(security.tls.cert).validFrom);
}
