import type { LocalIdentity, TransportHandlers } from '@lolraft/raft-core';
import { SimTransport } from './sim-transport.js';

/** A simulated transport that also serves clients, for one incarnation of its host. */
export class ServingTransport extends SimTransport {
  #handlers: TransportHandlers | undefined;
  readonly #onEnd = new Set<() => void>();

  /** The handlers for client calls, or undefined if the host is not listening. */
  get handlers(): TransportHandlers | undefined {
    return this.#handlers;
  }

  override start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    this.#handlers = handlers;
    return super.start(identity, handlers);
  }

  /** Calls `listener` when the host closes or dies. Returns a function that removes the listener. */
  onEnd(listener: () => void): () => void {
    this.#onEnd.add(listener);
    return () => {
      this.#onEnd.delete(listener);
    };
  }

  override detach(): void {
    super.detach();
    this.#handlers = undefined;
    const listeners = [...this.#onEnd];
    this.#onEnd.clear();
    for (const listener of listeners) listener();
  }
}
