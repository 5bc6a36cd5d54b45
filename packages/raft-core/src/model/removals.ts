// Rule 11: a removal is final for a data directory. The id can return, with another one.
import { type Configuration, findMember, MAX_REMOVED, membersOf, type Removal } from './configuration.js';
import type { NodeId, StoreId } from './ids.js';
import { isNumbered, numberOfReplica } from './replica-ids.js';

/** The allowed skew in milliseconds. A removal with a wrong date would revoke too few certificates, or future ones. */
export const MAX_CLOCK_SKEW = 300_000;

export function removalOf({ removals }: Configuration, id: NodeId): Removal | undefined {
  return removals?.find((removal) => removal.id === id);
}

/** How often the id had returned when this store had it. Any store but the last removed one counts as the newest. */
export function generationOf(configuration: Configuration, id: NodeId, store: StoreId | undefined): number {
  const { generation = 0, returned, store: removed } = removalOf(configuration, id) ?? {};
  return returned === true && (store === undefined || store !== removed) ? generation + 1 : generation;
}

/** Adds the members that are in `before` but not in `after` to `removed`. */
export function recordRemovals(before: Configuration, after: Configuration): Configuration {
  const gone = membersOf(before)
    .map((m) => m.id)
    .filter((id) => findMember(after, id) === undefined);
  if (gone.length === 0) return after;
  return { ...after, removed: withinLimit([...(after.removed ?? []), ...gone]) };
}

/** Drops the oldest ids, except the one with the highest number: the next number must be above it (rule 19). */
function withinLimit(removed: readonly NodeId[]): NodeId[] {
  const kept = removed.slice(-MAX_REMOVED);
  const highest = removed.reduce((a, b) => (numberOfReplica(a) > numberOfReplica(b) ? a : b));
  return kept.includes(highest) ? kept : [highest, ...kept.slice(1)];
}

/** The removed ids whose last removal has no time yet. A numbered id needs none, because it never returns. */
export function undatedRemovals({ removed = [], removals = [] }: Configuration): NodeId[] {
  const dated = new Set(removals.filter(({ returned }) => returned !== true).map(({ id }) => id));
  return removed.filter((id) => !isNumbered(id) && !dated.has(id));
}

/**
 * Dates the removals that have no time yet, also those of older builds.
 * @param dateOf Milliseconds since 1970.
 */
export function dateRemovals(
  after: Configuration,
  dateOf: ((id: NodeId) => number) | undefined,
  storeOf: (id: NodeId) => StoreId | undefined,
): Configuration {
  const undated = undatedRemovals(after);
  if (undated.length === 0) return after;
  const removals = new Map(after.removals?.map((removal) => [removal.id, removal]));
  for (const id of undated) {
    const time = Math.max(Math.floor(dateOf?.(id) ?? 0), removals.get(id)?.time ?? 0);
    const generation = generationOf(after, id, undefined);
    const store = storeOf(id);
    removals.set(id, { id, time, ...(generation > 0 && { generation }), ...(store !== undefined && { store }) });
  }
  const removed = new Set(after.removed);
  return { ...after, removals: [...removals.values()].filter(({ id, returned }) => returned ?? removed.has(id)) };
}

/** Takes the members off the list of removed ids. */
export function recordReturns(configuration: Configuration): Configuration {
  const { removed = [], removals = [] } = configuration;
  const isMember = (id: NodeId): boolean => findMember(configuration, id) !== undefined;
  if (!removed.some(isMember)) return configuration;
  return {
    ...configuration,
    removed: removed.filter((id) => !isMember(id)),
    removals: removals.map((removal) => (isMember(removal.id) ? { ...removal, returned: true } : removal)),
  };
}
