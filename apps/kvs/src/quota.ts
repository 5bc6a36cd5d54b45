import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import type { Command, Operation } from '@lolraft/kvs-client';
import { QUOTA_EXCEEDED } from '@lolraft/kvs-client';
import { AppError } from '@lolraft/raft-core';
import { MAX_BUDGET_BYTES } from './api/memory-budget.js';
import { mebibytes } from './quota-use.js';
import { CHANGE_BYTES } from './state/history.js';
import { ATTACHMENT_BYTES, LEASE_BYTES } from './state/leases.js';
import { KEY_BYTES } from './state/store.js';

/**
 * Keys, values and their past lie outside of the heap of JavaScript, but for this part of them at most: the worst are values of little more than
 * a kilobyte, each of which has an object.
 */
const HEAP_SHARE = 1 / 6;
/** What the state may take of the heap. The rest is for the node itself, and for what the garbage collector has not looked at yet. */
const HEAP_PART = 1 / 2;
/** What leases may take of it: they lie there as a whole. */
const LEASES_PART = 1 / 4;
/** A command that was let in counts for one to two such times, unless it is applied before (milliseconds). */
const PROMISE_MS = 10_000;

/** What Node.js and the program take with an empty store. */
const PROCESS_BYTES = 128 * 2 ** 20;
/**
 * Requests, responses, the log's cache and freed memory that is not collected yet: this part of the memory, but no
 * more than their limits add up to.
 */
const BUFFERS_PART = 1 / 4;
/** Even the smallest container can store something. */
const MIN_DEFAULT_BYTES = 16 * 2 ** 20;

/** What the machine or container has, in bytes. */
function allowedMemory(): number {
  // Systems without such a limit say 0, or more than there is.
  const allowed = process.constrainedMemory();
  return Math.min(totalmem(), allowed > 0 ? allowed : Infinity);
}

/** What the default quota leaves for buffers, in a process that may use so much memory. */
export function bufferBytes(memoryBytes = allowedMemory()): number {
  return Math.min(memoryBytes * BUFFERS_PART, MAX_BUDGET_BYTES);
}

/**
 * The quota, which includes history, for a process that may use so much memory. It is half of what the process does not
 * need otherwise, because a follower that installs a snapshot has the old state and the new one for a while.
 */
export function quotaWithin(memoryBytes: number): number {
  const reserved = PROCESS_BYTES + bufferBytes(memoryBytes);
  return Math.max(MIN_DEFAULT_BYTES, (memoryBytes - reserved) / 2);
}

/**
 * What fits the memory of the machine or container, and the heap. The system ends a process that takes more memory
 * than there is, and it would end every node at the same size.
 */
export function defaultQuotaBytes(): number {
  return Math.floor(Math.min(quotaWithin(allowedMemory()), heapQuotaBytes()));
}

/** The largest quota for which the heap of this process has room, in bytes. */
export function heapQuotaBytes(): number {
  return (getHeapStatistics().heap_size_limit * HEAP_PART) / HEAP_SHARE;
}

/** What a larger quota needs, for people; undefined where there is room for it. */
export function heapWarning(quotaBytes: number): string | undefined {
  if (quotaBytes <= heapQuotaBytes()) return undefined;
  const needed = Math.ceil((quotaBytes * HEAP_SHARE) / HEAP_PART / 2 ** 20);
  return `a quota of ${mebibytes(quotaBytes)} MiB may need a larger heap than Node.js has: start it with NODE_OPTIONS=--max-old-space-size=${needed}`;
}

/** Memory that a command may add to the state, about, in bytes; 0 where it puts nothing. */
export function growthOf(command: Command | Operation): number {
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
 * Keeps the state of a node from filling its memory. The leader asks it before a command enters the log. What is in
 * the log is applied everywhere, so members may have different quotas, and builds that know none, and still come to
 * the same state.
 */
export class Quota {
  /** What is on its way into the log does not count: other bounds keep that small. */
  readonly bytes: number;
  readonly #makeRoom: (missing: number) => boolean;
  /**
   * What commands may add that were let in and are not applied: since the last turn of `PROMISE_MS`, and in the one
   * before.
   */
  #promised = 0;
  #promisedBefore = 0;
  #turnAt = 0;

  /** @param makeRoom frees so many bytes, and says whether it could. */
  constructor(bytes: number, makeRoom: (missing: number) => boolean) {
    this.bytes = bytes;
    this.#makeRoom = makeRoom;
  }

  /** @throws {AppError} of code `QUOTA_EXCEEDED` where there are as many leases as the heap has room for. */
  letInLease(leases: number): void {
    const limit = getHeapStatistics().heap_size_limit * LEASES_PART;
    if ((leases + 1) * LEASE_BYTES <= limit) return;
    throw new AppError(
      QUOTA_EXCEEDED,
      `${leases} leases take as much as they may of the heap of Node.js: revoke some, or start all nodes with a larger --max-old-space-size (NODE_OPTIONS)`,
    );
  }

  /**
   * @param used is what the state takes now, in bytes.
   * @throws {AppError} of code `QUOTA_EXCEEDED` where the command puts something and there is no room for it.
   */
  letIn(command: Command, used: number): void {
    const growth = growthOf(command);
    if (growth === 0) return;
    this.#turn();
    const missing = used + this.#promised + this.#promisedBefore + growth - this.bytes;
    if (missing > 0 && !this.#makeRoom(missing)) {
      throw new AppError(
        QUOTA_EXCEEDED,
        `the keys, their values and their past take ${mebibytes(used)} MiB of the leader's memory, and may take ${mebibytes(this.bytes)}: ` +
          'delete keys and compact, or give all nodes more memory and a larger --quota-bytes',
      );
    }
    this.#promised += growth;
  }

  /** Some that were let in never come: a write may fail. So nothing counts for long. */
  #turn(): void {
    const now = performance.now();
    if (now - this.#turnAt < PROMISE_MS) return;
    this.#promisedBefore = now - this.#turnAt < 2 * PROMISE_MS ? this.#promised : 0;
    this.#promised = 0;
    this.#turnAt = now;
  }

  /** A command has been applied, whoever has let it in. */
  applied(command: Command): void {
    if (this.#promised + this.#promisedBefore === 0) return;
    const growth = growthOf(command);
    const before = Math.min(growth, this.#promisedBefore);
    this.#promisedBefore -= before;
    this.#promised = Math.max(0, this.#promised - (growth - before));
  }
}
