import {
  AbortedError,
  ProtocolError,
  UnavailableError,
  type ClientConnection,
  type ClientTransport,
} from '@lolraft/raft-core';
import { type ClientDialOptions, onAbort, checkOptionNames } from '@lolraft/raft-core/client/internal';
import type {
  ClientTlsOptions,
  DialTls,
  TimingOptions,
  TransportLimits,
  TransportTimings,
} from '@lolraft/transport-kit';
import {
  connectRenewing,
  encodeEarlyCalls,
  Renewals,
  socketReason,
  Connection,
  dialTls,
  NO_OWNER,
  PipelinedClient,
  resolveLimits,
  resolveTimings,
  FlushScheduler,
  unfragmentedFraming,
} from '@lolraft/transport-kit/internal';
import { parseAddress } from './address.js';
import { StreamOpening, StreamRefused } from './dial/stream-opening.js';
import { CLIENT_CODEC } from './stream-codec.js';
import { DUPLEX_HEADER, PIPELINE } from './methods.js';
import { dialOptions, resolveSettings, type GrpcOptions, type GrpcSettings } from './settings.js';

export interface GrpcClientTransportOptions extends Pick<GrpcOptions, 'compression' | 'windowBytes'> {
  /** The TLS options for `grpcs:` addresses. */
  readonly tls?: ClientTlsOptions;
  /** Overrides of the `TransportLimits` that apply to a client. */
  readonly limits?: Partial<Pick<TransportLimits, 'maxMessageBytes' | 'maxQueuedBytes'>>;
  /** Overrides of the `TransportTimings` that apply to a client, in milliseconds. */
  readonly timings?: Pick<TimingOptions, 'handshakeTimeout' | 'keepAlive' | 'closeTimeout'>;
}

/** Calls nodes over gRPC, many calls on one stream (`lol.v1.Raft/Pipeline`). */
export class GrpcClientTransport implements ClientTransport {
  /** @internal */
  readonly sendsEarly?: boolean = true;
  readonly #limits: TransportLimits;
  readonly #timings: TransportTimings;
  readonly #settings: GrpcSettings;
  /** The time limit of a dial that its caller bounds, in milliseconds. */
  readonly #boundedTimeout: number;
  #tls: DialTls;
  readonly #renewals: Renewals;
  readonly #flusher = new FlushScheduler();

  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(options: GrpcClientTransportOptions = {}) {
    const names = { tls: true, limits: true, timings: true, compression: true, windowBytes: true };
    checkOptionNames('GrpcClientTransport', options, names);
    this.#limits = resolveLimits(options.limits);
    this.#timings = resolveTimings(options.timings);
    this.#settings = resolveSettings(options);
    this.#boundedTimeout = options.timings?.handshakeTimeout ?? Infinity;
    this.#tls = dialTls(options.tls);
    this.#renewals = new Renewals(options.tls);
  }

  checkAddress(address: string): void {
    parseAddress(address);
  }

  /**
   * Uses these certificates from now on. Open connections change to them without failing a call.
   * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
   */
  reload(tls: ClientTlsOptions): void {
    this.#tls = dialTls(tls);
    this.#renewals.reload(tls);
  }

  /**
   * @param address `grpc://host:port` or `grpcs://host:port`
   * @throws {InvalidArgumentError} if the address is invalid.
   * @throws {UnavailableError} if the address is unreachable.
   * @throws {ProtocolError} if the server is not a compatible node.
   * @throws {AbortedError} if `signal` fires first.
   */
  connect(address: string, options: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    return connectRenewing(this.#renewals, (each) => this.#dial(address, each), options);
  }

  async #dial(address: string, { signal, isBounded, early }: ClientDialOptions): Promise<PipelinedClient> {
    const destination = parseAddress(address);
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const { closeTimeout } = this.#timings;
    const handshakeTimeout = isBounded === true ? this.#boundedTimeout : this.#timings.handshakeTimeout;
    const calls = encodeEarlyCalls(early);
    return new Promise((resolve, reject) => {
      const settle = (): void => {
        clearTimeout(timer);
        stopListening();
      };
      const giveUp = (error: Error): void => {
        settle();
        opening.terminate();
        reject(error);
      };
      const opening = new StreamOpening(
        {
          destination,
          tls: this.#tls,
          method: PIPELINE,
          codec: CLIENT_CODEC,
          channel: dialOptions(this.#limits.maxMessageBytes, this.#settings),
          closeTimeout,
          firstFrame: calls?.bytes,
        },
        {
          onOpen: (channel) => {
            settle();
            const options = { framing: () => unfragmentedFraming('server'), closeTimeout };
            const connection = new Connection(channel, NO_OWNER, this.#flusher, options);
            const features = { duplex: opening.hasHeader(DUPLEX_HEADER) };
            resolve(new PipelinedClient(connection, this.#limits, this.#timings, features).adopt(calls));
          },
          onFailed: (reason, cause) => {
            settle();
            reject(Object.assign(failure(`cannot connect to ${address}: ${reason}`, cause), socketReason(cause)));
          },
        },
      );
      const timer =
        handshakeTimeout === Infinity
          ? undefined
          : setTimeout(
              () => giveUp(new UnavailableError(`cannot connect to ${address}: it took too long`, 'not_applied')),
              handshakeTimeout,
            );
      const stopListening = onAbort(signal, () => giveUp(new AbortedError('not_applied', signal?.reason)));
    });
  }
}

function failure(message: string, cause: unknown): Error {
  const isTransient = cause instanceof StreamRefused && cause.isTransient;
  return isTransient ? new UnavailableError(message, 'not_applied', cause) : new ProtocolError(message, cause);
}
