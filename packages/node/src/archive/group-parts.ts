/*
 * The objects of the groups other than `main`. Older builds never list these folders.
 *
 *   all-groups/HISTORY/DATE-INDEX-TAG-TERM     a list of all used names and their states, as JSON in gzip
 *   groups/HISTORY/NAME/DATE-INDEX-TAG-EVERY   a backup, as `snapshot save --group` writes it, and its schedule
 *   markers/HISTORY/DATE-INDEX-TAG-TERM        proof that the list of this name was stored
 *
 * Each kind has a folder of its own, so that a loss in one shows in another. The lists sort before `log`, and their
 * markers after it. So a copy in the order of names, interrupted or of a live archive, hides no list of its log.
 * INDEX and TAG name an entry of `main`, and TERM is its term. The object belongs to exactly the logs that have this
 * entry, also if clones write to one history. INDEX also orders the objects, because a clock may be wrong.
 * In NAME, each character other than a digit or a letter in lower case is `-` and its code in hexadecimal.
 */
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { type Archive, CorruptionError, type GroupId, groupId } from '@lolraft/raft-core';
import { parseStoredGroupName } from '@lolraft/raft-core/internal';
import { verifyBackupBytes } from '../backup/restore-source.js';
import type { EntryName } from './entry-id.js';
import type { Backup } from './parts.js';
import type { ScheduledBackup } from './retention.js';
import { isDamage } from './segment.js';

const PART = /^(?:([^/]+)\/)?(\d{1,16})-(\d{1,16})-([0-9a-f]{8})-(\d{1,16})$/;
const ESCAPED_GROUP = /^(?:[a-z0-9]|-(?:2d|5f|4[1-9a-f]|5[0-9a])){1,63}$/;
const LISTS = 'all-groups';
const MARKERS = 'markers';
const LIST_FORMAT = 1;
/** Bytes of a list's JSON. That is enough for two million names. */
const MAX_LIST_BYTES = 256 * 1024 * 1024;

/** When an object was written, by the clock and by the log of `main`. */
export interface Stamp extends EntryName {
  readonly date: number;
}

export interface GroupBackup extends ScheduledBackup, Stamp {}

export interface ListPart extends Stamp {
  readonly name: string;
  readonly term: number;
}

/** A group's state. `stored`: needs a backup, also if lost. `ended`: was deleted or removed. `unused`: never began. */
export type ListedState = 'stored' | 'ended' | 'unused';

export interface GroupList {
  /** Whether the list has all names of its cluster, and the cluster's own restore was complete. */
  readonly isComplete: boolean;
  /** The state of each group. `since` is the date of the first list with that state. */
  readonly groups: ReadonlyMap<GroupId, { readonly state: ListedState; readonly since: number }>;
}

const stampText = ({ date, index, tag }: Stamp): string => `${date}-${index}-${tag}`;
const newestFirst = (a: Stamp, b: Stamp): number => b.index - a.index || b.date - a.date;

export function newGroupBackup(history: string, group: GroupId, stamp: Stamp, every: number): GroupBackup {
  const escaped = group.replace(/[^a-z0-9]/g, (char) => `-${char.charCodeAt(0).toString(16)}`);
  const name = `groups/${history}/${escaped}/${stampText(stamp)}-${every}`;
  return { ...stamp, name, history, every, size: 0, version: '' };
}

/** Yields the objects in a folder whose names match `PART`, and ignores other names. */
async function* partsIn(archive: Archive, folder: string, signal: AbortSignal | undefined) {
  for await (const name of archive.list(folder, signal)) {
    const [, escaped, date, index, tag = '', last] = PART.exec(name.slice(folder.length)) ?? [];
    const stamp = { date: Number(date), index: Number(index), tag };
    if (last !== undefined) yield { name, escaped, stamp, last: Number(last) };
  }
}

