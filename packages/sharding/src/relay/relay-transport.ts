import {
  type ClientConnection,
  type ClientTransport,
  type Clock,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { type ClientDialOptions, linkSignal, SLOW_DIAL_MS, waitFor } from '@lolraft/raft-core/client/internal';
import { RelayedConnection } from './relayed-connection.js';

export interface RelayTransportOptions {
  readonly transport: ClientTransport;
  readonly credential?: string | undefined;
  readonly clock?: Clock | undefined;
  /** Milliseconds for a dial. A firewall may drop one without a response, so a relay is tried after half this time. */
  readonly connectTimeout?: number | undefined;
}

/** @internal Connects through a host that it has reached before, if it cannot dial an address itself. */
export class RelayTransport implements ClientTransport {
  /** While false, the transport only dials directly, and notes which addresses it has reached. */
  isEnabled = true;
  readonly #transport: ClientTransport;
  readonly #credential: string | undefined;
  readonly #clock: Clock;
  readonly #connectTimeout: number;
  /** Addresses whose last direct dial has succeeded. They take turns as the relay. */
  readonly #reachable = new Set<string>();
  /** The relay if no other is left. After one failed dial, callers that are still connected never dial it again. */
  #lastReached: string | undefined;

  constructor({ transport, credential, clock = systemClock(), connectTimeout = SLOW_DIAL_MS }: RelayTransportOptions) {
    this.#transport = transport;
    this.#credential = credential;
    this.#clock = clock;
    this.#connectTimeout = connectTimeout;
  }

  get sendsEarly(): boolean | undefined {
    return this.#transport.sendsEarly;
  }

  checkAddress(address: string): void {
    this.#transport.checkAddress?.(address);
  }

  /** Resolves with the first connection that opens. If neither does, it rejects as the direct dial has. */
  async connect(address: string, options: ClientDialOptions = {}): Promise<ClientConnection> {
    if (!this.isEnabled) return this.#dial(address, options);
    const [directEnd, relayEnd] = [new AbortController(), new AbortController()];
    const unlink = linkSignal(options.signal, directEnd, relayEnd);
    const direct = this.#dial(address, { ...options, signal: directEnd.signal });
    const relayed = this.#dialRelay(address, direct, relayEnd.signal);
    try {
      const first = await Promise.any([direct, relayed].map(async (dial) => ({ dial, connection: await dial })));
      if (first.dial === direct) {
        relayEnd.abort();
        relayed.then((connection) => connection.close()).catch(ignoreError);
      } else this.#preferDirect(first.connection, direct, directEnd).catch(ignoreError);
      return first.connection;
    } catch {
      return await direct;
    } finally {
      unlink();
    }
  }

  /** Ends a relayed connection if the direct dial was only slow. The caller's next dial then waits for a direct one. */
  async #preferDirect(
    relayed: ClientConnection,
    direct: Promise<ClientConnection>,
    end: AbortController,
  ): Promise<void> {
    const abort = (): void => end.abort();
    const timer = this.#clock.setTimer(this.#connectTimeout / 2, abort);
    relayed.closed.then(abort, abort);
    const connection = await direct.finally(() => timer.cancel());
    await Promise.all([relayed.close(), connection.close()]);
  }

  async #dial(address: string, options: ClientDialOptions): Promise<ClientConnection> {
    // After a slow dial, the caller's next dial tries a relay too.
    const slow = this.#clock.setTimer(this.#connectTimeout / 2, () => this.#reachable.delete(address));
    try {
      const connection = await this.#transport.connect(address, options);
      this.#reachable.add(address);
      this.#lastReached = address;
      return connection;
    } catch (error) {
      // A dial is also aborted if an earlier one of the same address has succeeded.
      if (options.signal?.aborted !== true) this.#reachable.delete(address);
      throw error;
    } finally {
      slow.cancel();
    }
  }

  async #dialRelay(address: string, direct: Promise<unknown>, signal: AbortSignal): Promise<ClientConnection> {
    const hasFailed = direct.then(
      () => false,
      () => true,
    );
    const delay = new AbortController();
    const waits = this.#reachable.has(address)
      ? []
      : [waitFor(this.#clock, this.#connectTimeout / 2, delay.signal).then(() => true)];
    const isNeeded = await Promise.race([hasFailed, ...waits]);
    delay.abort();
    const relay = [...this.#reachable, this.#lastReached].find((other) => other !== address);
    if (!isNeeded || relay === undefined || signal.aborted) throw new UnavailableError('no relay', 'not_applied');
    if (this.#reachable.delete(relay)) this.#reachable.add(relay);
    // An abort says nothing about the relay, so this dial does not change what is reachable.
    const connection = await this.#transport.connect(relay, { signal });
    return RelayedConnection.open(connection, address, { signal, credential: this.#credential });
  }
}

/** The options with a relaying transport. An existing one is kept, since it knows which hosts are reachable. */
export function withRelay<T extends RelayTransportOptions>(options: T): T {
  return options.transport instanceof RelayTransport ? options : { ...options, transport: new RelayTransport(options) };
}

function ignoreError(): void {
  // The caller has a connection already, so a failure of the other dial does not matter.
}
