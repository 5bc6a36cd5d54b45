import { InvalidArgumentError } from '@lolraft/raft-core';
import { withDefaults } from '@lolraft/raft-core/internal';

/** The limits of one connection. */
export interface BridgeLimits {
  /** The largest frame, excluding its length prefix. Each command, query and response must fit into one frame. */
  readonly maxFrameBytes: number;
  /** The flow control window of a stream. */
  readonly windowBytes: number;
  /** Limit on the socket's write buffer. Above it, queries fail with `OverloadedError`. */
  readonly maxQueuedBytes: number;
  /** Limit on pending queries. Further ones fail with `OverloadedError`. */
  readonly maxQueries: number;
}

export const DEFAULT_BRIDGE_LIMITS: BridgeLimits = {
  maxFrameBytes: 4 * 1024 * 1024,
  windowBytes: 512 * 1024,
  maxQueuedBytes: 8 * 1024 * 1024,
  maxQueries: 4096,
};

/** In milliseconds. */
export interface BridgeTimings {
  /** How long `attach` waits for an app's hello. */
  readonly connectTimeout: number;
  /** How long a new connection has to send its complete hello. */
  readonly helloTimeout: number;
  /**
   * The app counts as lost if a batch or a ping takes longer than this. A query or snapshot stream fails if it stalls
   * for this long.
   */
  readonly responseTimeout: number;
  /** The grace period between SIGTERM and SIGKILL. */
  readonly closeTimeout: number;
}

export const DEFAULT_BRIDGE_TIMINGS: BridgeTimings = {
  connectTimeout: 30_000,
  helloTimeout: 5_000,
  responseTimeout: 30_000,
  closeTimeout: 5_000,
};

/** The smallest frame that hello, ids and single small commands fit into. */
const MIN_FRAME = 1024;
const MAX_FRAME = 64 * 1024 * 1024;

function checkInteger(name: string, value: number, min: number, max: number): void {
  if (!Number.isSafeInteger(value) || value < min || value > max)
    throw new InvalidArgumentError(`${name} ${value} is not an integer from ${min} to ${max}`);
}

/** @throws {InvalidArgumentError} */
export function bridgeLimits(overrides: Partial<BridgeLimits> = {}): BridgeLimits {
  const limits = withDefaults(DEFAULT_BRIDGE_LIMITS, overrides);
  checkInteger('maxFrameBytes', limits.maxFrameBytes, MIN_FRAME, MAX_FRAME);
  checkInteger('windowBytes', limits.windowBytes, 1, MAX_FRAME);
  checkInteger('maxQueuedBytes', limits.maxQueuedBytes, 1, Number.MAX_SAFE_INTEGER);
  checkInteger('maxQueries', limits.maxQueries, 1, 1_000_000);
  return limits;
}

/** @throws {InvalidArgumentError} */
export function bridgeTimings(overrides: Partial<BridgeTimings> = {}): BridgeTimings {
  const timings = withDefaults(DEFAULT_BRIDGE_TIMINGS, overrides);
  for (const [name, value] of Object.entries({ ...timings })) checkInteger(name, value, 1, 2 ** 31 - 1);
  return timings;
}
