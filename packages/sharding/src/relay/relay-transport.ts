import {
  type ClientConnection,
  type ClientTransport,
  type Clock,
  systemClock,
  UnavailableError,
  waitFor,
} from '@lolraft/raft-core';
import { RelayedConnection } from './relayed-connection.js';

/** Milliseconds for which a direct dial is the only one. A firewall may drop it without a response. */
const RELAY_DELAY = 500;

export interface RelayTransportOptions {
  readonly transport: ClientTransport;
  readonly credential?: string | undefined;
  readonly clock?: Clock | undefined;
}

/** A transport that connects through a host that it has reached before, if it cannot dial an address itself. */
export class RelayTransport implements ClientTransport {
  readonly #transport: ClientTransport;
  readonly #credential: string | undefined;
  readonly #clock: Clock;
  /** Addresses whose last direct dial has succeeded. They take turns as the relay. */
  readonly #reachable = new Set<string>();

  constructor({ transport, credential, clock = systemClock() }: RelayTransportOptions) {
    this.#transport = transport;
    this.#credential = credential;
    this.#clock = clock;
  }

  checkAddress(address: string): void {
    this.#transport.checkAddress?.(address);
  }

  /** Resolves with the first connection that opens. If neither does, it rejects as the direct dial has. */
  async connect(address: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    const [directEnd, relayEnd] = [new AbortController(), new AbortController()];
    const abort = (): void => {
      for (const end of [directEnd, relayEnd]) end.abort(signal?.reason);
    };
    if (signal?.aborted === true) abort();
    signal?.addEventListener('abort', abort);
    const direct = this.#dial(address, directEnd.signal);
    const relayed = this.#dialRelay(address, direct, relayEnd.signal);
    try {
      const first = await Promise.any([direct, relayed].map(async (dial) => ({ dial, connection: await dial })));
      const [other, otherEnd] = first.dial === direct ? [relayed, relayEnd] : [direct, directEnd];
      otherEnd.abort();
      other.then((connection) => connection.close()).catch(ignoreError);
      return first.connection;
    } catch {
      return await direct;
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  async #dial(address: string, signal: AbortSignal): Promise<ClientConnection> {
    try {
      const connection = await this.#transport.connect(address, { signal });
      this.#reachable.add(address);
      return connection;
    } catch (error) {
      this.#reachable.delete(address);
      throw error;
    }
  }

  async #dialRelay(address: string, direct: Promise<unknown>, signal: AbortSignal): Promise<ClientConnection> {
    const hasFailed = direct.then(
      () => false,
      () => true,
    );
    const delay = new AbortController();
    const isNeeded = await Promise.race([hasFailed, waitFor(this.#clock, RELAY_DELAY, delay.signal).then(() => true)]);
    delay.abort();
    const relay = [...this.#reachable].find((other) => other !== address);
    if (!isNeeded || relay === undefined || signal.aborted) throw new UnavailableError('no relay', 'not_applied');
    this.#reachable.delete(relay);
    this.#reachable.add(relay);
    // An abort says nothing about the relay, so this dial does not change what is reachable.
    const connection = await this.#transport.connect(relay, { signal });
    return RelayedConnection.open(connection, address, { signal, credential: this.#credential });
  }
}

function ignoreError(): void {
  // The dial that has lost is of no interest to the caller.
}
