import {
  type ClusterReport,
  MAX_LOAD_STALL,
  type Problem,
  Progress,
  type Remaining,
  stallProblems,
} from '@lolraft/raft-client/internal';
import type { Clock } from '@lolraft/raft-core';
import type { Move } from '../directory/shard-map.js';
import type { ServiceView } from './service-view.js';

/** Milliseconds. Longer than an election and the retry of a step. */
export const MAX_MOVE_STALL = 30_000;

export interface Stalled {
  /** The names of moves of keys or replicas. */
  readonly moves: readonly string[];
  /** Of the hosts that do not finish loading a snapshot. */
  readonly loads: readonly Problem[];
}

/** Compares surveys to find moves and snapshots that make no progress. */
export class StalledTransfers {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #progress = new Progress();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Records a survey, and returns what has stalled. */
  observe(view: ServiceView): Stalled {
    // This also begins the round of `#progress`.
    const loads = stallProblems(this.#progress, { backlogs: loadingReplicas(view) }, this.#clock.now());
    const ofKeys = view.map.moves.flatMap((move) =>
      this.#ifStalled(`move ${move.id}`, remainingOfKeys(view, move), MAX_MOVE_STALL),
    );
    const ofReplicas = Object.entries(view.map.groups).flatMap(([id, { hosts, wanted }]) => {
      if (wanted === undefined) return [];
      const added = wanted.filter((host) => !hosts.includes(host));
      const isLoading = added.some((host) => view.replica(id, host)?.isLoading === true);
      const remaining = { [JSON.stringify([hosts, wanted])]: 0, ...remainingOfReplicas(view, id, added) };
      return this.#ifStalled(`the move of ${id}`, remaining, isLoading ? MAX_LOAD_STALL : MAX_MOVE_STALL);
    });
    return { moves: [...ofKeys, ...ofReplicas], loads };
  }

  #ifStalled(name: string, remaining: Remaining, limit: number): string[] {
    return this.#progress.record(name, remaining) >= limit ? [name] : [];
  }
}

function loadingReplicas(view: ServiceView): NonNullable<ClusterReport['backlogs']> {
  return Object.keys(view.map.hosts).flatMap((node) =>
    (view.host(node)?.replicas ?? []).flatMap(
      ({ group, appliedIndex, isLoading, unfetchedBytes = Number.MAX_VALUE }) =>
        isLoading === true ? { node, group, applied: appliedIndex, isLoading, received: -unfetchedBytes } : [],
    ),
  );
}

/** The size of the rest of a copy is not known, so each new position counts as progress. */
function remainingOfKeys(view: ServiceView, { phase, source, target }: Move): Remaining {
  if (phase === 'copy' || phase === 'switch')
    return { [JSON.stringify([phase, view.leader(target)?.standing?.coming])]: 0 };
  return { [phase]: 0, bytes: view.leader(phase === 'clean' ? source : target)?.bytes };
}

function remainingOfReplicas(view: ServiceView, group: string, hosts: readonly string[]): Remaining {
  const leader = view.leader(group);
  const measures = hosts.flatMap((host): [string, number | undefined][] => {
    const replica = view.replica(group, host);
    if (replica === undefined) return [];
    const { appliedIndex, unfetchedBytes } = replica;
    // The lag grows while the first snapshot loads, so its minimum from before says nothing about the catch-up.
    const stage = appliedIndex === 0 ? 'empty' : 'catching up';
    return [
      [`lag of ${host} while ${stage}`, leader && Math.max(0, leader.lastIndex - appliedIndex)],
      [`snapshot of ${host} after ${appliedIndex}`, unfetchedBytes],
    ];
  });
  return Object.fromEntries(measures);
}
