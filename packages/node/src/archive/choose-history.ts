// Which history a restore reads (rule 27). This file sends no request: `find-history.ts` lists the archive first.
import { invariant } from '@lolraft/raft-core/internal';
import { chainOf, type History, type ListedHistory, rootOf } from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';
import { MAX_SKEW, type Point } from './parts.js';
import { adaptUnnamed, isUnnamed } from './unnamed-histories.js';

/** Which cluster is wanted. */
export interface ClusterChoice {
  /** From the user: a name, an id, or the start of an id. */
  readonly cluster?: string | undefined;
  /** The cluster that is being created, if it is known. It counts only without `cluster`. */
  readonly label?: ClusterLabel | undefined;
}

export interface ChosenHistory {
  readonly type: 'chosen';
  readonly history: History;
  /** Its relatives, other than descendants, whose later writes the restore leaves out. */
  readonly newer: readonly History[];
}

export type HistoryChoice = ChosenHistory | { readonly type: 'ambiguous'; readonly histories: readonly History[] };

/**
 * Chooses the history that has a point. It never guesses: if the point can mean two states, the result is `ambiguous`.
 *
 * 1. The *candidates* are the histories that `choice` names; see `candidatesOf`.
 * 2. If the point lies before all candidates and their ancestors, the oldest is chosen, and the restore refuses.
 * 3. A sole candidate that has begun by the point is chosen. So the full id of a history always restores it.
 * 4. An *end* is a candidate that no candidate continues, or that got writes after its child began. From each end, the
 *    chain is followed back to the histories that the point can mean; see `meaningsOf`.
 * 5. If all ends lead to one history, and that has begun by the point, it is chosen.
 *
 * A relative that is no candidate cannot prevent the choice, because it may be a copy for tests. If it has later writes
 * than the chosen history, and the point lies after the end of that, the result names it.
 *
 * @param histories sorted by the dates of their ends. They include at least one candidate, and all its relatives.
 * @param limits the point: an index or a date, with `Infinity` for the other, or for both to get the latest state.
 */
export function chooseHistory(histories: readonly History[], limits: Point, choice: ClusterChoice): HistoryChoice {
  const named = candidatesOf(histories, choice);
  invariant(named.length > 0, 'a history is chosen among candidates');
  const chainIn = (end: History): History[] => chainOf(end).flatMap(({ id }) => histories.filter((h) => h.id === id));
  const chosen = (history: History): ChosenHistory => {
    const isAfterEnd = limits.index === Infinity && limits.date > history.end.date;
    return { type: 'chosen', history, newer: isAfterEnd ? newerRelatives(history, histories) : [] };
  };

  const reachable = new Set(named.flatMap(chainIn));
  if (![...reachable].some((each) => hasBegun(each, limits)))
    return chosen(histories.find((each) => reachable.has(each)) as History);

  const ancestors = new Set(named.flatMap((each) => chainIn(each).slice(1)));
  const covering = named.filter((each) => covers(each, limits));
  const { all, ends } = adaptUnnamed(
    { all: named, ends: named.filter((each) => each.isEnd || !ancestors.has(each)) },
    covering.length > 0 ? covering : named.filter((each) => hasBegun(each, limits)),
    choice.cluster === undefined ? choice.label : undefined,
  );
  const [sole] = all;
  if (sole !== undefined && all.length === 1 && hasBegun(sole, limits)) return chosen(sole);

  const meant = new Set(ends.flatMap((end) => meaningsOf(chainIn(end), limits, end.id === choice.cluster)));
  const [only] = meant;
  if (only !== undefined && meant.size === 1 && hasBegun(only, limits)) return chosen(only);
  return { type: 'ambiguous', histories: meant.size > 1 ? histories.filter((each) => meant.has(each)) : named };
}

/**
 * With `cluster`: the histories with that name or id, or else those whose id begins so. Without it: those that may
 * belong to the cluster with `label`, if one is known to, or else all.
 */
export function candidatesOf<H extends ListedHistory>(histories: readonly H[], { cluster, label }: ClusterChoice): H[] {
  if (cluster !== undefined) {
    const exact = histories.filter(({ id, record }) => id === cluster || record?.name === cluster);
    return exact.length > 0 ? exact : histories.filter(({ id }) => id.startsWith(cluster));
  }
  const isOwn = ({ record }: H): boolean => isSameCluster(record, label);
  return histories.some(isOwn) ? histories.filter((each) => isOwn(each) || isUnnamed(each)) : [...histories];
}

/** Whether both have a common ancestor, or the same name and app. */
export function areRelatives(a: ListedHistory, b: ListedHistory): boolean {
  return rootOf(a).id === rootOf(b).id || isSameCluster(a.record, b.record);
}

export const isWithin = (point: Point, limits: Point): boolean =>
  point.index <= limits.index && point.date <= limits.date;

/** Whether a history began by the point. Its record counts too: the parent's state cannot replace pruned backups. */
function hasBegun({ backups, record }: History, limits: Point): boolean {
  if (backups.some((backup) => isWithin(backup, limits))) return true;
  return limits.index === Infinity && (record?.date ?? Infinity) < limits.date;
}

/** Whether the point lies between the beginning and the end of the history. The latest state lies in none. */
function covers(history: History, limits: Point): boolean {
  return hasBegun(history, limits) && (history.end.index >= limits.index || history.end.date >= limits.date);
}

/**
 * The histories of one chain that the point can mean. Usually that is the newest one that has begun by then, or the
 * end if none has. An older one can have the point too: a recovery uses the indexes of its parent again, and a child
 * with a slow clock uses its parent's dates again.
 * @param chain an end and its ancestors, the newest first.
 * @param isExact whether the user gave the full id of the end. Older meanings then do not count.
 */
function meaningsOf(chain: readonly History[], limits: Point, isExact: boolean): History[] {
  const begun = chain.filter((each) => hasBegun(each, limits));
  const newest = (begun[0] ?? chain[0]) as History;
  if (isExact) return [newest];
  const covering = begun.filter((each) => covers(each, limits));
  if (limits.index < Infinity) return covering.length > 0 ? covering : [newest];
  const withSlowChild = limits.date < Infinity ? begun.filter((_, i) => beganBeforeParentEnded(begun[i - 1])) : [];
  return [newest, ...covering, ...withSlowChild];
}

/** Whether a history is dated before the end of its parent. If so, one of the two clocks was wrong. */
function beganBeforeParentEnded(history: History | undefined): boolean {
  const record = history?.record;
  return record?.parent !== undefined && record.date < record.parent.end.date - MAX_SKEW;
}

function newerRelatives(history: History, histories: readonly History[]): History[] {
  const isDescendant = (other: History): boolean => chainOf(other).some(({ id }) => id === history.id);
  return histories.filter(
    (each) => each.isEnd && each.end.date > history.end.date && areRelatives(each, history) && !isDescendant(each),
  );
}
