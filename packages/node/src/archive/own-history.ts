/*
 * A history is named CLUSTER-ERA, because a forced recovery uses indexes again. Two clusters can have one id, so each
 * member stores the id of its data directory there. A cluster that finds only other directories, or another log,
 * begins CLUSTER-ERA-1, and so on.
 */
import type { Archive, Configuration } from '@lolraft/raft-core';
import { eraOf, membersOf } from '@lolraft/raft-core/internal';
import { listByHistory } from './parts.js';

/** What a replica or a backup shows of its history. */
export interface LogIdentity {
  readonly cluster: string;
  /** The term of the last entry. */
  readonly term: number;
  /** The ids of the members' data directories. */
  readonly stores: readonly string[];
}

export interface MarkedHistory {
  readonly id: string;
  readonly era: number;
  readonly generation: number;
  /** The data directories that have reached the history. */
  readonly stores: readonly string[];
  /** Whether one of `stores` is in the `LogIdentity`. */
  readonly hasMember: boolean;
}

export function historyOf(cluster: string, term: number, generation = 0): string {
  return `${cluster}-${eraOf(term)}${generation === 0 ? '' : `-${generation}`}`;
}

export function storesOf(configuration: Configuration): string[] {
  return membersOf(configuration).flatMap(({ store }) => store ?? []);
}

/** The histories with this cluster id, up to the era of the term. The oldest first. */
export async function listMarked(archive: Archive, own: LogIdentity, signal?: AbortSignal): Promise<MarkedHistory[]> {
  const marked = [...(await listByHistory(archive, 'members/', signal))].flatMap(([id, stores]) => {
    const [, cluster, era, generation = 0] = /^(\w+)-(\d+)(?:-(\d+))?$/.exec(id) ?? [];
    if (cluster !== own.cluster || Number(era) > eraOf(own.term)) return [];
    const hasMember = stores.some((store) => own.stores.includes(store));
    return { id, era: Number(era), generation: Number(generation), stores, hasMember };
  });
  return marked.sort((a, b) => a.era - b.era || a.generation - b.generation);
}
