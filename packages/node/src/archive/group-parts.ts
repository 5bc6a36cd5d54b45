/*
 * The objects of the groups other than `main`. Older builds never list this folder.
 *
 *   groups/HISTORY/DATE-INDEX-TAG-listed         from this date on, the history names every group
 *   groups/HISTORY/NAME/DATE-INDEX-TAG-created   the group has existed since this date at the latest
 *   groups/HISTORY/NAME/DATE-INDEX-TAG-EVERY     a backup, as `snapshot save --group` writes it, and its schedule
 *   groups/HISTORY/NAME/DATE-INDEX-TAG-ended     the group was deleted or removed by this date
 *
 * INDEX and TAG name an entry of `main`. It was committed after the object's content was read, and stored before the
 * object. So the object belongs to exactly the logs that have this entry, also if clones write to one history.
 * INDEX also orders the backups of a group, because a clock may be wrong.
 * In NAME, each character other than a digit or a letter in lower case is `-` and its code in hexadecimal.
 */
import { type Archive, type GroupId, groupId } from '@lolraft/raft-core';
import type { EntryName } from './entry-id.js';
import type { ScheduledBackup } from './retention.js';

const PART = /^(?:([^/]+)\/)?(\d{1,16})-(\d{1,16})-([0-9a-f]{8})-(listed|created|ended|\d{1,16})$/;
const ESCAPED_GROUP = /^(?:[a-z0-9]|-(?:2d|5f|4[1-9a-f]|5[0-9a])){1,63}$/;

/** When an object was written, by the clock and by the log of `main`. */
export interface Stamp extends EntryName {
  readonly date: number;
}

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

const stampText = ({ date, index, tag }: Stamp): string => `${date}-${index}-${tag}`;

export const listedName = (history: string, stamp: Stamp): string => `groups/${history}/${stampText(stamp)}-listed`;

export function markName(history: string, group: GroupId, mark: 'created' | 'ended', stamp: Stamp): string {
  return `${folderOf(history, group)}${stampText(stamp)}-${mark}`;
}

export function newGroupBackup(history: string, group: GroupId, stamp: Stamp, every: number): ScheduledBackup {
  const name = `${folderOf(history, group)}${stampText(stamp)}-${every}`;
  return { name, history, index: stamp.index, date: stamp.date, every, size: 0, version: '' };
}

/**
 * Ignores other names. Of the marks that two leaders have written, the earlier one counts.
 * @param hasEntry see `RestorePoint`. An object whose entry is not restored gets the date `Infinity`.
 */
export async function listGroups(
  archive: Archive,
  history: string,
  signal?: AbortSignal,
  hasEntry?: (entry: EntryName) => Promise<boolean>,
): Promise<ArchivedGroups> {
  const folder = `groups/${history}/`;
  const all: ArchivedGroups = { groups: new Map() };
  for await (const name of archive.list(folder, signal)) {
    const [, escaped, stored, index, tag = '', last] = PART.exec(name.slice(folder.length)) ?? [];
    if (last === undefined) continue;
    const stamp = { date: Number(stored), index: Number(index), tag };
    const date = (await hasEntry?.(stamp)) === false ? Infinity : stamp.date;
    if (escaped === undefined && last === 'listed') all.listed = Math.min(all.listed ?? Infinity, date);
    if (escaped === undefined || last === 'listed' || !ESCAPED_GROUP.test(escaped)) continue;
    const id = groupId(escaped.replace(/-(..)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))));
    const group = all.groups.get(id) ?? { backups: [] };
    all.groups.set(id, group);
    if (last === 'created' || last === 'ended') group[last] = Math.min(group[last] ?? Infinity, date);
    else group.backups.push({ ...newGroupBackup(history, id, stamp, Number(last)), date });
  }
  for (const { backups } of all.groups.values()) backups.sort((a, b) => b.index - a.index);
  return all;
}
