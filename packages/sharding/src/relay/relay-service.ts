import {
  type AccessRole,
  type DuplexMethod,
  MethodNotFoundError,
  PermissionDeniedError,
  AbortedError,
  type CallOptions,
  type ClientConnection,
  type ClientTransport,
  InvalidArgumentError,
  type MethodContext,
  type MountedService,
  OverloadedError,
  type StreamItem,
  UnavailableError,
} from '@lolraft/raft-core';
import { onAbort, Semaphore, ACCESS_ROLES, grants, isStreamRequest } from '@lolraft/raft-core/internal';
import type { ShardMap } from '../directory/shard-map.js';
import { decodeRequest, encodeItem, encodeResponse, RELAY_SERVICE, type RelayedRequest } from './messages.js';

/** @limit Connections that one host relays to others, for all its clients together. */
const MAX_CONNECTIONS = 1_024;
/** Concurrent queries per connection. A small query can have a large response, which this host must buffer. */
const MAX_QUERIES = 16;
const DUPLEX_METHODS: Record<AccessRole, string> = { read: 'DuplexRead', write: 'DuplexWrite', admin: 'DuplexAdmin' };
const NO_DUPLEX = 'the transport of the relay has no calls that stream both ways';

export interface RelayCaller {
  readonly transport: ClientTransport;
  readonly credential?: string;
}

export interface RelayOptions {
  /** Requests go only to the hosts of this map. */
  readonly map: () => Promise<ShardMap>;
  /** How this host calls others. @throws {UnavailableError} while the host starts. */
  readonly caller: () => RelayCaller;
  /** The role that a request needs at any host of the service. */
  readonly roleOf: (relayed: RelayedRequest) => AccessRole;
}

interface Upstream {
  readonly connection: ClientConnection;
  readonly queries: Semaphore;
}

/**
 * Relays requests to other hosts, for clients that reach only this one.
 *
 * The other host cannot see the client's certificate. So this host checks the role that the relayed request needs, and
 * calls with its own token or certificate if the client has no token.
 */
export function relayService(options: RelayOptions): MountedService {
  const relay = new Relay(options);
  const roleOfRequest = (bytes: Uint8Array): AccessRole => options.roleOf(decode(bytes));
  const duplexMethod = (role: AccessRole): DuplexMethod => ({
    role,
    handle: (messages, context) => relay.duplex(role, messages, context),
  });
  return {
    name: RELAY_SERVICE,
    methods: {
      Connect: { kind: 'stream', role: 'read', handle: (address, { signal }) => relay.connect(address, signal) },
      Call: { kind: 'unary', role: 'admin', roleOfRequest, handle: (bytes, context) => relay.call(bytes, context) },
      Stream: {
        kind: 'stream',
        role: 'admin',
        roleOfRequest,
        handle: (bytes, context) => relay.stream(bytes, context),
      },
      DuplexMethod: {
        kind: 'unary',
        role: 'read',
        handle: async (bytes) => new TextEncoder().encode(DUPLEX_METHODS[roleOfRequest(bytes)]),
      },
    },
    duplex: Object.fromEntries(ACCESS_ROLES.map((role) => [DUPLEX_METHODS[role], duplexMethod(role)])),
  };
}

/** Decodes a request, and refuses a nested one, which would hide its needed role. @throws {InvalidArgumentError} */
function decode(bytes: Uint8Array): RelayedRequest {
  const relayed = decodeRequest(bytes);
  if ('service' in relayed.request && relayed.request.service === RELAY_SERVICE)
    throw new InvalidArgumentError('a request is relayed only once');
  return relayed;
}

/** Turns an abort into `UNAVAILABLE`. A call's signal also fires if this host closes, and the client may then retry. */
function forClient(error: unknown): unknown {
  return error instanceof AbortedError ? new UnavailableError('the relay closes', error.outcome, error) : error;
}

async function* encodeItems(items: AsyncIterable<StreamItem>): AsyncGenerator<Uint8Array> {
  try {
    for await (const item of items) yield encodeItem(item);
  } catch (error) {
    throw forClient(error);
  }
}

class Relay {
  readonly #options: RelayOptions;
  readonly #upstreams = new Map<number, Upstream>();
  /** The number of connections, including those that are being dialled. */
  #count = 0;
  #lastId = 0;

