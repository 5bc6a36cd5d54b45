import type { ClientConnection, ClientTransport, Clock } from '@lolraft/raft-core';
import { ClosedError, RaftError, UnavailableError } from '@lolraft/raft-core/client/internal';
import { asRaftError, Link, type LinkOptions } from './link.js';

export interface LinksOptions extends LinkOptions {
  readonly transport: ClientTransport;
  readonly clock: Clock;
  /** Milliseconds that connecting may take. */
  readonly connectTimeout: number;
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
  readonly #abort = new AbortController();
  #dialing = 0;

  constructor(options: LinksOptions) {
    this.#options = options;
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
  connect(address: string): Promise<Link> {
    const link = this.#links.get(address);
    return link?.isOpen === true ? Promise.resolve(link) : this.renew(address);
  }

  /**
   * Dials a new connection, which may reach a different node. Once it is established, the previous link is retired.
   * @throws {RaftError} `not_applied`
   */
  renew(address: string): Promise<Link> {
    let dial = this.#dials.get(address);
    if (dial === undefined) {
      dial = this.#queueDial(address).finally(() => this.#dials.delete(address));
      this.#dials.set(address, dial);
    }
    return dial;
  }

  async #queueDial(address: string): Promise<Link> {
    if (this.#dialing < this.#options.maxDials) this.#dialing++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      const connection = await this.#dial(address);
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
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#dialing--;
      else next();
    }
  }

  /** Times out even if the transport hangs. A connection that is established too late is closed. */
  #dial(address: string): Promise<ClientConnection> {
    const { transport, clock, connectTimeout } = this.#options;
    const controller = new AbortController();
    return new Promise((resolve, reject) => {
      let isSettled = false;
      const end = (settle: () => void): void => {
        if (isSettled) return;
        isSettled = true;
        timer.cancel();
        this.#abort.signal.removeEventListener('abort', onClose);
        settle();
      };
      const giveUp = (error: RaftError): void =>
        end(() => {
          controller.abort(error);
          reject(error);
        });
      const onClose = (): void => giveUp(new ClosedError('the client'));
      const timer = clock.setTimer(connectTimeout, () =>
        giveUp(new UnavailableError(`${address} has not answered for ${connectTimeout} ms`, 'not_applied')),
      );
      if (this.#abort.signal.aborted) {
        onClose();
        return;
      }
      this.#abort.signal.addEventListener('abort', onClose);
      transport.connect(address, { signal: controller.signal }).then(
        (connection) => {
          if (isSettled) connection.close().catch(() => undefined);
          else end(() => resolve(connection));
        },
        (error: unknown) => end(() => reject(notApplied(asRaftError(error)))),
      );
    });
  }

  /** Closes all connections and aborts all dials. */
  async close(): Promise<void> {
    this.#abort.abort();
    await Promise.all([...this.#open].map((link) => link.close()));
  }
}

/** A failed dial has sent nothing, so its outcome is `not_applied`. */
function notApplied(error: RaftError): RaftError {
  if (error.outcome === 'not_applied') return error;
  return new RaftError(error.code, error.message, { retryable: error.retryable, cause: error });
}