/** Lists the backups of each group, the newest first. */
export async function listGroupBackups(
  archive: Archive,
  history: string,
  signal?: AbortSignal,
): Promise<Map<GroupId, GroupBackup[]>> {
  const groups = new Map<GroupId, GroupBackup[]>();
  for await (const { escaped = '', stamp, last } of partsIn(archive, `groups/${history}/`, signal)) {
    if (!ESCAPED_GROUP.test(escaped)) continue;
    const id = groupId(escaped.replace(/-(..)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))));
    const backups = groups.get(id) ?? [];
    backups.push(newGroupBackup(history, id, stamp, last));
    groups.set(id, backups);
  }
  for (const backups of groups.values()) backups.sort(newestFirst);
  return groups;
}

/** Reads a backup completely. @throws {CorruptionError} also if it is that of another group. */
export async function verifyGroupBackup(id: GroupId, bytes: AsyncIterable<Uint8Array>): Promise<void> {
  checkGroup(id, await verifyBackupBytes(bytes));
}

/** @throws {CorruptionError} if the header is that of another group's backup. */
export function checkGroup(id: GroupId, header: { readonly group: GroupId }): void {
  const { group } = parseStoredGroupName(header.group);
  if (group !== id) throw new CorruptionError(`it is a backup of group ${group}`);
}

/** Finds the lists of a history, the newest first, including those of which only the marker is left. */
export async function findLists(archive: Archive, history: string, signal?: AbortSignal): Promise<ListPart[]> {
  const lists = new Map<string, ListPart>();
  for (const folder of [LISTS, MARKERS])
    for await (const { stamp, last } of partsIn(archive, `${folder}/${history}/`, signal)) {
      const part = newListPart(history, stamp, last);
      lists.set(part.name, part);
    }
  return [...lists.values()].sort(newestFirst);
}

const markerOf = ({ name }: ListPart): string => MARKERS + name.slice(LISTS.length);

export function newListPart(history: string, stamp: Stamp, term: number): ListPart {
  return { ...stamp, term, name: `${LISTS}/${history}/${stampText(stamp)}-${term}` };
}

export async function putList(archive: Archive, part: ListPart, list: GroupList, signal?: AbortSignal): Promise<void> {
  const stored = { format: LIST_FORMAT, stamp: stampText(part), isComplete: list.isComplete, groups: [...list.groups] };
  await archive.put(part.name, [await promisify(gzip)(JSON.stringify(stored))], signal);
  await archive.put(markerOf(part), [Buffer.from('\n')], signal);
}

/** Reads a list. Undefined if it is damaged or gone, has the contents of another list, or a later format. */
export async function readList(archive: Archive, part: ListPart, signal?: AbortSignal): Promise<GroupList | undefined> {
  let bytes: Buffer | undefined;
  try {
    bytes = await buffer(archive.get(part.name, signal));
    const json = await promisify(gunzip)(bytes, { maxOutputLength: MAX_LIST_BYTES });
    const { format, stamp, isComplete, groups } = JSON.parse(json.toString()) as GroupList & Record<string, unknown>;
    return format === LIST_FORMAT && stamp === stampText(part) ? { isComplete, groups: new Map(groups) } : undefined;
  } catch (error) {
    if (bytes === undefined && !isDamage(error)) throw error;
    return undefined;
  }
}

export function isSameList(a: GroupList | undefined, b: GroupList | undefined): boolean {
  if (a === undefined || a.isComplete !== b?.isComplete || a.groups.size !== b.groups.size) return false;
  return a.groups.entries().every(([id, { state }]) => b.groups.get(id)?.state === state);
}

/**
 * Deletes the lists that no restore needs.
 * @param oldest the oldest backup of `main` that stays. A restore of it needs the last list before it.
 */
export async function pruneLists(archive: Archive, oldest: Backup, signal: AbortSignal): Promise<void> {
  const lists = await findLists(archive, oldest.history, signal);
  const needed = lists.findIndex(({ index, date }) => index <= oldest.index && date <= oldest.date);
  for (const part of needed < 0 ? [] : lists.slice(needed + 1))
    for (const name of [markerOf(part), part.name]) await archive.delete(name, signal);
}
