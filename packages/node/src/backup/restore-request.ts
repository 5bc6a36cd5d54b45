// What a client may send before a backup: one line of a fixed length (format 1). It is never stored.
import { InvalidArgumentError } from '@lolraft/raft-core';
import { ChunkReader } from '@lolraft/raft-core/internal';
import type { RestoreOptions } from '../archive/options.js';

const START = 'lol restore 1 ';
const LINE = /^lol restore 1 ([01]) ([01]) ([\w-]+) *\n$/;
const LINE_BYTES = 512;
const CHUNK_BYTES = 256 * 1024;

/** How to restore a point of an archive. */
export interface RestoreRequest {
  readonly history: string;
  readonly acceptDifferences: boolean;
  readonly mayMigrate: boolean;
}

/** A migration may be the reason to restore an earlier point, so it needs consent then. */
export function requestFor(history: string, options: Omit<RestoreOptions, 'from'>): RestoreRequest {
  const { at, before, acceptDifferences = false, migrate = (at ?? before) === undefined } = options;
  return { history, acceptDifferences, mayMigrate: migrate };
}

export async function* withRequest(
  { history, acceptDifferences, mayMigrate }: RestoreRequest,
  backup: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void> {
  const line = `${START}${Number(acceptDifferences)} ${Number(mayMigrate)} ${history}`;
  yield Buffer.from(`${line.padEnd(LINE_BYTES - 1)}\n`);
  yield* backup;
}

/** Yields the backup alone. A chunk is valid until the next is requested. @throws {InvalidArgumentError} */
export async function* withoutRequest(
  bytes: AsyncIterable<Uint8Array>,
  onRequest: (request: RestoreRequest) => void,
): AsyncGenerator<Uint8Array, void> {
  const chunks = bytes[Symbol.asyncIterator]();
  const reader = new ChunkReader(chunks, true);
  try {
    const head = Buffer.from(await reader.take(LINE_BYTES));
    const line = head.toString('latin1');
    const [, accepts, migrates, history] = LINE.exec(line) ?? [];
    if (history !== undefined) onRequest({ history, acceptDifferences: accepts === '1', mayMigrate: migrates === '1' });
    else if (line.startsWith(START)) throw new InvalidArgumentError('the request to restore cannot be read');
    else yield head;
    for (let chunk = await reader.take(CHUNK_BYTES); chunk.length > 0; chunk = await reader.take(CHUNK_BYTES))
      yield chunk;
  } finally {
    await chunks.return?.();
  }
}
