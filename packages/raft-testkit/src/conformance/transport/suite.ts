import type { ClientTransport, Transport } from '@lolraft/raft-core';

/** Settings that a test case may request for a transport. */
export interface TransportSettings {
  /** Where to listen: the address of a transport that has been closed. Default: any free address. */
  readonly address?: string;
  /** Per-peer queue limits, the same for each message class, so that a test can reach them. */
  readonly maxQueuedMessages?: number;
  readonly maxQueuedBytes?: number;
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
   * Lists the resources that keep the process alive (`process.getActiveResourcesInfo` on Node). If absent, `close` is
   * not tested for leaks.
   */
  readonly resources?: () => readonly string[];
  /** Timeout for each expected event, in milliseconds. Default: 60,000. */
  readonly patience?: number;
}
