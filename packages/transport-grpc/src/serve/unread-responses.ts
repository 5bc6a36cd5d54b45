import type { ClientMemory } from '@lolraft/transport-kit';

/** Responses up to this size are exempt from the budget: `maxStreams` limits them. */
const SMALL_BYTES = 16 * 1024;
/** A connection is closed if its client does not finish reading any long response for this many milliseconds. */
const STALL_MS = 60_000;

interface Unread {
  readonly account: ReturnType<ClientMemory['openAccount']>;
  responses: number;
  /** When a response was last read, or the first one was sent. */
  since: number;
}

/** Counts the long responses of unary calls against the node's budget, until their clients have read them. */
export class UnreadResponses {
  readonly #memory: ClientMemory | undefined;
  readonly #now: () => number;
  readonly #connections = new Map<string, Unread>();

  constructor(memory: ClientMemory | undefined, now: () => number) {
    this.#memory = memory;
    this.#now = now;
  }

  /**
   * @param onEnd Registers a callback that must run once, when the response has been read or the client has gone.
   * @returns false if the connection has no memory for the response.
   */
  hold(peer: string, bytes: number, onEnd: (release: () => void) => void): boolean {
    if (this.#memory === undefined || bytes <= SMALL_BYTES) return true;
    const unread = this.#connections.get(peer) ?? {
      account: this.#memory.openAccount(),
      responses: 0,
      since: this.#now(),
    };
    if (!unread.account.allows(bytes)) return false;
    this.#connections.set(peer, unread);
    unread.account.add(bytes);
    unread.responses++;
    onEnd(() => {
      unread.account.add(-bytes);
      unread.since = this.#now();
      if (--unread.responses === 0) this.#connections.delete(peer);
    });
    return true;
  }

  /** The connections whose clients have not read for too long. */
  stalled(): string[] {
    const oldest = this.#now() - STALL_MS;
    return [...this.#connections].flatMap(([peer, { since }]) => (since < oldest ? [peer] : []));
  }
}
