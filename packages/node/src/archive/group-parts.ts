/*
 * The objects of the groups other than `main`. Older builds never list this folder.
 *
 *   groups/HISTORY/DATE-listed               from this date on, the history names every group
 *   groups/HISTORY/NAME/DATE-created         the group has existed since this date at the latest
 *   groups/HISTORY/NAME/DATE-NUMBER-EVERY    a backup, as `raftctl snapshot save --group` writes it, and its schedule
 *   groups/HISTORY/NAME/DATE-ended           the group was deleted or removed by this date
 *
 * NUMBER counts the backups of a group, because a clock may be wrong, and a forced recovery uses indexes again.
 * In NAME, each character other than a digit or a letter in lower case is `-` and its code in hexadecimal.
 */
import { type Archive, type GroupId, groupId } from '@lolraft/raft-core';
import type { ScheduledBackup } from './retention.js';

const LISTED = /^(\d{1,16})-listed$/;
const PART =
  /^((?:[a-z0-9]|-(?:2d|5f|4[1-9a-f]|5[0-9a])){1,63})\/(\d{1,16})-(?:(created|ended)|(\d{1,16})-(\d{1,16}))$/;

export interface ArchivedGroup {
  created?: number;
  ended?: number;
  /** The newest first. */
  backups: ScheduledBackup[];
}

export interface ArchivedGroups {
  listed?: number;
  readonly groups: Map<GroupId, ArchivedGroup>;
}

function folderOf(history: string, group: GroupId): string {
  return `groups/${history}/${group.replace(/[^a-z0-9]/g, (char) => `-${char.charCodeAt(0).toString(16)}`)}/`;
}

export const listedName = (history: string, date: number): string => `groups/${history}/${date}-listed`;

export function markName(history: string, group: GroupId, mark: 'created' | 'ended', date: number): string {
  return `${folderOf(history, group)}${date}-${mark}`;
}

export function newGroupBackup(
  history: string,
  group: GroupId,
  { index, date, every }: { readonly index: number; readonly date: number; readonly every: number },
): ScheduledBackup {
  const name = `${folderOf(history, group)}${date}-${index}-${every}`;
  return { name, history, index, date, every, size: 0, version: '' };
}

/** Ignores other names. Of the marks that two leaders have written, the earlier one counts. */
export async function listGroups(archive: Archive, history: string, signal?: AbortSignal): Promise<ArchivedGroups> {
  const folder = `groups/${history}/`;
  const all: ArchivedGroups = { groups: new Map() };
  for await (const name of archive.list(folder, signal)) {
    const rest = name.slice(folder.length);
    const [, listed] = LISTED.exec(rest) ?? [];
    if (listed !== undefined) all.listed = Math.min(all.listed ?? Infinity, Number(listed));
    const [, escaped, date, mark, index, every] = PART.exec(rest) ?? [];
    if (escaped === undefined) continue;
    const id = groupId(escaped.replace(/-(..)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))));
    const group = all.groups.get(id) ?? { backups: [] };
    all.groups.set(id, group);
    if (mark === 'created' || mark === 'ended') group[mark] = Math.min(group[mark] ?? Infinity, Number(date));
    else
      group.backups.push(
        newGroupBackup(history, id, { index: Number(index), date: Number(date), every: Number(every) }),
      );
  }
  for (const { backups } of all.groups.values()) backups.sort((a, b) => b.index - a.index || b.date - a.date);
  return all;
}
