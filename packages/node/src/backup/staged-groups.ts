/*
 * What a node with groups stores about the restore of its cluster. A copy is whole, or the command fails, so:
 *
 * 1. The node that gets a backup stores each group durably, and then its state, before `main` exists. So a cluster
 *    that serves has the data of all its groups, whatever crashes.
 * 2. Every other node that begins empty stores `unknown`, before it joins. So the loss of the first node's disk does
 *    not look like a complete restore. It copies the list of the groups before any is restored.
 * 3. In a restored cluster, no group begins empty while a node is `pending` or `partial`, or while all are `unknown`.
 * 4. A node without a state began under an older build, or is in a cluster that was not restored.
 *
 * `restorer.ts` of the package lolraft has the rules for the groups themselves.
 */
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { groupsText } from '@lolraft/raft-client/internal';
import { CorruptionError, DEFAULT_GROUP, type GroupId, InvalidArgumentError } from '@lolraft/raft-core';
import { beginsGroupsBackup, type GroupsContents, readGroupsBackup } from '@lolraft/raft-core/internal';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { rename, resolveDirectory } from '@lolraft/storage-kit/internal';
import { readBackupFile } from './read-backup-file.js';
import { step } from './restore-source.js';

const FOLDER = 'restored-groups';
const RECORD = 'restore.json';
const STATES = ['unknown', 'pending', 'partial', 'complete'] as const;

/** `pending`: this node has groups to restore. `partial`: groups may be missing, so the operator must decide. */
export type RestoreState = (typeof STATES)[number];

export interface RestoreRecord {
  readonly state: RestoreState;
  /** The groups of the backup. On a node that did not get the backup, absent until it has copied this list. */
  readonly contents?: GroupsContents | undefined;
  /** The saved groups that no node has seen serve. In a complete restore, the operator has given them up. */
  readonly lost?: readonly GroupId[] | undefined;
}

export const ONLY_MAIN: GroupsContents = { saved: [], ended: [], missing: [], listsAll: false };

/** Whether the backup has every group of its cluster. */
export function hasAllGroups({ listsAll, missing }: GroupsContents): boolean {
  return listsAll && missing.length === 0;
}

/** Whether a file is a backup of several groups. False if it cannot be read: the next step reports that. */
export async function isGroupsBackup(file: string): Promise<boolean> {
  try {
    await using handle = await open(file);
    return beginsGroupsBackup((await handle.read(Buffer.alloc(8), 0, 8, 0)).buffer);
  } catch (error) {
    if (errorCode(error) === undefined) throw error;
    return false;
  }
}

/**
 * Takes the groups out of a backup, and leaves only `main` in the file.
 * @param staged Undefined if the node runs no other groups.
 * @throws {RaftError}
 */
export async function unpackGroups(file: string, staged: StagedGroups | undefined): Promise<GroupsContents> {
  const main = `${file}.main`;
  const contents = await step(`${file} is not a complete backup`, () =>
    readGroupsBackup(readBackupFile(file), async (group, bytes) => {
      if (group === DEFAULT_GROUP) await writeFile(main, bytes, { mode: 0o600 });
      else if (staged === undefined) for await (const _ of bytes);
      else await staged.stage(group, bytes);
    }),
  );
  const others = [...contents.saved, ...contents.missing];
  if (staged === undefined && others.length > 0)
    throw new InvalidArgumentError(
      `the backup also has ${groupsText(others)}: start each node with the option groups, such as groups: []`,
    );
  await rename(main, file);
  await staged?.verify(contents);
  return contents;
}

/** The folder with the record of a node, and the backups of the groups that it has yet to restore. */
export class StagedGroups {
  readonly #folder: string;
  readonly #checkBackup: (group: GroupId, file: string) => Promise<unknown>;

  /** @param checkBackup throws if the app cannot start from the file. */
  constructor(directory: string, checkBackup: (group: GroupId, file: string) => Promise<unknown>) {
    this.#folder = path.join(directory, FOLDER);
    this.#checkBackup = checkBackup;
  }

  /** The path of a group's backup. The name is in hexadecimal, for a file system that ignores case. */
  fileOf(group: GroupId): string {
    return path.join(this.#folder, `${Buffer.from(group).toString('hex')}.backup`);
  }

  has(group: GroupId): boolean {
    return existsSync(this.fileOf(group));
  }

  /** Durably stores the backup of a group. The file counts only once `begin` has named it. */
  async stage(group: GroupId, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await writeFile(this.fileOf(group), bytes, { mode: 0o600, flush: true });
  }

  /** @throws {RaftError} that names the group. */
  async verify({ saved }: GroupsContents): Promise<void> {
    for (const group of saved) await step(`group ${group}`, () => this.#checkBackup(group, this.fileOf(group)));
  }

  /**
   * Writes the first record, and deletes the files that it does not name. Call it before an empty node stores `main`.
   * @param contents of the backup with which the node creates the cluster.
   */
  async begin(contents: GroupsContents | undefined): Promise<void> {
    await this.write({ state: contents === undefined ? 'unknown' : 'pending', contents });
    const kept = new Set([RECORD, ...(contents?.saved ?? []).map((group) => path.basename(this.fileOf(group)))]);
    for (const name of await readdir(this.#folder)) if (!kept.has(name)) await rm(path.join(this.#folder, name));
  }

  /** @throws {CorruptionError} */
  async read(): Promise<RestoreRecord | undefined> {
    const file = path.join(this.#folder, RECORD);
    try {
      const record = JSON.parse(await readFile(file, 'utf8')) as RestoreRecord;
      if (!STATES.includes(record.state)) throw new TypeError('the state is not known');
      return record;
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return undefined;
      throw new CorruptionError(`${file} cannot be read: if all groups are restored, delete its folder`, error);
    }
  }

  /** Durably replaces the record. */
  async write(record: RestoreRecord | undefined): Promise<void> {
    if (record === undefined) {
      await rm(this.#folder, { recursive: true, force: true });
      return;
    }
    await resolveDirectory(this.#folder, true);
    const file = path.join(this.#folder, RECORD);
    await writeFile(`${file}.new`, `${JSON.stringify(record)}\n`, { mode: 0o600, flush: true });
    // The files of the groups come before the record that names them.
    if (record.state === 'pending') await syncDirectory(this.#folder);
    await rename(`${file}.new`, file);
    await syncDirectory(this.#folder);
    // `stage` may have created both folders.
    for (const parent of ['..', '../..']) await syncDirectory(path.join(this.#folder, parent));
  }

  /** Deletes the backup of a group. Call it once the group has all its members. */
  drop(group: GroupId): Promise<void> {
    return rm(this.fileOf(group), { force: true });
  }
}
