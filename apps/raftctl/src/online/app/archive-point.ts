import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { dateOfEntry, type StoredApp, storedAppOf } from '@lolraft/app/internal';
import { openBucket, readFile } from '@lolraft/cli/backup/internal';
import { findRestorePoint, openArchive, openBundle, replayBundle, type RestoreTarget } from '@lolraft/node/internal';
import { type Entry, type EntryBatch, EntryKind, type RaftApp } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';

export interface PointOptions {
  /** The folder for temporary files. It must not exist, and is deleted at the end. */
  readonly folder: string;
  readonly openApp: (app: StoredApp, folder: string) => RaftApp & { close(): Promise<void> };
  readonly onProgress: (text: string) => void;
  readonly onPoint: (description: string) => void;
  readonly warn: (text: string) => void;
  readonly onDifference: (text: string) => void;
  readonly signal: AbortSignal;
}

/** A point of an archive as a backup. @throws {RaftError} also if only the app's code can reach that point. */
export async function* readPoint(
  location: string,
  target: RestoreTarget,
  options: PointOptions,
): AsyncGenerator<Uint8Array, void> {
  const { folder, openApp } = options;
  const [fetched, replayed] = [path.join(folder, 'fetched'), path.join(folder, 'replayed')];
  using opened = await openArchive(location, openBucket);
  const point = await findRestorePoint(opened.archive, target, { ...options, dateOf: dateOfEntry });
  options.onPoint(point.description);
  await mkdir(folder, { mode: 0o700 });
  try {
    await writeFile(fetched, point.read());
    const bundle = await openBundle(fetched);
    if (bundle === undefined) return yield* readFile(fetched);
    const { header, state, close } = await openResource(bundle.backup());
    const stored = await storedAppOf(state, commandsIn(bundle.entries(header.index))).finally(close);
    if (stored === undefined) {
      yield* bundle.backup();
      return;
    }
    const app = openApp(stored, path.join(folder, 'state'));
    // A replay with differences continues, because its rows may still be the best that are available.
    const replay = { ...options, warn: options.onDifference, acceptDifferences: true };
    await replayBundle(bundle, { app }, replayed, replay).finally(() => app.close());
    yield* readFile(replayed);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function* commandsIn(batches: AsyncIterable<EntryBatch>): AsyncGenerator<Entry, void> {
  for await (const batch of batches)
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++)
      if (batch.kind(index) === EntryKind.Command) yield batch.entry(index);
}
