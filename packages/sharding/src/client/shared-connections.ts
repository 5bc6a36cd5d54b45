import type {
  CallOptions,
  ClientConnection,
  ClientTransport,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
} from '@lolraft/raft-core';
import { raceAbort } from '@lolraft/raft-core/internal';

/** A connection, or one that is being made. */
interface Shared {
  readonly connection: Promise<ClientConnection>;
  /** Aborts the dial. */
  readonly abort: AbortController;
  users: number;
}

/**
 * Shares one connection per address among the clients of all groups, which run on the same few hosts. Once a client
 * releases a connection, it gets no new users, since it may be faulty. It closes when its last user releases it.
 */
export class SharedConnections implements ClientTransport {
  readonly #transport: ClientTransport;
  readonly #open = new Map<string, Shared>();

  constructor(transport: ClientTransport) {
    this.#transport = transport;
  }

  checkAddress(address: string): void {
    this.#transport.checkAddress?.(address);
  }

  async connect(address: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    const shared = this.#open.get(address) ?? this.#dial(address);
    shared.users++;
    const release = (): Promise<void> => this.#release(address, shared);
    try {
      return new ConnectionHandle(await raceAbort(shared.connection, signal), release);
    } catch (error) {
      await release();
      throw error;
    }
  }

  #dial(address: string): Shared {
    const abort = new AbortController();
    const shared = { connection: this.#transport.connect(address, { signal: abort.signal }), abort, users: 0 };
    this.#open.set(address, shared);
    const forget = (): void => {
      this.#forget(address, shared);
    };
    shared.connection.then(({ closed }) => closed).then(forget, forget);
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
