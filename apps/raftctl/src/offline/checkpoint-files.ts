import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import type { SnapshotRecord, SnapshotStore } from '@lolraft/raft-core';
import { isCheckpoint, readResourceHeader, type ResourceHeader } from '@lolraft/raft-core/internal';

/** The folder of a data directory in which apps keep their own files. */
export const STATE_FOLDER = 'state';

/** Reads the header of a checkpoint. Undefined if the record is not a checkpoint, or the snapshot store is unknown. */
export async function readCheckpointHeader(
  record: SnapshotRecord,
  snapshots: SnapshotStore | undefined,
): Promise<ResourceHeader['checkpoint']> {
  if (!isCheckpoint(record) || record.tag === undefined || snapshots === undefined) return undefined;
  return (await readResourceHeader(snapshots.open(record.tag), { allowsCheckpoint: true })).checkpoint;
}

/**
 * Checks that the files of a checkpoint exist, are long enough, and have no known damage. It does not read them.
 * @returns undefined if the app has not listed its files, or keeps them outside the data directory.
 */
export function findFileProblems(directory: string, checkpoint: ResourceHeader['checkpoint']): string[] | undefined {
  const files = checkpoint?.files;
  if (files === undefined || path.basename(path.dirname(files.folder)) !== STATE_FOLDER) return undefined;
  // The data directory may have moved since the checkpoint.
  const pathOf = (name: string): string => path.join(directory, STATE_FOLDER, path.basename(files.folder), name);
  const problems = Object.entries(files.minBytes).flatMap(([name, bytes]) => {
    const found = statSync(pathOf(name), { throwIfNoEntry: false });
    if (found === undefined) return `${pathOf(name)} is missing`;
    return found.size < bytes ? `${pathOf(name)} has only ${found.size} of ${bytes} bytes` : [];
  });
  if (files.damageMarker !== undefined && existsSync(pathOf(files.damageMarker)))
    problems.push(`the app has found damage in its files: ${pathOf(files.damageMarker)} exists`);
  return problems;
}
