import type { TransportSettings } from '@lolraft/raft-testkit';
import { privateLoopback } from '@lolraft/tool-process-kit';
import { WsTransport } from '../../src/index.js';

/** Creates a transport for the conformance suite. */
export function createTransport({ address, maxQueuedBytes, ...limits }: TransportSettings = {}): WsTransport {
  const bounds = maxQueuedBytes === undefined ? {} : { maxQueuedBytes, maxQueuedBackgroundBytes: maxQueuedBytes };
  // Some cases close a transport, and expect that no other listener gets its address.
  const listen = address === undefined ? `${privateLoopback()}:0` : new URL(address).host;
  // A short idle timeout, so that tests can wait for it.
  return new WsTransport({ listen, limits: { ...limits, ...bounds }, timings: { idleTimeout: 100 } });
}
