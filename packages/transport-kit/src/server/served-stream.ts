import type { StreamItem } from '@lolraft/raft-core';
import type { CallMessage } from '@lolraft/raft-wire';
import { Pump } from '../streams/pump.js';
import { ServedCall } from './served-call.js';

/** Receives the items of a stream. */
export interface StreamSink {
  /** Whether the connection accepts more items now. */
  hasRoom(): boolean;
  item(stream: ServedStream, item: StreamItem): void;
  end(stream: ServedStream, error: unknown): void;
  /** Closing the stream's source has failed. */
  fault(error: unknown): void;
}

/** The server side of a stream. Pulls an item only if the client has given credit and the connection has capacity. */
export class ServedStream extends ServedCall {
  readonly #pump: Pump<StreamItem>;
  #sink: StreamSink | undefined;

  /** @param now `performance.now()` */
  constructor(message: CallMessage, now: number, remote?: string) {
    super(message, now, remote);
    this.#pump = new Pump({
      hasCapacity: () => this.#sink?.hasRoom() ?? true,
      put: (item) => {
        this.#sink?.item(this, item);
        return this.creditFor(item);
      },
    });
  }

  /** The credit that an item consumes. By default, credit counts items. */
  protected creditFor(_item: StreamItem): number {
    return 1;
  }

  /** Runs to the end of the stream; never rejects. */
  async run(source: () => AsyncIterable<StreamItem>, sink: StreamSink): Promise<void> {
    this.#sink = sink;
    let failure: unknown;
    try {
      await this.#pump.run(source);
    } catch (error) {
      failure = error;
    }
    sink.end(this, failure);
  }

  /** Adds credit from the client. */
  pull(credit: number): void {
    this.#pump.grant(credit);
  }

  /** Checks the connection's capacity again. */
  wake(): void {
    this.#pump.wake();
  }

  override end(reason: Error): void {
    if (this.isOver()) return;
    super.end(reason);
    this.#pump.stop().catch((error: unknown) => this.#sink?.fault(error));
  }
}
