/*
 * Adds the other groups to a restore point of `main`. Each is at its last backup in that log, up to that point.
 *
 * A restore is complete only if the archive proves it:
 *
 * 1. The last list up to the point is intact and complete.
 * 2. That list still held at the point: it is of the point's term, or the next list says the same.
 * 3. Each group that it names as stored has an intact backup of its own.
 * 4. No object shows that a list or the end of the log is lost.
 *
 * Otherwise the restore gives what there is, and says what it lacks. `raftctl archive verify` uses the same function.
 */
import { compareNames, groupsText } from '@lolraft/raft-client/internal';
import { type Archive, DEFAULT_GROUP, type GroupId } from '@lolraft/raft-core';
import { encodeGroupsBackup, type GroupsSection } from '@lolraft/raft-core/internal';
import { counted } from '../backup/counted.js';
import { isWithin } from './choose-history.js';
import { parseBranch } from './forks.js';
import {
  findLists,
  type GroupBackup,
  type GroupList,
  isSameList,
  type ListPart,
  listGroupBackups,
  readList,
  type Stamp,
  verifyGroupBackup,
} from './group-parts.js';
import { limitsOf, type RestoreTarget } from './options.js';
import { lastSegments } from './parts.js';
import { findRestorePoint, type RestorePoint, type SearchOptions } from './restore-point.js';
import { isDamage } from './segment.js';

const DOUBTS = {
  noList: 'the archive has no intact list of the groups at that point',
  incomplete: 'the archived cluster had not completed its own restore, or its first list of the groups',
  otherLeader:
    'the leader of main at that point has not saved the groups, as one of 0.4.0 or without the option groups',
  lostLog: 'the archive lacks the end of the log, to which objects of the groups belong',
} as const;

export interface RestoredGroups {
  /** The backup of each group, with its true size. */
  readonly saved: ReadonlyMap<GroupId, GroupBackup>;
  readonly ended: readonly GroupId[];
  readonly missing: readonly GroupId[];
  /** Why the cluster may have had other groups than these. */
  readonly doubt: string | undefined;
}

export interface ClusterPoint extends RestorePoint {
  /** The groups other than `main`. Undefined if the history has no object of groups, as one of 0.4.0. */
  readonly groups?: RestoredGroups;
}

/** As `findRestorePoint`, with all groups that the history has. */
export async function findClusterPoint(
  archive: Archive,
  target: RestoreTarget,
  options: SearchOptions,
): Promise<ClusterPoint> {
  const { warn, signal } = options;
  const point = await findRestorePoint(archive, target, options);
  const groups = await groupsAt(archive, point, target, options);
  if (groups === undefined) return point;
  const { saved, ended, missing, doubt } = groups;
  if (missing.length > 0) warn(`the archive has no backup of ${groupsText(missing)} up to that point`);
  if (doubt !== undefined) warn(`groups may be missing, and deleted ones may come back, because ${doubt}`);
  function* sections(): Generator<GroupsSection, void> {
    yield { type: 'saved', group: DEFAULT_GROUP, bytes: point.read() };
    for (const [group, { name }] of saved) yield { type: 'saved', group, bytes: archive.get(name, signal) };
    for (const group of ended) yield { type: 'ended', group };
    for (const group of missing) yield { type: 'missing', group };
  }
  const backups = [...saved.values()];
  let { description } = point;
  if (saved.size > 0) {
    const oldest = new Date(backups.reduce((min, { date }) => Math.min(min, date), Infinity)).toISOString();
    const names = groupsText([...saved.keys()]);
    description += `, and ${names}, saved at ${oldest} or later`;
    warn(
      `only main has its log in the archive, so the writes to ${names} after their last backups are not restored. ` +
        `The oldest of these backups is of ${oldest}`,
    );
  }
  return {
    ...point,
    groups,
    description,
    size: backups.reduce((sum, { size }) => sum + size, point.size),
    read: () => encodeGroupsBackup(sections(), doubt === undefined, doubt),
  };
}

