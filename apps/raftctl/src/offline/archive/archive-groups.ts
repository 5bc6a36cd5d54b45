// What `archive ls` and `archive verify` show of the groups other than `main`.
import type { Terminal } from '@lolraft/cli';
import { isDamage, listArchivedGroups, verifyBackupBytes } from '@lolraft/node/internal';
import { compareNames, groupsText } from '@lolraft/raft-client/internal';
import type { Archive } from '@lolraft/raft-core';
import { dateText } from '../../app-entries.js';

/** Milliseconds for which a new group may lack its first backup. */
const FIRST_BACKUP_GRACE = 10_000;

export interface GroupBackupList {
  readonly group: string;
  readonly created: string | undefined;
  readonly ended: string | undefined;
  /** Whether it has no backup, and is not just seconds old. */
  readonly isOverdue: boolean;
  /** The oldest first. */
  readonly backups: readonly { readonly name: string; readonly date: string }[];
}

export function lacksBackup(group: { readonly ended: unknown; readonly backups: readonly unknown[] }): boolean {
  return group.ended === undefined && group.backups.length === 0;
}

export async function listGroupBackups(archive: Archive, history: string): Promise<GroupBackupList[]> {
  const shown = (date: number | undefined): string | undefined => (date === undefined ? undefined : dateText(date));
  return [...(await listArchivedGroups(archive, history)).groups]
    .sort(([a], [b]) => compareNames(a, b))
    .map(([group, { created, ended, backups }]) => ({
      group,
      created: shown(created),
      ended: shown(ended),
      isOverdue: lacksBackup({ ended, backups }) && Math.abs(Date.now() - (created ?? 0)) > FIRST_BACKUP_GRACE,
      backups: backups.map(({ name, date }) => ({ name, date: dateText(date) })).reverse(),
    }));
}

/** Reads all backups of the groups. @returns what is damaged. */
export async function verifyGroupBackups(terminal: Terminal, archive: Archive, history: string): Promise<string[]> {
  const damaged = new Map<string, string>();
  for (const [group, { backups }] of (await listArchivedGroups(archive, history)).groups)
    for (const { name } of backups) {
      terminal.progress(`verifying the backups of group ${group}`);
      await verifyBackupBytes(archive.get(name)).catch((error: unknown) => {
        if (!isDamage(error)) throw error;
        damaged.set(name, `${name} is damaged: ${error.message}`);
      });
    }
  terminal.progress(undefined);
  // A backup that the leader has pruned meanwhile is no damage.
  const { groups } = await listArchivedGroups(archive, history);
  return [...groups.values()].flatMap(({ backups }) => backups.flatMap(({ name }) => damaged.get(name) ?? []));
}

/** What a restore gives of the groups, and what it lacks. */
export function groupBackupLines(groups: readonly GroupBackupList[]): string[] {
  const saved = groups.filter(({ ended, backups }) => ended === undefined && backups.length > 0);
  const [oldest] = saved.flatMap(({ backups }) => backups.at(-1)?.date ?? []).sort();
  const overdue = groups.filter(({ isOverdue }) => isOverdue);
  const recent = groups.filter((each) => lacksBackup(each) && !each.isOverdue);
  const line = (list: readonly GroupBackupList[], text: (names: string) => string): string[] =>
    list.length === 0 ? [] : [text(groupsText(list.map(({ group }) => group)))];
  return [
    ...line(saved, (names) => `also restores ${names}, saved at ${oldest} or later. --json lists the backups`),
    ...line(overdue, (names) => `there is no backup of ${names}: "raftctl status" names the cause`),
    ...line(recent, (names) => `there is no backup yet of ${names}, new since seconds ago`),
  ];
}
