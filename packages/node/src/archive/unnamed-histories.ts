/*
 * lol 0.2.0 writes no records, so its histories have no name and no parent. Only their dates show how they relate to
 * others. This adapter is the only part of the choice of a history that infers anything from that.
 */
import type { History, ListedHistory } from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';
import type { Backup } from './parts.js';

/** The histories among which a restore chooses. */
export interface Candidates {
  readonly all: readonly History[];
  /** Those from which a chain is followed back. */
  readonly ends: readonly History[];
}

/** Such a history may belong to any cluster. */
export const isUnnamed = ({ record }: ListedHistory): boolean => record?.name === undefined;

/**
 * Leaves out the candidates that only the missing records make look like rivals:
 *
 * - If one candidate alone fits the point, and dates separate it from all others, they count as its chain.
 * - An unnamed history is no end if it stopped before the cluster with `label` wrote a record.
 *
 * @param fitting the candidates that fit the point best.
 */
export function adaptUnnamed(
  { all, ends }: Candidates,
  fitting: readonly History[],
  label: ClusterLabel | undefined,
): Candidates {
  const [only, ...others] = fitting;
  if (only !== undefined && others.length === 0 && all.every((each) => each === only || areInSequence(each, only)))
    return { all: [only], ends: [only] };
  const isReplaced = (history: History): boolean =>
    isUnnamed(history) &&
    all.some(({ record }) => isSameCluster(record, label) && history.end.date < (record?.date ?? 0));
  return { all, ends: ends.filter((end) => !isReplaced(end)) };
}

/** Whether one of the two is unnamed, and one has ended before the oldest backup of the other. */
function areInSequence(a: History, b: History): boolean {
  const precedes = (first: History, second: History): boolean =>
    first.end.date < (second.backups.at(-1) as Backup).date;
  return (isUnnamed(a) || isUnnamed(b)) && (precedes(a, b) || precedes(b, a));
}
