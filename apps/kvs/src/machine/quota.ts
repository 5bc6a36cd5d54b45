import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { type Command, type Operation, QUOTA_EXCEEDED } from '@lolraft/kvs-client';
import { AppError } from '@lolraft/raft-core';
import { MAX_BUDGET_BYTES } from '../api/memory/memory-budget.js';
import { mebibytes } from './quota-use.js';
import { CHANGE_BYTES } from './history/history.js';
import { ATTACHMENT_BYTES, LEASE_BYTES } from './leases/leases.js';
import { KEY_BYTES } from './state/store.js';

/**
 * The largest part of keys, values and history that is on the JavaScript heap. The worst case is values of just over a
 * kilobyte, each of which has its own object.
 */
const HEAP_SHARE = 1 / 6;
/** The fraction of the heap that the state may use. The remainder is for the node itself and uncollected garbage. */
const HEAP_FRACTION = 1 / 2;
/** @limit Fraction of Node's heap that leases may use, at 256 bytes each. One more lease gets `QUOTA_EXCEEDED`. */
const LEASES_FRACTION = 1 / 4;
/** An admitted command that is not applied keeps its reservation for one to two such periods. */
const RESERVATION_PERIOD_MS = 10_000;

/** The memory that Node.js and the program use with an empty store. */
const PROCESS_BYTES = 128 * 2 ** 20;
/**
 * The fraction of memory for requests, responses, the log's cache and uncollected garbage. The amount is capped at the
 * sum of their limits.
 */
const BUFFERS_FRACTION = 1 / 4;
/** Even the smallest container can store something. */
const MIN_DEFAULT_BYTES = 16 * 2 ** 20;

/** The memory of the machine or container, in bytes. */
function allowedMemory(): number {
  // Systems without a limit report 0, or more than the total memory.
  const allowed = process.constrainedMemory();
  return Math.min(totalmem(), allowed > 0 ? allowed : Infinity);
}

/** The bytes that the default quota leaves for buffers, in a process that may use `memoryBytes`. */
export function bufferBytes(memoryBytes = allowedMemory()): number {
  return Math.min(memoryBytes * BUFFERS_FRACTION, MAX_BUDGET_BYTES);
}

/**
 * The quota, including history, for a process that may use `memoryBytes`. It is half of the unreserved memory, because
 * a follower that installs a snapshot temporarily holds both the old state and the new one.
 */
export function quotaWithin(memoryBytes: number): number {
  const reserved = PROCESS_BYTES + bufferBytes(memoryBytes);
  return Math.max(MIN_DEFAULT_BYTES, (memoryBytes - reserved) / 2);
}

/**
 * A quota that fits both the heap and the memory of the machine or container. The operating system kills a process
 * that runs out of memory, and it would kill every node at the same store size.
 */
export function defaultQuotaBytes(): number {
  return Math.floor(Math.min(quotaWithin(allowedMemory()), heapQuotaBytes()));
}

/** The largest quota that fits the heap of this process, in bytes. */
function heapQuotaBytes(): number {
  return (getHeapStatistics().heap_size_limit * HEAP_FRACTION) / HEAP_SHARE;
}

/** A warning if the quota may need a larger heap; otherwise undefined. */
export function heapWarning(quotaBytes: number): string | undefined {
  if (quotaBytes <= heapQuotaBytes()) return undefined;
  const needed = Math.ceil((quotaBytes * HEAP_SHARE) / HEAP_FRACTION / 2 ** 20);
  return (
    `a quota of ${mebibytes(quotaBytes)} MiB may need a larger heap than Node.js has: ` +
    `start it with NODE_OPTIONS=--max-old-space-size=${needed}, in a container or machine with more memory than that`
  );
}

/** The approximate bytes that a command may add to the state; 0 if it adds no key or lease. */
function growthOf(command: Command | Operation): number {
  switch (command.type) {
    case 'put':
      return (
        KEY_BYTES +
        CHANGE_BYTES +
        2 * command.key.length +
        command.value.length +
        (command.lease === undefined ? 0 : ATTACHMENT_BYTES + command.key.length)
      );
    case 'leaseGrant':
      return LEASE_BYTES;
    case 'txn':
      return Math.max(sumOf(command.success), sumOf(command.failure));
    case 'guarded':
      return growthOf(command.change);
    default:
      return 0;
  }
}

function sumOf(operations: readonly Operation[]): number {
  return operations.reduce((sum, operation) => sum + growthOf(operation), 0);
}

/**
 * Keeps the state of a node from filling its memory. The leader checks it before a command enters the log. Every
 * replica applies all commands of the log, so members with different quotas, or with builds without one, still reach
 * the same state.
 */
export class Quota {
  /** The quota. The payloads of commands in flight do not count: other limits keep them small. */
  readonly bytes: number;
  readonly #freeSpace: (missing: number) => boolean;
  /** The growth of commands that are admitted but not applied, in the current period and in the previous one. */
  #reserved = 0;
  #reservedBefore = 0;
  #periodStart = 0;

  /** @param freeSpace Tries to free `missing` bytes, and returns whether it could. */
  constructor(bytes: number, freeSpace: (missing: number) => boolean) {
    this.bytes = bytes;
    this.#freeSpace = freeSpace;
  }

  /** @throws {AppError} with the code `QUOTA_EXCEEDED` if the heap cannot hold another lease. */
  admitLease(leases: number): void {
    const limit = getHeapStatistics().heap_size_limit * LEASES_FRACTION;
    if ((leases + 1) * LEASE_BYTES <= limit) return;
    throw new AppError(
      QUOTA_EXCEEDED,
      `${leases} leases fill their share of the heap of Node.js: revoke some, ` +
        'or start all nodes with a larger --max-old-space-size (NODE_OPTIONS), within the memory of their container',
    );
  }

  /**
   * @param used The current size of the state, in bytes.
   * @param reserves Whether to reserve the growth until the command is applied.
   * @throws {AppError} with the code `QUOTA_EXCEEDED` if the growth of the command does not fit the quota.
   */
  admit(command: Command, used: number, reserves = true): void {
    const growth = growthOf(command);
    if (growth === 0) return;
    this.#advancePeriod();
    const missing = used + this.#reserved + this.#reservedBefore + growth - this.bytes;
    if (missing > 0 && !this.#freeSpace(missing)) {
      throw new AppError(
        QUOTA_EXCEEDED,
        `the keys, their values and their history take ${mebibytes(used)} MiB of the leader's memory, ` +
          `and may take ${mebibytes(this.bytes)}: ` +
          'delete keys and compact, or give all nodes more memory and a larger --quota-bytes',
      );
    }
    if (reserves) this.#reserved += growth;
  }

  /** Expires old reservations: a write may fail after it is admitted, and is then never applied. */
  #advancePeriod(): void {
    const now = performance.now();
    if (now - this.#periodStart < RESERVATION_PERIOD_MS) return;
    this.#reservedBefore = now - this.#periodStart < 2 * RESERVATION_PERIOD_MS ? this.#reserved : 0;
    this.#reserved = 0;
    this.#periodStart = now;
  }

  /** Releases the reservation for an applied command, whichever leader admitted it. */
  applied(command: Command): void {
    if (this.#reserved + this.#reservedBefore === 0) return;
    const growth = growthOf(command);
    const before = Math.min(growth, this.#reservedBefore);
    this.#reservedBefore -= before;
    this.#reserved = Math.max(0, this.#reserved - (growth - before));
  }
}
