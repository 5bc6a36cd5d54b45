// What `archive ls` and `archive verify` show of the groups other than `main`.
import type { Terminal } from '@lolraft/cli';
import { isDamage, listArchivedGroups, verifyBackupBytes } from '@lolraft/node/internal';
import { compareNames, groupsText } from '@lolraft/raft-client/internal';
import type { Archive } from '@lolraft/raft-core';
import { dateText } from '../../app-entries.js';

/** Milliseconds for which a new group may lack its first backup. */
const FIRST_BACKUP_GRACE = 60_000;

export interface GroupBackupList {
  readonly group: string;
  readonly created: string | undefined;
  readonly ended: string | undefined;
  /** The oldest first. */
  readonly backups: readonly { readonly name: string; readonly date: string }[];
}

export async function listGroupBackups(archive: Archive, history: string): Promise<GroupBackupList[]> {
  const shown = (date: number | undefined): string | undefined => (date === undefined ? undefined : dateText(date));
  return [...(await listArchivedGroups(archive, history)).groups]
    .sort(([a], [b]) => compareNames(a, b))
    .map(([group, { created, ended, backups }]) => ({
      group,
      created: shown(created),
      ended: shown(ended),
      backups: backups.map(({ name, date }) => ({ name, date: dateText(date) })).reverse(),
    }));
}

/** Reads all backups of the groups. @returns what is damaged or missing. */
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
  const groups = [...(await listArchivedGroups(archive, history)).groups];
  const unsaved = groups.flatMap(([group, { created = 0, ended, backups }]) =>
    ended === undefined && backups.length === 0 && Date.now() - created > FIRST_BACKUP_GRACE ? group : [],
  );
  return [
    ...groups.flatMap(([, { backups }]) => backups.flatMap(({ name }) => damaged.get(name) ?? [])),
    ...(unsaved.length === 0 ? [] : [`there is no backup of ${groupsText(unsaved)}`]),
  ];
}

/** At most one line. */
export function groupBackupLines(groups: readonly GroupBackupList[]): string[] {
  const saved = groups.filter(({ ended, backups }) => ended === undefined && backups.length > 0);
  const [oldest] = saved.flatMap(({ backups }) => backups.at(-1)?.date ?? []).sort();
  const names = groupsText(saved.map(({ group }) => group));
  return oldest === undefined ? [] : [`also restores ${names}, saved at ${oldest} or later. --json lists the backups`];
}
