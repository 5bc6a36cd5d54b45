import { InvalidArgumentError } from '@lolraft/raft-core';
import { withDefaults } from '@lolraft/raft-core/internal';

/** The limits of one connection. */
export interface BridgeLimits {
  /**
   * Bytes of one frame, excluding its length prefix. Each command, query and response must fit into one; a larger
   * command gets `ENTRY_TOO_LARGE`. Give every member the same value. Default: 4 MiB.
   */
  readonly maxFrameBytes: number;
  /** The flow control window of a stream, in bytes. Default: 512 KiB. */
  readonly windowBytes: number;
  /** Bytes in the socket's write buffer. Above it, queries fail with `OVERLOADED`. Default: 8 MiB. */
  readonly maxQueuedBytes: number;
  /** Pending queries. Further ones fail with `OVERLOADED`. Default: 4,096. */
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
  /** Milliseconds that `attach` waits for an app's hello before it fails with `UNAVAILABLE`. Default: 30,000. */
  readonly connectTimeout: number;
  /** Milliseconds that a new connection has to send its complete hello. Default: 5,000. */
  readonly helloTimeout: number;
  /**
   * Milliseconds for a batch or a ping, after which the app counts as lost. A query or snapshot stream fails if it
   * stalls for this long. Time counts only while the node's event loop runs. Default: 30,000.
   */
  readonly responseTimeout: number;
  /** Milliseconds between SIGTERM and SIGKILL for the app's program. Default: 5,000. */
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
