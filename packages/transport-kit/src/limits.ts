import {
  checkOptionNames,
  InvalidArgumentError,
  withDefaults,
  warnOfUnknownOptions,
} from '@lolraft/raft-core/client/internal';
import type { FrameLimits } from '@lolraft/raft-wire';
import type { BackoffOptions } from './connection/backoff.js';
import type { KeepAliveOptions } from './connection/idle-detector.js';

/** Limits on all resources that peers and clients can consume. */
export interface TransportLimits {
  /** The largest frame, in bytes. Larger messages are fragmented. Must be the same on all nodes. Default: 256 KiB. */
  readonly maxFrameBytes: number;
  /**
   * The largest peer message, request or response, in bytes. At least 2 MiB, so that snapshot chunks fit. Default: 40
   * MiB.
   */
  readonly maxMessageBytes: number;
  /**
   * Messages of one class (control, bulk, background) that wait for one peer. Further ones are dropped. Default:
   * 16,384.
   */
  readonly maxQueuedMessages: number;
  /**
   * Queued bytes for one peer, in each of the classes control and bulk. An empty queue always accepts one message.
   * Default: 64 MiB.
   */
  readonly maxQueuedBytes: number;
  /** Queued bytes of snapshots for one peer. Each fetch requests up to `maxInflightBytes`. Default: 32 MiB. */
  readonly maxQueuedBackgroundBytes: number;
  /** Incoming client connections. Further clients are refused as overloaded. Default: 10,000. */
  readonly maxConnections: number;
  /** Client connections from one address (or IPv6 /64). Many may come through one proxy. Default: no limit. */
  readonly maxConnectionsPerAddress: number;
  /** Incoming peer connections. Counted separately, so that clients cannot lock out peers. Default: 1,024. */
  readonly maxPeerConnections: number;
  /**
   * Connections that have not completed their handshake or, with an access policy, have not yet authenticated. Above
   * the limit, the address with the most loses its oldest. Default: 256.
   */
  readonly maxPendingConnections: number;
  /** Calls and streams in flight on one client connection. Further calls are refused as overloaded. Default: 4,096. */
  readonly maxCalls: number;
  /**
   * Request bytes in flight on one client connection, including unread messages of duplex streams. Further calls are
   * refused as overloaded, but a single call is always allowed. Default: 64 MiB.
   */
  readonly maxCallBytes: number;
  /** Queued response bytes for one client, above which the node stops reading from it. Default: 4 MiB. */
  readonly maxUnreadBytes: number;
  /**
   * Queued response bytes for one client. Above it, a query runs again later, and other responses become errors. An
   * empty queue always accepts one response. Default: 64 MiB.
   */
  readonly maxAnswerBytes: number;
}

/** Milliseconds. */
export interface TransportTimings {
  /**
   * Milliseconds for a new connection to complete its handshake and, if required, present its first credential.
   * Default: 5,000.
   */
  readonly handshakeTimeout: number;
  /**
   * Milliseconds of silence until a node is pinged, and until its connection is closed. Time in which this side's event
   * loop was blocked does not count. Default: `{ interval: 1000, timeout: 5000 }`.
   */
  readonly keepAlive: KeepAliveOptions;
  /** The node's `keepAlive` for clients, in milliseconds. Default: `{ interval: 10000, timeout: 30000 }`. */
  readonly clientKeepAlive: KeepAliveOptions;
  /** Milliseconds between dials of a peer, with exponential backoff and jitter. Default: `{ first: 50, cap: 1000 }`. */
  readonly reconnect: BackoffOptions;
  /** Milliseconds until an unused connection to a node that is not a member closes. Default: 10,000. */
  readonly idleTimeout: number;
  /** Milliseconds for a graceful close, after which the connection is destroyed. Default: 500. */
  readonly closeTimeout: number;
  /** Milliseconds that `start` waits for the host name of `listen` to resolve to this machine. Default: 60,000. */
  readonly resolveTimeout: number;
}

const MIB = 1024 * 1024;

export const DEFAULT_LIMITS: TransportLimits = {
  maxFrameBytes: 256 * 1024,
  maxMessageBytes: 40 * MIB,
  maxQueuedMessages: 16_384,
  maxQueuedBytes: 64 * MIB,
  maxQueuedBackgroundBytes: 32 * MIB,
  maxConnections: 10_000,
  maxConnectionsPerAddress: Number.MAX_SAFE_INTEGER,
  maxPeerConnections: 1024,
  maxPendingConnections: 256,
  maxCalls: 4096,
  maxCallBytes: 64 * MIB,
  maxUnreadBytes: 4 * MIB,
  maxAnswerBytes: 64 * MIB,
};

