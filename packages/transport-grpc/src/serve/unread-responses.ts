import type { ClientMemory } from '@lolraft/transport-kit';
import { ArrivalTimer } from '@lolraft/transport-kit/internal';

/** Responses up to this size are exempt from the budget: `maxStreams` limits them. */
const SMALL_BYTES = 16 * 1024;

interface Unread {
  readonly account: ReturnType<ClientMemory['openAccount']> | undefined;
  responses: number;
  readonly timer: ArrivalTimer;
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
    if (bytes <= SMALL_BYTES) return true;
    const unread = this.#connections.get(peer) ?? {
      account: this.#memory?.openAccount(),
      responses: 0,
      timer: new ArrivalTimer(),
    };
    if (unread.account?.allows(bytes) === false) return false;
    this.#connections.set(peer, unread);
    unread.account?.add(bytes);
    unread.responses++;
    onEnd(() => {
      unread.account?.add(-bytes);
      unread.timer.reset();
      if (--unread.responses === 0) this.#connections.delete(peer);
    });
    return true;
  }

  /** The connections whose clients read too little. @param bytesWritten Returns all bytes sent on a connection. */
  stalled(bytesWritten: (peer: string) => number): string[] {
    const now = this.#now();
    return [...this.#connections].flatMap(([peer, { timer }]) => (timer.isLate(now, bytesWritten(peer)) ? [peer] : []));
  }
}
