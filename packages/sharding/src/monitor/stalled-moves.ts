import type { Clock } from '@lolraft/raft-core';
import { Durations } from '../reconcile/durations.js';
import type { ServiceView } from '../survey/service-view.js';

/** Milliseconds. Longer than an election and the retry of a step. */
export const MAX_MOVE_STALL = 30_000;

/** Compares surveys to find moves of keys or replicas that make no progress. */
export class StalledMoves {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #durations = new Durations();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Records a survey, and returns the names of the stalled moves. */
  observe(view: ServiceView): string[] {
    this.#durations.advance(this.#clock.now());
    const ofKeys = view.map.moves.flatMap(({ id, phase, source, target }) => {
      const progress =
        phase === 'copy' || phase === 'switch'
          ? view.leader(target)?.standing?.coming
          : view.bytes(phase === 'clean' ? source : target);
      return this.#ifStalled(`move ${id}`, [phase, progress]);
    });
    const ofReplicas = Object.entries(view.map.groups).flatMap(([id, { hosts, wanted }]) => {
      if (wanted === undefined) return [];
      const added = wanted.filter((host) => !hosts.includes(host)).map((host) => view.replica(id, host));
      if (added.some((replica) => replica?.isLoading === true)) return [];
      return this.#ifStalled(`the move of ${id}`, [hosts, wanted, added.map((replica) => replica?.appliedIndex)]);
    });
    return [...ofKeys, ...ofReplicas];
  }

  #ifStalled(name: string, progress: unknown): string[] {
    return this.#durations.hasHeld(JSON.stringify([name, progress]), true, MAX_MOVE_STALL) ? [name] : [];
  }
}
