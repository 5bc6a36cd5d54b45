import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import {
  chainOf,
  endsText,
  type History,
  historyText,
  type ListedHistory,
  listRecords,
  withEnds,
} from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';
import { type Backup, MAX_SKEW, type Point } from './parts.js';

export const isWithin = (point: Point, limits: Point): boolean =>
  point.index <= limits.index && point.date <= limits.date;

const isUnnamed = ({ record }: ListedHistory): boolean => record?.name === undefined;
const startOf = ({ backups }: History): Point => backups.at(-1) as Backup;

/** @param cluster a name, an id, or the start of an id. @throws {InvalidArgumentError} if none has a backup. */
function select({ location }: Archive, listed: readonly ListedHistory[], cluster = ''): ListedHistory[] {
  const all = listed.filter(({ backups }) => backups.length > 0);
  const exact = all.filter(({ id, record }) => id === cluster || record?.name === cluster);
  const found = exact.length > 0 ? exact : all.filter(({ id }) => id.startsWith(cluster));
  if (found.length > 0) return found;
  throw new InvalidArgumentError(
    all.length === 0
      ? `${location} has no backup: check the folder or the prefix`
      : `${location} has no backup of the cluster ${cluster}, only of ${all.map(historyText).join('; ')}`,
  );
}

/** Those with this name, id, or start of an id. @throws {InvalidArgumentError} if there is none. */
export async function listHistories(archive: Archive, cluster?: string, signal?: AbortSignal): Promise<History[]> {
  return await withEnds(archive, select(archive, await listRecords(archive, signal), cluster), signal);
}

export interface Choice {
  /** The user's. */
  readonly cluster?: string | undefined;
  /** The cluster that is being created, if it is known. */
  readonly label?: ClusterLabel | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Follows one chain to its newest end, and then back to the history of that time, which may have been pruned since.
 * @throws {InvalidArgumentError} that lists the ends, if more than one fits. It never guesses.
 */
export async function chooseHistory(archive: Archive, limits: Point, choice: Choice): Promise<History> {
  const { cluster, label, signal } = choice;
  const selected = select(archive, await listRecords(archive, signal), cluster);
  const own = selected.filter(({ record }) => cluster === undefined && isSameCluster(record, label));
  const wanted = own.length > 0 ? [...own, ...selected.filter(isUnnamed)] : selected;
  const all = await withEnds(archive, [...new Set(wanted.flatMap(chainOf))], signal);
  const among = (list: readonly ListedHistory[]): History[] =>
    list.flatMap(({ id }) => all.filter((each) => each.id === id));
  const candidates = among(wanted);
  const hasBegun = ({ backups, record }: History): boolean =>
    // Its parent is no substitute for a date that was pruned.
    backups.some((backup) => isWithin(backup, limits)) ||
    (limits.index === Infinity && (record?.date ?? Infinity) < limits.date);
  const covers = (history: History): boolean =>
    hasBegun(history) && (history.end.index >= limits.index || history.end.date >= limits.date);
  if (!all.some(hasBegun)) return all[0] as History;

  const [covering, ...others] = candidates.filter(candidates.some(covers) ? covers : hasBegun);
  if (covering !== undefined && others.length === 0 && isAloneInItsTime(covering, candidates)) return covering;

  const ancestors = new Set(wanted.flatMap((each) => chainOf(each).slice(1)).map(({ id }) => id));
  // Older builds have left those that ended before this cluster wrote a record.
  const isOutdated = (history: History): boolean =>
    isUnnamed(history) && own.some(({ record }) => history.end.date < (record?.date ?? 0));
  const ends = candidates.filter((each) => (each.isEnd || !ancestors.has(each.id)) && !isOutdated(each));
  const isMisdated = ({ record }: Partial<History> = {}): boolean =>
    limits.date < Infinity && record?.parent !== undefined && record.date < record.parent.end.date - MAX_SKEW;
  const fitting = new Set(
    ends.flatMap((end) => {
      const begun = among(chainOf(end)).filter(hasBegun);
      // A recovery uses the indexes of its parent again, and a slow clock its dates.
      const reaching = end.id === cluster ? [] : begun.filter((each, i) => covers(each) || isMisdated(begun[i - 1]));
      return limits.index < Infinity && reaching.length > 0 ? reaching : [begun[0] ?? end, ...reaching];
    }),
  );
  const [only] = fitting;
  if (only !== undefined && fitting.size === 1 && hasBegun(only)) return only;
  throw new InvalidArgumentError(
    `${archive.location} has several clusters, so choose one with --cluster of raftctl, ` +
      'or with restore.cluster: ' +
      endsText(all.filter((each) => (fitting.size > 1 ? fitting.has(each) : candidates.includes(each)))),
  );
}

/** Older builds record no parent. Their histories count as one chain if they follow each other in time. */
function isAloneInItsTime(history: History, all: readonly History[]): boolean {
  const isApart = (other: History): boolean =>
    other.end.date < startOf(history).date || startOf(other).date > history.end.date;
  return all.every((other) => other === history || ((isUnnamed(history) || isUnnamed(other)) && isApart(other)));
}
