import type { Transport } from '@lolraft/raft-core';

/**
 * A host listens only after it has stored its backup, which may take minutes. The transport of the wait for the cluster
 * responds until then, so that nobody takes the node for down.
 */
export class WaitingListener {
  #transport: Transport | undefined;

  /** See `InitOptions.keepListening`. */
  readonly keep = (transport: Transport): void => {
    this.#transport = transport;
  };

  /** Lets the transport of the host take over the address when it starts. */
  handOverTo(next: Transport): Transport {
    if (this.#transport === undefined) return next;
    const start = next.start.bind(next);
    return Object.assign(next, {
      start: async (...args: Parameters<Transport['start']>): Promise<void> => {
        await this.close();
        await start(...args);
      },
    });
  }

  async close(): Promise<void> {
    const transport = this.#transport;
    this.#transport = undefined;
    await transport?.close();
  }
}
