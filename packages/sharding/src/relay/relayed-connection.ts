import {
  type AnyRequest,
  type InvokeItem,
  type InvokeRequest,
  type CallOptions,
  type ClientConnection,
  ProtocolError,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type StreamRequest,
  UnavailableError,
} from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { decodeItem, decodeResponse, encodeRequest, RELAY_SERVICE } from './messages.js';

type Duplex = NonNullable<ClientConnection['duplex']>;

/** The relay's connection to the host. It lasts as long as the stream that has opened it. */
interface Upstream {
  readonly id: number;
  readonly ended: Promise<unknown>;
}

/** A connection to a host through another host, the relay. It ends if either of them closes its side. */
export class RelayedConnection implements ClientConnection {
  readonly closed: Promise<void>;
  readonly duplex?: Duplex;
  readonly #relay: ClientConnection;
  #upstream: Upstream | undefined;

  private constructor(relay: ClientConnection) {
    this.#relay = relay;
    this.closed = relay.closed;
    const duplex = relay.duplex?.bind(relay);
    if (duplex !== undefined) this.duplex = (...call) => this.#duplex(duplex, ...call);
  }

  /**
   * Takes over the connection to the relay, and closes it on failure.
   * @throws {RaftError} if the relay cannot reach the address.
   */
  static async open(
    relay: ClientConnection,
    address: string,
    { signal, credential }: { readonly signal: AbortSignal; readonly credential: string | undefined },
  ): Promise<RelayedConnection> {
    const connection = new RelayedConnection(relay);
    // A new socket may reach another relay, and the stream on the old one ends with its certificates.
    relay.onReplacement?.(async (next, nextSignal) => {
      const upstream = await openUpstream(next, address, nextSignal, credential);
      return () => connection.#use(upstream);
    });
    const first = await openUpstream(relay, address, signal, credential);
    if (connection.#upstream === undefined) connection.#use(first);
    return connection;
  }

  #use(upstream: Upstream): void {
    this.#upstream = upstream;
    void upstream.ended.then(() => (this.#upstream === upstream ? this.close() : undefined));
  }

  async call(request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse> {
    return decodeResponse(await this.#invoke('Call', request, options));
  }

  async *stream(request: StreamRequest, options?: CallOptions): AsyncGenerator<StreamItem> {
    for await (const item of this.#relay.stream(
      { type: 'invokeStream', ...this.#wrap('Stream', request, options) },
      options,
    ))
      yield decodeItem(bytesOf(item));
  }

  async *#duplex(duplex: Duplex, ...[request, messages, options]: Parameters<Duplex>): AsyncGenerator<InvokeItem> {
    const method = new TextDecoder().decode(await this.#invoke('DuplexMethod', request, options));
    const { service, payload } = this.#wrap(method, request, options);
    for await (const wrapped of duplex({ type: 'invokeDuplex', service, method }, prepend(payload, messages), options))
      yield { type: 'invokeItem', bytes: bytesOf(decodeItem(wrapped.bytes)) };
  }

  async #invoke(method: string, request: AnyRequest, options: CallOptions | undefined): Promise<Uint8Array> {
    const response = await this.#relay.call({ type: 'invoke', ...this.#wrap(method, request, options) }, options);
    if (response.type !== 'invoke') throw new ProtocolError(`a relay has responded with ${response.type}`);
    return response.value;
  }

  #wrap(method: string, request: AnyRequest, { credential }: CallOptions = {}): Omit<InvokeRequest, 'type'> {
    return {
      service: RELAY_SERVICE,
      method,
      payload: encodeRequest({ connection: this.#upstream?.id ?? 0, request, credential }),
    };
  }

  /** Shows the progress of a large response on a slow link. Undefined if the transport does not count. */
  get received(): number {
    return this.#relay.received as number;
  }

  close(): Promise<void> {
    return this.#relay.close();
  }
}

/** Has the relay connect to the address. Closes `relay` on failure. */
async function openUpstream(
  relay: ClientConnection,
  address: string,
  signal: AbortSignal,
  credential: string | undefined,
): Promise<Upstream> {
  // The signal is for the dial alone, and the stream outlives it.
  const stopListening = onAbort(signal, () => void relay.close());
  try {
    signal.throwIfAborted();
    const payload = new TextEncoder().encode(address);
    const request = { type: 'invokeStream', service: RELAY_SERVICE, method: 'Connect', payload } as const;
    const items = relay.stream(request, credential === undefined ? {} : { credential })[Symbol.asyncIterator]();
    const first = await items.next();
    if (first.done === true) throw new UnavailableError(`the relay has lost ${address}`, 'not_applied');
    return { id: Number(new TextDecoder().decode(bytesOf(first.value))), ended: Promise.allSettled([items.next()]) };
  } catch (error) {
    await relay.close();
    throw error;
  } finally {
    stopListening();
  }
}

function bytesOf(item: StreamItem): Uint8Array {
  if (item.type !== 'invokeItem') throw new ProtocolError(`a relay has responded with ${item.type}`);
  return item.bytes;
}

/** Puts `first` before the messages. It is no generator, because a generator's `return` waits for the next message. */
function prepend(first: Uint8Array, messages: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  return {
    [Symbol.asyncIterator]() {
      const rest = messages[Symbol.asyncIterator]();
      const unsent = [first];
      return {
        next: async () => {
          const value = unsent.pop();
          return value === undefined ? await rest.next() : { value };
        },
        return: async () => (await rest.return?.()) ?? { done: true, value: undefined },
      };
    },
  };
}
