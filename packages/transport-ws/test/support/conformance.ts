import type { TransportSettings } from '@lolraft/raft-testkit';
import { privateLoopback } from '@lolraft/tool-process-kit';
import { WsTransport, type WsTransportOptions } from '../../src/index.js';

export function optionsOf({ maxQueuedBytes, ...limits }: Omit<TransportSettings, 'address'>): WsTransportOptions {
  const bounds = maxQueuedBytes === undefined ? {} : { maxQueuedBytes, maxQueuedBackgroundBytes: maxQueuedBytes };
  // A short idle timeout, so that tests can wait for it.
  return { limits: { ...limits, ...bounds }, timings: { idleTimeout: 100 } };
}

/** Creates a transport for the conformance suite. */
export function createTransport({ address, ...settings }: TransportSettings = {}): WsTransport {
  // Some cases close a transport, and expect that no other listener gets its address.
  const listen = address === undefined ? `${privateLoopback()}:0` : new URL(address).host;
  return new WsTransport({ ...optionsOf(settings), listen });
}
