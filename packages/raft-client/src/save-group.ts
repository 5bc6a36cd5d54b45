/*
 * The rule of all backups, exports and restores: a copy is whole, or the command fails.
 *
 * So a copy has every group or shard, each with all writes that were acknowledged before it was read. A part that
 * cannot be read is an error that names it, and is never left out. A copy that is known to lack a part says so in its
 * own bytes, and what it lacks never comes back empty.
 *
 * This file reads one group for such a copy. Shards and the groups of `start` both use it.
 */
import { DeadlineExceededError, RaftError, type SnapshotPart, UnavailableError } from '@lolraft/raft-core';
import { backoff, copyBytes, systemClock, waitFor } from '@lolraft/raft-core/client/internal';
import type { RaftClient } from './raft-client.js';

/** Milliseconds between two attempts. Their number is limited, so that a lasting failure is reported soon. */
const RETRY = { min: 100, max: 2_000, attempts: 6 } as const;
/** The bytes of a snapshot that are held back. Until the caller has got any, a failed transfer can begin again. */
const HELD_BYTES = 4 * 1024 * 1024;

export interface SaveGroupOptions {
  /** Milliseconds for the snapshot. */
  readonly timeout: number;
  /** Milliseconds for the search for a leader. Default: the client's own timeout. */
  readonly leaderTimeout?: number | undefined;
  /** The address of the node to read. Default: one that has all acknowledged writes. */
  readonly node?: string | undefined;
  readonly signal: AbortSignal;
  /** Called if the snapshot comes from a replica that differs from the others of its group. */
  readonly onDivergence?: ((message: string) => void) | undefined;
}

/**
 * Repeats a step of a backup after a failure that may pass, such as a stall. A step whose own deadline has passed, as
 * in the search for a leader, has waited long enough.
 * @param step gets the milliseconds that are left.
 */
export async function retryBackupStep<T>(
  { timeout, signal }: Pick<SaveGroupOptions, 'timeout' | 'signal'>,
  step: (timeout: number) => Promise<T>,
): Promise<T> {
  const clock = systemClock();
  const deadline = clock.now() + timeout;
  for (let attempts = 1, left = timeout; ; attempts++)
    try {
      return await step(left);
    } catch (error) {
      const delay = backoff(RETRY, attempts);
      left = deadline - clock.now() - delay;
      if (!mayPass(error) || attempts === RETRY.attempts || left <= 0) throw error;
      await waitFor(clock, delay, signal);
    }
}

/** Whether a retry may help. A backup changes nothing, so any outcome is safe. A node replaces a missing snapshot. */
function mayPass(error: unknown): boolean {
  if (!(error instanceof RaftError) || ['DEADLINE_EXCEEDED', 'ABORTED'].includes(error.code)) return false;
  return error.retryable || ['UNAVAILABLE', 'SNAPSHOT_NOT_FOUND'].includes(error.code);
}

/** A new snapshot of a group. @throws {RaftError} */
export async function* saveGroup(group: RaftClient, options: SaveGroupOptions): AsyncGenerator<SnapshotPart, void> {
  const { held, rest } = await retryBackupStep(options, async (timeout) => {
    const parts = saveGroupOnce(group, { ...options, timeout });
    const first: SnapshotPart[] = [];
    for (let next = await parts.next(); next.done !== true; next = await parts.next()) {
      const { offset, bytes } = next.value;
      first.push({ ...next.value, bytes: copyBytes(bytes) });
      if (offset + bytes.length >= HELD_BYTES) break;
    }
    return { held: first, rest: parts };
  });
  try {
    yield* held;
    yield* rest;
  } finally {
    await rest.return();
  }
}

/** As `saveGroup`, for a caller that retries by itself. */
export async function* saveGroupOnce(
  group: RaftClient,
  { timeout, leaderTimeout, node: named, signal, onDivergence }: SaveGroupOptions,
): AsyncGenerator<SnapshotPart, void> {
  const node = named ?? (await group.upToDateNode({ signal, timeout: leaderTimeout }));
  const divergence = onDivergence && (await group.status(node, { timeout, signal })).divergence;
  if (divergence !== undefined) onDivergence?.(divergence.message);
  await group.takeSnapshot(node, { timeout, signal });
  yield* group.readSnapshot(node, { signal });
}

export async function* bytesOfParts(parts: AsyncIterable<SnapshotPart>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const { bytes } of parts) yield bytes;
}

/**
 * Adds to an error of a backup which group is not available. Other errors stay as they are.
 * @param group such as `shard main`.
 */
export function nameGroup(error: unknown, group: string, advice = 'Start enough of its nodes for a leader'): unknown {
  if (!(error instanceof RaftError) || error.code === 'ABORTED') return error;
  const message = `${group} cannot be saved: ${error.message}. ${advice}`;
  if (error.code === 'DEADLINE_EXCEEDED') return new DeadlineExceededError('not_applied', message);
  return error.retryable ? new UnavailableError(message, 'not_applied', error) : error;
}
