import type { TransportSettings } from '@lolraft/raft-testkit';
import { privateLoopback } from '@lolraft/tool-process-kit';
import { GrpcTransport } from '../../src/index.js';

/** A transport as the conformance suite asks for it. */
export function createTransport({ address, maxQueuedBytes, ...limits }: TransportSettings = {}): GrpcTransport {
  const bounds = maxQueuedBytes === undefined ? {} : { maxQueuedBytes, maxQueuedBackgroundBytes: maxQueuedBytes };
  // Some cases close a transport, and expect that nobody else gets its address.
  const listen = address === undefined ? `${privateLoopback()}:0` : new URL(address).host;
  // Connections that nobody needs end soon enough for a test to wait for it.
  return new GrpcTransport({ listen, limits: { ...limits, ...bounds }, timings: { idleTimeout: 100 } });
}
