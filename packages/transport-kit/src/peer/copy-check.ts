import type { PeerIdentity } from '@lolraft/raft-core';
import { isDuplicate } from '@lolraft/raft-core/internal';
import { NO_OWNER, type Connection } from '../connection/connection.js';
import type { PeerSession } from './peer-session.js';
import type { KeepAliveOptions } from '../connection/idle-detector.js';

/** The longest time that an original may be silent, or a dial may take, before the new connection is admitted. */
const MAX_SILENCE_MS = 1_000;

export interface CopyCheckDeps {
  readonly keepAlive: KeepAliveOptions;
  /** The time of the `AwakeClock`, in milliseconds. */
  now(): number;
  /** The session that is in use for this node id. */
  current(): PeerSession | undefined;
  /** Dials the peer's configured address, if that can find another process. */
  dial(): void;
  isDialling(): boolean;
  admit(): void;
  /** @param isProven Whether `original` has responded after the hello of the new connection. */
  refuse(original: PeerIdentity, isProven: boolean): void;
}

/** A ping to the connected process. */
interface Challenge {
  readonly session: PeerSession;
  readonly hasResponded: () => boolean;
  received: number;
}

/**
 * Holds a connection that a peer has dialled until it is clear that no other process of its store runs. A copy of a
 * data directory has the same hello as a restarted node. Only a response of the original tells them apart.
 *
 * - If another process of the store is connected, it is pinged. It stays if it responds.
 * - If no process is connected, the peer's address is dialled first. The process that responds there is then connected.
 *
 * The hello has been accepted already. Otherwise two nodes that dial each other would both wait.
 */
export class CopyCheck {
  readonly connection: Connection;
  readonly #peer: PeerIdentity;
  readonly #deps: CopyCheckDeps;
  readonly #startedAt: number;
  /** When the present wait began, or the connected process last sent anything. */
  #since: number;
  #challenge: Challenge | undefined;
  #hasDialled = false;
  #isOver = false;

  constructor(connection: Connection, peer: PeerIdentity, deps: CopyCheckDeps) {
    this.connection = connection;
    this.#peer = peer;
    this.#deps = deps;
    this.#startedAt = this.#since = deps.now();
    connection.owner = { ...NO_OWNER, onClosed: () => (this.#isOver = true) };
    connection.accept('peer');
    connection.pause(true);
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** Admits or refuses the connection if enough is known. Call it at each tick, and after each change of the link. */
  advance(): void {
    if (this.#isOver) return;
    const current = this.#deps.current();
    if (current === undefined) this.#awaitDial();
    else if (!isDuplicate(current.peer, this.#peer)) this.#admit();
    else if (this.#challenge?.session === current) this.#awaitResponse(this.#challenge);
    else this.#ping(current);
  }

  #awaitDial(): void {
    if (!this.#hasDialled) {
      this.#hasDialled = true;
      this.#since = this.#deps.now();
      this.#deps.dial();
    }
    if (!this.#deps.isDialling() || this.#hasWaited) this.#admit();
  }

  #ping(session: PeerSession): void {
    const { channel } = session.connection;
    const hasResponded = channel.challenge?.();
    this.#since = this.#deps.now();
    if (hasResponded === undefined) this.#admit();
    else this.#challenge = { session, hasResponded, received: channel.received };
  }

  #awaitResponse(challenge: Challenge): void {
    const { peer, connection } = challenge.session;
    const { channel } = connection;
    const now = this.#deps.now();
    // Other bytes prove nothing: a process that has died may have sent them. But the pong may be queued behind them.
    if (channel.received !== challenge.received) this.#since = now;
    challenge.received = channel.received;
    if (challenge.hasResponded()) this.#refuse(peer, true);
    else if (this.#hasWaited) this.#admit();
    else if (now - this.#startedAt >= this.#deps.keepAlive.timeout) this.#refuse(peer, false);
    // A busy peer may leave a ping without a pong.
    else if (channel.isOpen) channel.ping();
  }

  get #hasWaited(): boolean {
    return this.#deps.now() - this.#since >= Math.min(MAX_SILENCE_MS, this.#deps.keepAlive.timeout / 2);
  }

  #admit(): void {
    // A dial that fails at once has decided already.
    if (this.#isOver) return;
    this.#isOver = true;
    this.#deps.admit();
    this.connection.pause(false);
  }

  #refuse(original: PeerIdentity, isProven: boolean): void {
    this.#isOver = true;
    this.#deps.refuse(original, isProven);
  }
}
