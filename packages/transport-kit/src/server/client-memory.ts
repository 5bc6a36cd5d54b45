import type { WriteRequest } from '@lolraft/raft-core';

/** A memory budget for all clients of a node. Other servers in the process may share it. */
export interface ClientMemory {
  /** Each connection has four: for unfinished messages, for requests, for responses, and for reservations. */
  openAccount(
    kind?: 'requests' | 'responses',
    evict?: () => void,
  ): {
    /** Whether the account may grow by this many bytes. */
    allows(bytes: number): boolean;
    /** @param bytes Negative to release them. */
    add(bytes: number): void;
  };
  /**
   * The most bytes that the response to a write is expected to have; 0 if it is always short. The write waits until
   * its connection can reserve them. Must not throw. Default: 0.
   */
  responseBytes?(write: WriteRequest): number;
}

/** Keeps one account of a connection equal to what the connection holds. Without a budget, it allows everything. */
export class HeldBytes {
  #account: ReturnType<ClientMemory['openAccount']> | undefined;
  #bytes = 0;

  /** @param evict Closes the connection. The budget may call it if the account stalls while others need memory. */
  constructor(memory: ClientMemory | undefined, kind?: 'requests' | 'responses', evict?: () => void) {
    this.#account = memory?.openAccount(kind, evict);
  }

  /** The bytes that count against the budget. */
  get bytes(): number {
    return this.#bytes;
  }

  allows(more: number): boolean {
    return this.#account?.allows(more) ?? true;
  }

  set(bytes: number): void {
    if (this.#account === undefined || bytes === this.#bytes) return;
    this.#account.add(bytes - this.#bytes);
    this.#bytes = bytes;
  }

  /** Releases everything, and counts nothing more. */
  close(): void {
    this.set(0);
    this.#account = undefined;
  }
}
