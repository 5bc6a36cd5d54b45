import { constants } from 'node:fs';
import { chmod, copyFile, mkdir, open, readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { openResource, type SnapshotStore } from '@lolraft/raft-core';
import { isCheckpoint } from '@lolraft/raft-core/internal';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { shownGroup } from '../replicas.js';
import type { MissingEntries, SurvivingGroup } from './survivor.js';

/** The folder of a data directory in which apps keep their own files. */
const STATE_FOLDER = 'state';

/** Durably copies the files of the apps between two data directories. Returns false if `from` has none. */
export async function copyStateFiles(from: string, into: string): Promise<boolean> {
  const source = path.join(from, STATE_FOLDER);
  try {
    await stat(source);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return false;
    throw error;
  }
  await copyDurably(source, path.join(into, STATE_FOLDER));
  await syncDirectory(into);
  return true;
}

/** A warning for each group whose files may be ahead of its recovered log. A node refuses such files (rule 25). */
export async function warnOfFilesAhead(
  groups: readonly SurvivingGroup[],
  missing: readonly MissingEntries[],
  snapshots: SnapshotStore | undefined,
): Promise<string[]> {
  const warnings: string[] = [];
  for (const { group, snapshot } of groups) {
    if (!isCheckpoint(snapshot) || snapshot.tag === undefined || snapshots === undefined) continue;
    if (!missing.some((each) => each.group === group)) continue;
    const { header, close } = await openResource(snapshots.open(snapshot.tag), { allowsCheckpoint: true });
    await close();
    if (header.checkpoint?.position !== undefined)
      warnings.push(
        `the app of group ${shownGroup(group).group} changes its files in place. If it has applied a missing entry, ` +
          'the new node refuses the files and serves no calls: then recover from another member, or restore a backup',
      );
  }
  return warnings;
}

/** Follows symbolic links, because the new node must not change the survivor's files. */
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
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
