import { isGrpcAddress } from '../client/client-transport.js';
import type { NodeSecurity } from '@lolraft/node/internal';
import { AbortedError, InvalidArgumentError, type Transport } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import type { ClientMemory } from '@lolraft/transport-kit';
import { WsTransport } from '@lolraft/transport-ws';
import { connectionLimits } from './descriptors.js';
import type { Settings } from '../settings/settings.js';
import { FLAGS } from './data-ports.js';

/** @throws {InvalidArgumentError} if the addresses mix WebSockets and gRPC. */
export function usesGrpc({ advertise, members, join = [] }: Settings): boolean {
  const addresses = [...members.map(({ address }) => address), ...join];
  if (advertise !== undefined) addresses.push(advertise);
  const overGrpc = addresses.filter(isGrpcAddress);
  if (overGrpc.length === 0) return false;
  if (overGrpc.length < addresses.length)
    throw new InvalidArgumentError(
      `the nodes of a cluster speak WebSockets or gRPC, not both: ${addresses.join(', ')}`,
    );
  return true;
}

/** Creates the WebSocket or gRPC transport, according to the addresses in the settings. */
export async function openTransport(
  settings: Settings,
  security: NodeSecurity,
  onWarning: (warning: string) => void,
  clientMemory?: ClientMemory,
): Promise<Transport> {
  const { tls, access } = security;
  const { listen, advertise, insecure } = settings;
  const limits = connectionLimits().transport;
  const options = { listen, advertise, tls, access, insecure, clientMemory, onWarning, limits, optionNames: FLAGS };
  if (!usesGrpc(settings)) return security.keepCurrent(new WsTransport(options));
  const { GrpcTransport } = await import('@lolraft/transport-grpc');
  return security.keepCurrent(new GrpcTransport(options));
}

/** Lets `signal` abort the transport's start, which may wait long for DNS. The start then throws `AbortedError`. */
export function abortStartOn<T extends Transport>(signal: AbortSignal, transport: T): T {
  const start = transport.start.bind(transport);
  // The host closes the transport too, and reports it if closing fails.
  const close = (): void => void transport.close().catch(() => undefined);
  return Object.assign(transport, {
    start: async (...args: Parameters<Transport['start']>): Promise<void> => {
      const stopListening = onAbort(signal, close);
      try {
        await start(...args);
      } catch (error) {
        throw signal.aborted ? new AbortedError('not_applied', signal.reason) : error;
      } finally {
        stopListening();
      }
    },
  });
}
