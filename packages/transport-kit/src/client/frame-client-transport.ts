import type { ClientConnection, ClientTransport } from '@lolraft/raft-core';
import {
  AbortedError,
  checkOptionNames,
  type ClientDialOptions,
  ProtocolError,
  UnauthenticatedError,
  UnavailableError,
  onAbort,
} from '@lolraft/raft-core/client/internal';
import type { RefusalReason } from '@lolraft/raft-wire';
import type { Opening, OpeningEvents } from '../carrier.js';
import { CloseCode } from '../connection/close-codes.js';
import { Dial } from '../connection/dial.js';
import { fragmentedFraming } from '../connection/framing.js';
import {
  frameLimitsOf,
  resolveLimits,
  resolveTimings,
  type TimingOptions,
  type TransportLimits,
  type TransportTimings,
} from '../limits.js';
import { PipelinedClient } from './pipelined-client.js';
import { connectRenewing } from './renewing-connection.js';
import { Renewals } from '../security/renewals.js';
import { dialTls, type ClientTlsOptions, type DialTls } from '../security/tls.js';
import { FlushScheduler } from '../connection/flush-scheduler.js';
import { encodeEarlyCalls, encodeFirstFrames, HELLO } from './early-calls.js';

export interface FrameClientTransportOptions {
  /** For addresses with TLS. */
  readonly tls?: ClientTlsOptions;
  /** Overrides of the `TransportLimits` that apply to a client. */
  readonly limits?: Partial<Pick<TransportLimits, 'maxFrameBytes' | 'maxMessageBytes' | 'maxQueuedBytes'>>;
  /** Overrides of the `TransportTimings` that apply to a client, in milliseconds. */
  readonly timings?: Pick<TimingOptions, 'handshakeTimeout' | 'keepAlive' | 'closeTimeout'>;
}

/** The options with which a carrier dials a node for a client. */
export interface ClientOpening {
  readonly maxFrameBytes: number;
  /** Milliseconds that a closing handshake may take. */
  readonly closeTimeout: number;
  readonly tls: DialTls;
  /** @internal Copies of the first frames that the channel will send. A carrier may deliver them sooner. */
  readonly firstFrames?: readonly Uint8Array[];
}

/** Opens channels to nodes. This is the protocol-specific part of a client transport. */
export interface ClientCarrier {
  /** @throws {InvalidArgumentError} if the address is invalid. */
  checkAddress(address: string): void;
  open(address: string, options: ClientOpening, events: OpeningEvents): Opening;
}

/** Calls nodes that are reached over a `FrameTransport` of the same carrier. */
export class FrameClientTransport implements ClientTransport {
  /** @internal */
  readonly sendsEarly?: boolean = true;
  readonly #carrier: ClientCarrier;
  readonly #limits: TransportLimits;
  readonly #timings: TransportTimings;
  /** The time limit of a dial that its caller bounds, in milliseconds. */
  readonly #boundedTimeout: number;
  #tls: DialTls;
  readonly #renewals: Renewals;
  readonly #flusher = new FlushScheduler();

  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(carrier: ClientCarrier, options: FrameClientTransportOptions = {}) {
    checkOptionNames('the client transport', options, { tls: true, limits: true, timings: true });
    this.#carrier = carrier;
    this.#limits = resolveLimits(options.limits);
    this.#timings = resolveTimings(options.timings);
    this.#boundedTimeout = options.timings?.handshakeTimeout ?? Infinity;
    this.#tls = dialTls(options.tls);
    this.#renewals = new Renewals(options.tls);
  }

  checkAddress(address: string): void {
    this.#carrier.checkAddress(address);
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
   * @throws {InvalidArgumentError} if the address is invalid.
   * @throws {UnavailableError} if the node is unreachable, overloaded or closing.
   * @throws {ProtocolError} if the server is not a compatible node.
   * @throws {UnauthenticatedError} if the node rejects the client's identity.
   * @throws {AbortedError} if `signal` fires first.
   */
  connect(address: string, options: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    return connectRenewing(this.#renewals, (each) => this.#dial(address, each), options);
  }

  async #dial(address: string, { signal, isBounded, early }: ClientDialOptions): Promise<PipelinedClient> {
    this.checkAddress(address);
    const { maxFrameBytes } = this.#limits;
    const { closeTimeout } = this.#timings;
    const handshakeTimeout = isBounded === true ? this.#boundedTimeout : this.#timings.handshakeTimeout;
    const calls = encodeEarlyCalls(early);
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const firstFrames = encodeFirstFrames(calls, frameLimitsOf(this.#limits));
    return new Promise((resolve, reject) => {
      const dial = new Dial(
        HELLO,
        this.#flusher,
        {
          framing: () => fragmentedFraming(frameLimitsOf(this.#limits)),
          closeTimeout,
          handshakeTimeout,
          early: calls?.bytes,
          open: (events) =>
            this.#carrier.open(address, { maxFrameBytes, closeTimeout, tls: this.#tls, firstFrames }, events),
        },
        {
          onAccepted: (connection, reply) => {
            stopListening();
            if (reply.type === 'client')
              resolve(new PipelinedClient(connection, this.#limits, this.#timings, reply).adopt(calls));
            else {
              connection.close(CloseCode.Refused, 'this is a client');
              reject(new ProtocolError(`${address} treated this client as a peer`));
            }
          },
          onFailed: (reason, refused, cause, _refuser, grounds) => {
            stopListening();
            reject(Object.assign(failure(address, reason, refused, cause), grounds));
          },
        },
      );
      const stopListening = onAbort(signal, () => {
        dial.abort(CloseCode.GoingAway, 'the client has given up');
        reject(new AbortedError('not_applied', signal?.reason));
      });
    });
  }
}

const RETRYABLE_REFUSALS: ReadonlySet<RefusalReason> = new Set(['overloaded', 'closing']);

function failure(address: string, reason: string, refused: RefusalReason | undefined, cause: unknown): Error {
  const message = `cannot connect to ${address}: ${reason}`;
  if (refused === undefined ? isUnreachable(cause) : RETRYABLE_REFUSALS.has(refused))
    return new UnavailableError(message, 'not_applied', cause);
  return refused === 'unauthenticated' ? new UnauthenticatedError(message) : new ProtocolError(message, cause);
}

/** Whether the cause is a network error (ECONNREFUSED, ENOTFOUND, ...) or a timeout, rather than a protocol error. */
function isUnreachable(cause: unknown): boolean {
  if (cause === undefined) return true;
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  return /^E(?!RR_|PROTO)/.test(code);
}