  constructor(options: RelayOptions) {
    this.#options = options;
  }

  async *connect(request: Uint8Array, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    if (this.#count >= MAX_CONNECTIONS) throw new OverloadedError(`this host relays ${MAX_CONNECTIONS} connections`);
    this.#count++;
    const id = ++this.#lastId;
    let connection: ClientConnection | undefined;
    try {
      connection = await this.#dial(new TextDecoder().decode(request), signal);
      this.#upstreams.set(id, { connection, queries: new Semaphore(MAX_QUERIES) });
      yield new TextEncoder().encode(String(id));
      await Promise.race([connection.closed, new Promise<void>((end) => onAbort(signal, end))]);
    } finally {
      this.#upstreams.delete(id);
      this.#count--;
      await connection?.close();
    }
  }

  async #dial(address: string, signal: AbortSignal): Promise<ClientConnection> {
    const { transport } = this.#options.caller();
    const { hosts } = await this.#options.map();
    if (!Object.values(hosts).some((host) => host.address === address))
      throw new UnavailableError('no host of the service has this address', 'not_applied');
    return transport.connect(address, { signal });
  }

  async call(bytes: Uint8Array, context: MethodContext): Promise<Uint8Array> {
    const [{ connection, queries }, { request, credential }] = this.#open(bytes);
    if (isStreamRequest(request) || request.type === 'invokeDuplex')
      throw new InvalidArgumentError(`${request.type} is not a unary request`);
    let release: (() => void) | undefined;
    try {
      // Writes do not wait, so they keep their order.
      if (request.type === 'query') {
        release = await queries.take(context.signal);
        // The transport never resumes a call that has ended.
        onAbort(context.signal, release);
        if (context.signal.aborted) throw new AbortedError('not_applied', context.signal.reason);
        for (let drained = context.room?.(); drained !== undefined; drained = context.room?.()) await drained;
      }
      return encodeResponse(await connection.call(request, this.#callOptions(context, credential)));
    } catch (error) {
      throw forClient(error);
    } finally {
      release?.();
    }
  }

  async *stream(bytes: Uint8Array, context: MethodContext): AsyncGenerator<Uint8Array> {
    const [{ connection }, { request, credential }] = this.#open(bytes);
    if (!isStreamRequest(request)) throw new InvalidArgumentError(`${request.type} is not a stream request`);
    yield* encodeItems(connection.stream(request, this.#callOptions(context, credential)));
  }

  /** @param role The role that the transport has checked. */
  async *duplex(
    role: AccessRole,
    messages: AsyncIterable<Uint8Array>,
    context: MethodContext,
  ): AsyncGenerator<Uint8Array> {
    const rest = messages[Symbol.asyncIterator]();
    const first = await rest.next();
    if (first.done === true) return;
    const [{ connection }, relayed] = this.#open(first.value);
    const { request, credential } = relayed;
    if (request.type !== 'invokeDuplex') throw new InvalidArgumentError(`${request.type} does not stream both ways`);
    const needed = this.#options.roleOf(relayed);
    if (!grants(role, needed)) throw new PermissionDeniedError(`${request.method} needs the role ${needed}`);
    const items = connection.duplex?.(
      request,
      { [Symbol.asyncIterator]: () => rest },
      this.#callOptions(context, credential),
    );
    if (items === undefined) throw new MethodNotFoundError(request.service, request.method, NO_DUPLEX);
    yield* encodeItems(items);
  }

  #open(bytes: Uint8Array): [Upstream, RelayedRequest] {
    const relayed = decode(bytes);
    const upstream = this.#upstreams.get(relayed.connection);
    if (upstream === undefined) throw new UnavailableError('the relayed connection has ended', 'not_applied');
    return [upstream, relayed];
  }

  #callOptions(context: MethodContext, credential = this.#options.caller().credential): CallOptions {
    const { signal, remaining, traceparent, tracestate } = context;
    return {
      signal,
      ...(remaining !== undefined && { timeout: Math.max(1, remaining) }),
      ...(traceparent !== undefined && { traceparent }),
      ...(tracestate !== undefined && { tracestate }),
      ...(credential !== undefined && { credential }),
    };
  }
}
