import type {
  CallOptions,
  ClientConnection,
  ClientTransport,
  Clock,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
} from '@lolraft/raft-core';
import { type ClientDialOptions, raceAbort, SLOW_DIAL_MS, systemClock } from '@lolraft/raft-core/client/internal';

/** Milliseconds for which a pending dial is shared: until shortly before its first user finds it slow. */
const SHARED_DIAL_MS = 0.9 * SLOW_DIAL_MS;

/** A connection, or one that is being made. */
interface Shared {
  readonly connection: Promise<ClientConnection>;
  /** Aborts the dial. */
  readonly abort: AbortController;
  users: number;
  /** Until when it takes new users. A caller that repeats a slow dial needs a new one. Infinity once connected. */
  sharedUntil: number;
}

/**
 * Shares one connection per address among the clients of all groups, which run on the same few hosts. Once a client
 * releases a connection, it gets no new users, since it may be faulty. It closes when its last user releases it.
 */
export class SharedConnections implements ClientTransport {
  readonly #transport: ClientTransport;
  readonly #clock: Clock;
  readonly #open = new Map<string, Shared>();

  constructor(transport: ClientTransport, clock: Clock = systemClock()) {
    this.#clock = clock;
    this.#transport = transport;
  }

  checkAddress(address: string): void {
    this.#transport.checkAddress?.(address);
  }

  async connect(address: string, { signal, isBounded = false }: ClientDialOptions = {}): Promise<ClientConnection> {
    const known = this.#open.get(address);
    const shared =
      known !== undefined && this.#clock.now() < known.sharedUntil ? known : this.#dial(address, isBounded);
    shared.users++;
    const release = (): Promise<void> => this.#release(address, shared);
    try {
      return new ConnectionHandle(await raceAbort(shared.connection, signal), release);
    } catch (error) {
      await release();
      throw error;
    }
  }

  #dial(address: string, isBounded: boolean): Shared {
    const abort = new AbortController();
    const options: ClientDialOptions = { signal: abort.signal, isBounded };
    const sharedUntil = this.#clock.now() + SHARED_DIAL_MS;
    const shared = { connection: this.#transport.connect(address, options), abort, users: 0, sharedUntil };
    this.#open.set(address, shared);
    const forget = (): void => {
      this.#forget(address, shared);
    };
    const onConnected = ({ closed }: ClientConnection): Promise<void> => {
      shared.sharedUntil = Infinity;
      if (shared.users > 0 && this.#open.get(address)?.sharedUntil !== Infinity) this.#open.set(address, shared);
      return closed;
    };
    shared.connection.then(onConnected).then(forget, forget);
    return shared;
  }

  #forget(address: string, shared: Shared): void {
    if (this.#open.get(address) === shared) this.#open.delete(address);
  }

  async #release(address: string, shared: Shared): Promise<void> {
    this.#forget(address, shared);
    if (--shared.users > 0) return;
    shared.abort.abort();
    // A failed dial needs no close, and its users already have the error.
    const connection = await shared.connection.catch(() => undefined);
    await connection?.close();
  }
}

/** One user's view of a connection. */
class ConnectionHandle implements ClientConnection {
  readonly closed: Promise<void>;
  readonly duplex?: NonNullable<ClientConnection['duplex']>;
  readonly #connection: ClientConnection;
  readonly #release: () => Promise<void>;
  #released: Promise<void> | undefined;
  #notifyClosed: () => void = () => undefined;

  constructor(connection: ClientConnection, release: () => Promise<void>) {
    this.#connection = connection;
    this.#release = release;
    const released = new Promise<void>((resolve) => {
      this.#notifyClosed = resolve;
    });
    this.closed = Promise.race([connection.closed, released]);
    if (connection.duplex !== undefined) this.duplex = connection.duplex.bind(connection);
  }

  /** Despite its type, undefined if the transport does not count. */
  get received(): number {
    return this.#connection.received as number;
  }

  call(request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse> {
    return this.#connection.call(request, options);
  }

  stream(request: StreamRequest, options?: CallOptions): AsyncIterable<StreamItem> {
    return this.#connection.stream(request, options);
  }

  close(): Promise<void> {
    this.#released ??= this.#release().finally(this.#notifyClosed);
    return this.#released;
  }
}