/** Finds the groups at a restore point, by the rules at the top of this file. */
export async function groupsAt(
  archive: Archive,
  point: Pick<RestorePoint, 'history' | 'index' | 'term' | 'hasEntry'>,
  target: RestoreTarget,
  options: SearchOptions,
): Promise<RestoredGroups | undefined> {
  const { warn, onProgress, signal } = options;
  // A running leader stores a backup after its list and its entry, so they are listed in the opposite order.
  const backups = await listGroupBackups(archive, point.history, signal);
  const lists = await findLists(archive, point.history, signal);
  if (lists.length + backups.size === 0) return undefined;
  const [lastSegment] = await lastSegments(archive, point.history, 1, signal);
  const limits = limitsOf(target);
  const isStray = (part: Stamp): boolean =>
    isWithin(part, limits) && part.index > Math.max(point.index, lastSegment?.index ?? 0);
  const restoredOf = async <T extends Stamp>(parts: readonly T[]): Promise<T[]> => {
    const restored: T[] = [];
    for (const part of parts) if (part.date <= limits.date && (await point.hasEntry(part))) restored.push(part);
    return restored;
  };
  const read = async (part: ListPart | undefined): Promise<GroupList | undefined> =>
    part && (await readList(archive, part, signal));

  const [last, ...older] = await restoredOf(lists);
  let list = await read(last);
  let doubt: string | undefined;
  if (last === undefined || list === undefined) doubt = DOUBTS.noList;
  else if (!list.isComplete) doubt = DOUBTS.incomplete;
  else if (last.term < point.term) {
    // Behind a fork, the next list may be that of another branch.
    const next = parseBranch(target.cluster) === undefined ? lists[lists.indexOf(last) - 1] : undefined;
    const isLater = next !== undefined && next.term >= point.term;
    if (!isLater || !isSameList(list, await read(next))) doubt = DOUBTS.otherLeader;
  }
  for (const part of older) list ??= await read(part);
  // The first list of a term is stored before its entry, so a crash can leave it, but with the same contents.
  const strayPart = lists.find(isStray);
  const stray = await read(strayPart);
  if ((strayPart !== undefined && !isSameList(stray, list)) || backups.values().some((all) => all.some(isStray)))
    doubt = DOUBTS.lostLog;

  const saved = new Map<GroupId, GroupBackup>();
  const [ended, missing, later]: [GroupId[], GroupId[], GroupId[]] = [[], [], []];
  const names = new Set([list?.groups, stray?.groups, backups].flatMap((each) => [...(each?.keys() ?? [])]));
  for (const id of [...names].sort(compareNames)) {
    onProgress(`verifying the backup of group ${id}`);
    const [state, all = []] = [list?.groups.get(id)?.state, backups.get(id)];
    const candidates = state === 'ended' ? [] : await restoredOf(all);
    if (state === undefined && candidates.length > 0) doubt ??= DOUBTS.noList;
    const backup = await intactBackup(archive, id, candidates, options);
    const hasBegun = candidates.length > 0 || all.some(isStray) || stray?.groups.get(id)?.state === 'stored';
    if (backup !== undefined) saved.set(id, backup);
    else if (state === 'ended') ended.push(id);
    else if (state === 'stored' || hasBegun) missing.push(id);
    else if (all.length > 0) later.push(id);
  }
  if (later.length > 0) warn(`${groupsText(later)} will not be restored, because no backup is from before that point`);
  return { saved, ended, missing, doubt };
}

/** The first of the backups that is intact, with its true size. */
async function intactBackup(
  archive: Archive,
  id: GroupId,
  backups: readonly GroupBackup[],
  { warn, signal }: SearchOptions,
): Promise<GroupBackup | undefined> {
  for (const backup of backups)
    try {
      let size = 0;
      const bytes = counted(archive.get(backup.name, signal), (read) => (size = read));
      await verifyGroupBackup(id, bytes);
      return { ...backup, size };
    } catch (error) {
      if (!isDamage(error)) throw error;
      warn(`${backup.name} is damaged, so group ${id} needs an older backup, and loses later writes: ${error.message}`);
    }
  return undefined;
}
