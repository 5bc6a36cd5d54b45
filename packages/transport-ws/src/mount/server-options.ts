import { InvalidArgumentError } from '@lolraft/raft-core';
import type { FrameTransportOptions, TlsOptions } from '@lolraft/transport-kit';
import { certificatesIn, formatAddress, isEveryInterface } from '@lolraft/transport-kit/internal';
import { Server } from 'node:http';
import { Server as TlsServer } from 'node:https';

export const NEEDS_TCP = '`server` must listen on a TCP port: the limits of connections need their addresses';

/**
 * Checks the user's server against the other options.
 * @returns the address to advertise.
 * @throws {InvalidArgumentError} if the server cannot support them.
 */
export function checkServer(server: unknown, { listen, advertise, tls }: FrameTransportOptions): string {
  if (!(server instanceof Server || server instanceof TlsServer))
    throw new InvalidArgumentError(
      "`server` must be a server of node:http or node:https: Fastify's app.server, or what Express's listen returns",
    );
  if (listen !== undefined) throw new InvalidArgumentError('`listen` has no effect with `server`: remove one of them');
  const problem = tlsProblem(server, tls);
  if (problem !== undefined) throw new InvalidArgumentError(problem);
  const bound = server.address();
  if (typeof bound === 'string') throw new InvalidArgumentError(NEEDS_TCP);
  if (advertise !== undefined) return advertise;
  if (bound !== null && !isEveryInterface(bound.address))
    return formatAddress(tls === undefined ? 'ws' : 'wss', bound.address, bound.port);
  const state = bound === null ? 'does not listen yet' : 'listens on every interface';
  throw new InvalidArgumentError(`a \`server\` that ${state} needs \`advertise\`: where others reach this node`);
}

/** Reports early what would refuse every peer. Security does not depend on this check, but on `CertificateTrust`. */
function tlsProblem(server: object, tls: TlsOptions | undefined): string | undefined {
  if (!(server instanceof TlsServer))
    return tls && '`tls` needs a `server` of node:https: this one neither encrypts nor sees certificates';
  if (tls === undefined) return 'a `server` of node:https needs `tls`, with which this node checks and dials its peers';
  if (tls.require === 'nobody') return undefined;
  if (tls.ca === undefined) return '`server` needs `tls.ca`: the authority that signs the certificates of nodes';
  // Node keeps these options on the server.
  const { requestCert, ca } = server as Pick<TlsOptions, 'ca'> & { readonly requestCert?: boolean };
  if (requestCert !== true)
    return '`server` does not request certificates: create it with `requestCert: true, rejectUnauthorized: false`';
  const trusted = new Set(certificatesIn(ca).map((each) => each.fingerprint256));
  if (certificatesIn(tls.ca).every((each) => trusted.has(each.fingerprint256))) return undefined;
  return '`server` does not trust the certificates of nodes: add `tls.ca` to its `ca`';
}
