// What `archive ls` and `archive verify` show of the groups other than `main`.
import type { Terminal } from '@lolraft/cli';
import {
  findClusterPoint,
  findLists,
  isDamage,
  listGroupBackups,
  readList,
  verifyGroupBackup,
} from '@lolraft/node/internal';
import { compareNames, groupsText } from '@lolraft/raft-client/internal';
import { type Archive, CorruptionError, InvalidArgumentError } from '@lolraft/raft-core';
import { dateText } from '../../app-entries.js';

export interface GroupBackupList {
  readonly group: string;
  /** The backups of the group, oldest first. */
  readonly backups: readonly { readonly name: string; readonly date: string }[];
}

/** What a restore of the latest point gives. */
export interface GroupsVerdict {
  readonly saved: readonly string[];
  /** The date of the oldest backup that the restore takes. */
  readonly oldest: string | undefined;
  readonly missing: readonly string[];
  readonly doubt: string | undefined;
}

export async function backupsByGroup(archive: Archive, history: string): Promise<GroupBackupList[]> {
  return [...(await listGroupBackups(archive, history))]
    .sort(([a], [b]) => compareNames(a, b))
    .map(([group, all]) => ({
      group,
      backups: all.map(({ name, date }) => ({ name, date: dateText(date) })).reverse(),
    }));
}

/** Reads all lists and backups of the groups. @returns what is damaged. */
export async function verifyGroupObjects(terminal: Terminal, archive: Archive, history: string): Promise<string[]> {
  const damaged = new Map<string, string>();
  for (const part of await findLists(archive, history))
    if ((await readList(archive, part)) === undefined) damaged.set(part.name, `${part.name} is damaged`);
  for (const [group, backups] of await listGroupBackups(archive, history))
    for (const { name } of backups) {
      terminal.progress(`verifying the backups of group ${group}`);
      await verifyGroupBackup(group, archive.get(name)).catch((error: unknown) => {
        if (!isDamage(error)) throw error;
        damaged.set(name, `${name} is damaged: ${error.message}`);
      });
    }
  terminal.progress(undefined);
  // An object that the leader has pruned meanwhile is no damage.
  const parts = [await findLists(archive, history), ...(await listGroupBackups(archive, history)).values()];
  return parts.flat().flatMap(({ name }) => damaged.get(name) ?? []);
}

/** Finds the groups that a restore gives, with the restore's own code. Undefined if the history has no group object. */
export async function judgeGroups(
  terminal: Terminal,
  archive: Archive,
  history: string,
): Promise<GroupsVerdict | undefined> {
  if ((await findLists(archive, history)).length + (await listGroupBackups(archive, history)).size === 0)
    return undefined;
  try {
    const search = { onProgress: (text: string) => terminal.progress(text), warn: () => undefined };
    const { groups } = await findClusterPoint(archive, { cluster: history }, search);
    if (groups === undefined) return undefined;
    const [oldest] = [...groups.saved.values()].map(({ date }) => dateText(date)).sort();
    return { saved: [...groups.saved.keys()], oldest, missing: groups.missing, doubt: groups.doubt };
  } catch (error) {
    if (!(error instanceof CorruptionError || error instanceof InvalidArgumentError)) throw error;
    return { saved: [], oldest: undefined, missing: [], doubt: 'the latest point of main cannot be restored as it is' };
  } finally {
    terminal.progress(undefined);
  }
}

export function lacksGroups(verdict: GroupsVerdict | undefined): boolean {
  return verdict !== undefined && (verdict.missing.length > 0 || verdict.doubt !== undefined);
}

export function groupLines(groups: readonly GroupBackupList[], verdict: GroupsVerdict | undefined): string[] {
  const { saved = [], oldest, missing = [], doubt } = verdict ?? {};
  const listed = verdict === undefined ? groups.map(({ group }) => group) : [];
  return [
    listed.length > 0 && `has backups of ${groupsText(listed)}. "raftctl archive verify" says what a restore gives`,
    saved.length > 0 && `also restores ${groupsText(saved)}, saved at ${oldest} or later. --json lists the backups`,
    missing.length > 0 &&
      `there is no backup of ${groupsText(missing)}: it is lost, damaged, or not made yet. See "raftctl status"`,
    doubt !== undefined && `a restore may lack groups, because ${doubt}`,
  ].filter((line) => line !== false);
}
