import type { RestoreCommand } from '@lolraft/raft-core';

/** The first byte of the command. No message of Protocol Buffers and no envelope begins with it. */
const MARK = 1;
const COMMAND_BYTES = 9;
const SINCE = 5;

/** The times that a clock is trusted to show, in milliseconds since 1970. The latest leaves 2^52 revisions. */
const EARLIEST = Date.UTC(2026, 0);
const LATEST = Date.UTC(2112, 0);
/** At 10,000 writes a second, it lasts for three years and a half. */
const GAP = 2 ** 40;

/**
 * The command that begins the log of a restored or recovered store: the mark, and the leader's time in microseconds as
 * 64 bits, little endian. Clients cannot write it.
 * @param now in milliseconds since 1970.
 */
export function newRevisionsCommand(now: number): RestoreCommand {
  const payload = Buffer.alloc(COMMAND_BYTES, MARK);
  payload.writeBigUInt64LE(BigInt(Math.min(Math.max(now, EARLIEST), LATEST) * 1_000), 1);
  return { payload, clusterVersion: SINCE };
}

/** The time of such a command; undefined for every other command. */
export function readNewRevisions(payload: Uint8Array): number | undefined {
  if (payload[0] !== MARK || payload.length !== COMMAND_BYTES) return undefined;
  return Number(new DataView(payload.buffer, payload.byteOffset).getBigUint64(1, true));
}

/**
 * The revision at which the store resumes. No store creates a revision every microsecond, so the time is above all
 * revisions of the lost cluster, and of each cluster that was restored before.
 */
export function firstNewRevision(revision: number, time: number): number {
  // A revision above the time means that one of the clocks is wrong. The time still tells two restores apart.
  return time > revision ? time : revision + GAP + (time % GAP);
}
