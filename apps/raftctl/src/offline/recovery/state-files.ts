import { constants, existsSync, statSync } from 'node:fs';
import { chmod, copyFile, mkdir, open, readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { RESERVED_NAMES_FOLDER } from '@lolraft/node/internal';
import { CorruptionError, type SnapshotStore } from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import { syncHandle } from '@lolraft/storage-kit/internal';
import { findFileProblems, readCheckpointHeader, STATE_FOLDER } from '../checkpoint-files.js';
import { shownGroup } from '../replicas.js';
import type { MissingEntries, SurvivingGroup } from './survivor.js';

const NO_STATE_FILES =
  'the app keeps its state in its own files, and the directory has no folder "state": ' +
  'the new node serves only with a copy of those files';

/**
 * Durably copies the folder `state` between two data directories, if there is one.
 * @param hasCheckpoints Without any, the apps rebuild their files, and only the used names of groups are copied.
 */
export async function copyStateFiles(from: string, into: string, hasCheckpoints: boolean): Promise<void> {
  const folder = hasCheckpoints ? STATE_FOLDER : path.join(STATE_FOLDER, RESERVED_NAMES_FOLDER);
  const [source, target] = [path.join(from, folder), path.join(into, folder)];
  if (statSync(source, { throwIfNoEntry: false }) === undefined) return;
  await mkdir(path.dirname(target), { mode: 0o700, recursive: true });
  await copyDurably(source, target);
  await syncDirectory(path.dirname(target));
  await syncDirectory(into);
}

/**
 * Returns the reasons for which the recovered node may refuse the files of its apps (rule 25).
 * @throws {CorruptionError} if files are missing or damaged, unless `isDamaged` is set.
 */
export async function checkStateFiles(
  {
    from,
    snapshots,
    isDamaged,
  }: { readonly from: string; readonly snapshots: SnapshotStore | undefined; readonly isDamaged?: boolean },
  groups: readonly SurvivingGroup[],
  missing: readonly MissingEntries[],
): Promise<string[]> {
  const warnings: string[] = [];
  for (const { group, snapshot } of groups) {
    const checkpoint = await readCheckpointHeader(snapshot, snapshots);
    if (checkpoint === undefined) continue;
    const problems = findFileProblems(from, checkpoint);
    if (problems?.[0] !== undefined && isDamaged !== true)
      throw new CorruptionError(
        `${problems[0]}. The new node would serve no calls: recover from another member, or restore a backup. ` +
          'To copy the directory anyway, add --damaged',
      );
    warnings.push(...(problems ?? (existsSync(path.join(from, STATE_FOLDER)) ? [] : [NO_STATE_FILES])));
    if (checkpoint.position !== undefined && missing.some((each) => each.group === group))
      warnings.push(
        `the app of group ${shownGroup(group).group} changes its files in place. If it has applied a missing entry, ` +
          'the new node refuses the files and serves no calls: then recover from another member, or restore a backup. ' +
          'With SQLite, you can make one from the database file (docs/sqlite.md)',
      );
  }
  return warnings;
}

/** Copies and syncs a file or folder. It follows symbolic links: the new node must not change the survivor's files. */
async function copyDurably(from: string, to: string): Promise<void> {
  const found = await stat(from);
  if (found.isDirectory()) {
    await mkdir(to, { mode: 0o700 });
    for (const name of await readdir(from)) await copyDurably(path.join(from, name), path.join(to, name));
    await syncDirectory(to);
  } else if (found.isFile()) {
    await copyFile(from, to, constants.COPYFILE_FICLONE);
    // The copy of a read-only file is read-only too, and some systems sync only a file that is open for writing.
    await chmod(to, 0o600);
    const file = await open(to, 'r+');
    try {
      await file.chmod(found.mode & 0o777);
      await syncHandle(file);
    } finally {
      await file.close();
    }
  }
}
