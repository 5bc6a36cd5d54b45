import type { ClientConnection, ClientTransport, Clock } from '@lolraft/raft-core';
import {
  ClosedError,
  Dialler,
  type EarlyCall,
  RaftError,
  SlowDialError,
  AbortedError,
} from '@lolraft/raft-core/client/internal';
import { asRaftError, Link, type LinkOptions } from './link.js';

export interface LinksOptions extends LinkOptions {
  readonly transport: ClientTransport;
  readonly clock: Clock;
  /** Milliseconds that connecting may take. If undefined, slow dials go on. */
  readonly connectTimeout: number | undefined;
  /** A slow dial has succeeded while no caller was waiting for it. */
  readonly onLate: (link: Link) => void;
  readonly maxDials: number;
}

/** A pool with one current connection per address. It connects on demand, and limits concurrent dials. */
export class Links {
  readonly #options: LinksOptions;
  readonly #links = new Map<string, Link>();
  /** All open links, including retired ones that are still draining. */
  readonly #open = new Set<Link>();
  readonly #dials = new Map<string, Promise<Link>>();
  /** Dials queued because of `maxDials`. */
  readonly #waiting: (() => void)[] = [];
  readonly #dialler: Dialler;
  #isClosed = false;
  #dialing = 0;

  constructor(options: LinksOptions) {
    this.#options = options;
    const onLate = (address: string, connection: ClientConnection): void =>
      options.onLate(this.#add(address, connection));
    this.#dialler = new Dialler({ ...options, owner: 'the client', onLate });
  }

  /** The link to an address, if there is a usable one. */
  get(address: string): Link | undefined {
    const link = this.#links.get(address);
    return link?.isUsable === true ? link : undefined;
  }

  get open(): Link[] {
    return [...this.#links.values()].filter((link) => link.isUsable);
  }

  /**
   * Returns the open link to an address, even a suspected one, or dials a new one.
   * @throws {RaftError} `not_applied`
   */
  connect(address: string, early?: readonly EarlyCall[]): Promise<Link> {
    const link = this.#links.get(address);
    return link?.isOpen === true ? Promise.resolve(link) : this.renew(address, early);
  }

  /** Like `connect`, but waits for a slow dial for about `timeout` milliseconds. */
  async connectWithin(address: string, timeout: number, signal: AbortSignal | undefined): Promise<Link> {
    for (;;)
      try {
        return await this.connect(address);
      } catch (error) {
        if (!isWorthWaiting(error, timeout)) throw error;
        if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
      }
  }

  /**
   * Dials a new connection, which may reach a different node. Once it is established, the previous link is retired.
   * @throws {RaftError} `not_applied`
   */
  renew(address: string, early?: readonly EarlyCall[]): Promise<Link> {
    let dial = this.#dials.get(address);
    if (dial === undefined) {
      dial = this.#queueDial(address, early).finally(() => this.#dials.delete(address));
      this.#dials.set(address, dial);
    }
    return dial;
  }

  async #queueDial(address: string, early: readonly EarlyCall[] | undefined): Promise<Link> {
    if (this.#dialing < this.#options.maxDials) this.#dialing++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      const link = this.#add(address, await this.#dialler.connect(address, early));
      if (!this.#isClosed) return link;
      await link.close();
      throw new ClosedError('the client');
    } catch (error) {
      throw notApplied(asRaftError(error));
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#dialing--;
      else next();
    }
  }

  #add(address: string, connection: ClientConnection): Link {
    const link = new Link(address, connection, {
      ...this.#options,
      onEnd: (ended) => {
        this.#open.delete(ended);
        if (this.#links.get(address) === ended) this.#links.delete(address);
        this.#options.onEnd(ended);
      },
    });
    this.#open.add(link);
    const former = this.#links.get(address);
    this.#links.set(address, link);
    former?.retire();
    return link;
  }

  /** Closes all connections and aborts all dials. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#dialler.close();
    await Promise.all([...this.#open].map((link) => link.close()));
  }
}

/** Whether a dial goes on, and has had less time than a caller allows. So a node that stays away delays few calls. */
export function isWorthWaiting(error: unknown, timeout: number): error is SlowDialError {
  return error instanceof SlowDialError && error.elapsed < timeout;
}

/** A failed dial has sent nothing, so its outcome is `not_applied`. */
function notApplied(error: RaftError): RaftError {
  if (error.outcome === 'not_applied') return error;
  return new RaftError(error.code, error.message, { retryable: error.retryable, cause: error });
}
