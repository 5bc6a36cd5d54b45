import type { ClientTransport, Transport } from '@lolraft/raft-core';
import type { LinkShape } from '../../link/shape.js';

/** Settings that a test case may request for a transport. */
export interface TransportSettings {
  /** Where to listen: the address of a transport that has been closed. Default: any free address. */
  readonly address?: string;
  /** Per-peer queue limits, the same for each message class, so that a test can reach them. */
  readonly maxQueuedMessages?: number;
  readonly maxQueuedBytes?: number;
}

/** A proxy before one transport, such as a `LinkProxy` of `@lolraft/raft-testkit/link`. */
export interface TransportLink {
  /** The address that leads through the proxy. */
  readonly address: string;
  /** The bytes delivered so far, towards the transport and back. */
  readonly bytes: { readonly up: number; readonly down: number };
  close(): Promise<void>;
}

/** Gives the suite access to the transport under test. */
export interface TransportFactory {
  /** A transport that has not been started. */
  create(settings?: TransportSettings): Transport;
  /** A client transport that can reach the transports from `create`. */
  createClient(): ClientTransport;
  /** Whether to test bidirectional streaming calls. Default: false. */
  readonly duplex?: boolean;
  /** Whether to test that a copy of a running store is refused (`onOriginalRunning`). Default: false. */
  readonly refusesCopies?: boolean;
  /**
   * Starts a proxy with a delay and a rate before `address`. For TCP, pass `LinkProxy.start`. If absent, long and slow
   * links are not tested.
   */
  readonly link?: (address: string, shape: Partial<LinkShape>) => Promise<TransportLink>;
  /**
   * Lists the resources that keep the process alive (`process.getActiveResourcesInfo` on Node). If absent, `close` is
   * not tested for leaks.
   */
  readonly resources?: () => readonly string[];
  /** Timeout for each expected event, in milliseconds. Default: 60,000. */
  readonly patience?: number;
}
