import type { Socket } from 'node:net';
import { Http2Connection } from '../http2/connection.js';
import { headerBlock } from '../http2/headers.js';
import { HttpCall, type HttpRoutes } from '../http2/http-call.js';
import { MemoryBudget } from '../memory/memory-budget.js';
import type { Http2Stream, StreamHandler } from '../http2/stream.js';
import { CHECK_INTERVAL_MS } from '../http2/timeouts.js';
import { Peer, SocketCaller } from './caller.js';
import type { FailureOf, GrpcMethod, GrpcStreamMethod } from './contract.js';
import { GzipCall, SerialQueue } from './gzip-call.js';
import type { MessageBudget } from './messages.js';
import { GrpcError, GrpcStatus } from './status.js';
import { StreamCall } from './stream-call.js';
import { UnaryCall } from './unary-call.js';

const UNSUPPORTED_MEDIA_TYPE = headerBlock([[':status', '415']]);

/** The handler of a request that already has its response. */
const IGNORE_INPUT: StreamHandler = {
  data: () => undefined,
  inputEnded: () => undefined,
  drained: () => undefined,
  closed: () => undefined,
  stopping: () => undefined,
};

export interface GrpcServerOptions {
  /** Keyed by path, such as `/package.Service/Method`. */
  readonly methods: ReadonlyMap<string, GrpcMethod | GrpcStreamMethod>;
  /** Larger messages are refused before they are read. */
  readonly maxRequestBytes: number;
  /** For requests and responses in flight. Default: 512 MiB. */
  readonly memory?: MemoryBudget;
  /** Milliseconds between checks of the timeouts, which are multiples of it. Default: 5,000. */
  readonly checkInterval?: number;
  readonly failureOf: FailureOf;
  /** Creates the error with which open streams fail when the server stops. */
  readonly stopped: () => Error;
  /** Receives internal errors, which are not sent to clients. */
  readonly onFault: (error: unknown) => void;
}

/** Serves gRPC on sockets that a separate listener has accepted. */
export class GrpcServer {
  readonly #options: GrpcServerOptions;
  readonly #budget: MessageBudget;
  readonly #connections = new Set<Http2Connection>();
  readonly #memory: MemoryBudget;
  /** One message is decompressed at a time: that bounds the memory, and leaves the thread pool to the disk. */
  readonly #decompressions = new SerialQueue();
  /** Runs while there are connections. */
  #checks: NodeJS.Timeout | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: GrpcServerOptions) {
    this.#options = options;
    this.#memory = options.memory ?? new MemoryBudget();
    this.#budget = { maxBytes: options.maxRequestBytes };
  }

  /** Other protocols of the same port share it. */
  get memory(): MemoryBudget {
    return this.#memory;
  }

  /** @param routes Serve the requests whose content type is not gRPC's. Without them, those get 415. */
  accept(socket: Socket, routes?: HttpRoutes, drain?: AbortSignal): void {
    const peer = new Peer(socket);
    const decompressions = new SerialQueue();
    const { onFault } = this.#options;
    const connection: Http2Connection = new Http2Connection(
      socket,
      {
        open: (stream, headers) => {
          if (headers.get('content-type')?.startsWith('application/grpc') === true)
            return this.#open(stream, new SocketCaller(headers, peer), decompressions);
          if (routes !== undefined) return new HttpCall(stream, headers, { routes, socket, onFault });
          stream.end(UNSUPPORTED_MEDIA_TYPE);
          return IGNORE_INPUT;
        },
        closed: () => {
          this.#connections.delete(connection);
          if (this.#connections.size === 0) clearInterval(this.#checks);
        },
        onFault,
      },
      this.#memory,
    );
    if (this.#connections.size === 0)
      this.#checks = setInterval(() => this.#checkTimeouts(), this.#options.checkInterval ?? CHECK_INTERVAL_MS).unref();
    this.#connections.add(connection);
    drain?.addEventListener('abort', () => connection.drain());
  }

  #checkTimeouts(): void {
    for (const connection of this.#connections) connection.checkTimeouts();
  }

  #open(stream: Http2Stream, caller: SocketCaller, decompressions: SerialQueue): StreamHandler {
    const { methods, failureOf, stopped } = this.#options;
    const deps = { budget: this.#budget, failureOf, stopped };
    const { headers } = caller;
    const path = headers.get(':path') ?? '';
    const method = methods.get(path) ?? unknownMethod(path);
    const call =
      'open' in method ? new StreamCall(stream, method, caller, deps) : new UnaryCall(stream, method, caller, deps);
    if (headers.get('grpc-encoding') !== 'gzip') return call;
    // A connection has one slot in the server's queue, so connections take turns.
    const schedule = (task: () => Promise<void>): void => void decompressions.run(() => this.#decompressions.run(task));
    return new GzipCall(stream, call, { ...deps, schedule });
  }

  /** Stops accepting calls. Calls in progress have `timeout` milliseconds to finish. */
  close(timeout: number): void {
    for (const connection of this.#connections) connection.close();
    this.#timer ??= setTimeout(() => this.destroy(), timeout);
  }

  /** Ends all connections. Idempotent. */
  destroy(): void {
    clearTimeout(this.#timer);
    for (const connection of this.#connections) connection.destroy();
  }
}

function unknownMethod(path: string): GrpcMethod {
  return { handle: () => Promise.reject(new GrpcError(GrpcStatus.UNIMPLEMENTED, `there is no method ${path}`)) };
}