export const DEFAULT_TIMINGS: TransportTimings = {
  handshakeTimeout: 5000,
  keepAlive: { interval: 1000, timeout: 5000 },
  clientKeepAlive: { interval: 10_000, timeout: 30_000 },
  reconnect: { first: 50, cap: 1000 },
  idleTimeout: 10_000,
  closeTimeout: 500,
  resolveTimeout: 60_000,
};

/** Overrides for any subset of `TransportTimings`. */
export interface TimingOptions {
  readonly handshakeTimeout?: number;
  readonly keepAlive?: Partial<KeepAliveOptions>;
  readonly clientKeepAlive?: Partial<KeepAliveOptions>;
  readonly reconnect?: Partial<BackoffOptions>;
  readonly idleTimeout?: number;
  readonly closeTimeout?: number;
  readonly resolveTimeout?: number;
}

function checkNumbers(what: string, values: object, min: number, max: number): void {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value === 'object') checkNumbers(`${what}.${name}`, value as object, min, max);
    else if (typeof value !== 'number' || !(value >= min && value <= max)) {
      throw new InvalidArgumentError(
        `${what}.${name} is ${String(value)}, expected a number from ${String(min)} to ${String(max)}`,
      );
    }
  }
}

/** The bytes of a message that are reserved for session, trace context, credential and numeric fields. */
export const ENVELOPE_RESERVE = 64 * 1024;

/** A snapshot chunk has up to 1 MiB. If one did not fit into a message, no snapshot transfer could finish. */
const MIN_MESSAGE_BYTES = 2 * MIB;

/** @throws {InvalidArgumentError} */
export function resolveLimits(limits: Partial<TransportLimits> = {}): TransportLimits {
  checkOptionNames('limits', limits, DEFAULT_LIMITS);
  const all = withDefaults(DEFAULT_LIMITS, limits);
  checkNumbers('limits', all, 1, Number.MAX_SAFE_INTEGER);
  checkNumbers('limits', { maxMessageBytes: all.maxMessageBytes }, MIN_MESSAGE_BYTES, Number.MAX_SAFE_INTEGER);
  return all;
}

const MAX_TIMER = 2 ** 31 - 1;

/** @throws {InvalidArgumentError} */
export function resolveTimings(options: TimingOptions = {}): TransportTimings {
  checkOptionNames('timings', options, DEFAULT_TIMINGS);
  // Also the nested names.
  warnOfUnknownOptions('timings', options, DEFAULT_TIMINGS);
  const all: TransportTimings = {
    handshakeTimeout: options.handshakeTimeout ?? DEFAULT_TIMINGS.handshakeTimeout,
    keepAlive: withDefaults(DEFAULT_TIMINGS.keepAlive, options.keepAlive),
    clientKeepAlive: withDefaults(DEFAULT_TIMINGS.clientKeepAlive, options.clientKeepAlive),
    reconnect: withDefaults(DEFAULT_TIMINGS.reconnect, options.reconnect),
    idleTimeout: options.idleTimeout ?? DEFAULT_TIMINGS.idleTimeout,
    closeTimeout: options.closeTimeout ?? DEFAULT_TIMINGS.closeTimeout,
    resolveTimeout: options.resolveTimeout ?? DEFAULT_TIMINGS.resolveTimeout,
  };
  checkNumbers('timings', all, 1, MAX_TIMER);
  return all;
}

/** The longest time between two attempts to reach a peer. At most five attempts hang at once. */
export function redialPeriod({ reconnect, handshakeTimeout }: TransportTimings): number {
  return Math.max(reconnect.cap, handshakeTimeout / 5);
}

/** The interval between checks of keep-alives and timeouts. */
export function tickPeriod({ handshakeTimeout, keepAlive, clientKeepAlive, idleTimeout }: TransportTimings): number {
  const shortest = Math.min(
    handshakeTimeout,
    keepAlive.interval,
    keepAlive.timeout,
    clientKeepAlive.interval,
    clientKeepAlive.timeout,
    idleTimeout,
  );
  return Math.max(10, shortest / 4);
}

/** The frame writer's queue is unbounded, because its callers, which know the message types, enforce the limits. */
export function frameLimitsOf({ maxFrameBytes, maxMessageBytes }: TransportLimits): FrameLimits {
  const unbounded = Number.MAX_SAFE_INTEGER;
  return { maxFrameBytes, maxMessageBytes, maxQueuedMessages: unbounded, maxQueuedBytes: unbounded };
}
