import {
  type AppliedCommand,
  crc32c,
  type RaftApp,
  type SnapshotSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { check } from '../checks.js';

/** An odd size, so that the app reads other chunks than it wrote. */
const CHUNK_BYTES = 4_093;

/** Reads and releases a source, as a node does. */
export async function drain(source: SnapshotSource): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const written = { checksum: 0 };
  try {
    for await (const chunk of source.read(written)) {
      chunks.push(copyBytes(chunk));
      written.checksum = crc32c(chunk, 0, chunk.length, written.checksum);
    }
  } finally {
    source.release?.();
  }
  const bytes = new Uint8Array(chunks.reduce((size, { length }) => size + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

/** The entry of command `n`. Indexes have gaps, because a log also holds entries that are not commands. */
export function entryOf(n: number): Omit<AppliedCommand, 'payload'> {
  return { index: 2 * n, term: 1 + Math.floor(n / 8), time: 10 * n };
}

/** The index of a checkpoint or snapshot after `count` commands. Its entry is not a command. */
export function indexAfter(count: number): number {
  return entryOf(count).index + 1;
}

/** A checkpoint or snapshot after `count` commands. */
export interface Saved extends StoredSnapshot {
  readonly count: number;
}

/** @param failure Is thrown after half of the bytes. */
export function saved(count: number, bytes: Uint8Array, failure?: Error): Saved {
  const readable = failure === undefined ? bytes : bytes.subarray(0, bytes.length >> 1);
  return {
    ...entryOf(count),
    index: indexAfter(count),
    count,
    async *read() {
      for (let at = 0; at < readable.length; at += CHUNK_BYTES)
        yield await Promise.resolve(copyBytes(readable.subarray(at, at + CHUNK_BYTES)));
      if (failure !== undefined) throw failure;
    },
  };
}

export function snapshotOf(app: RaftApp): SnapshotSource {
  check(app.snapshot !== undefined, 'an app with durableState needs snapshot() too');
  return app.snapshot();
}

export async function applyBatch(app: RaftApp, commands: readonly AppliedCommand[]): Promise<readonly Uint8Array[]> {
  if (app.applyInSteps === undefined) return app.apply(commands);
  const steps = app.applyInSteps(commands);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
