import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster, NodeView } from '../cluster/cluster.js';

/** The leadership changes that polling observed. */
export interface ElectionCount {
  /** Terms that came after the first one. */
  readonly terms: number;
  /** How often the reported leader changed. */
  readonly leaderChanges: number;
  /** How often a node did not respond to a poll. */
  readonly silent: number;
  readonly looks: number;
}

/** Counts elections from successive polls of all nodes. */
export class ElectionCounter {
  readonly #first: number;
  #term: number;
  #leader: string | undefined;
  #leaderChanges = 0;
  #silent = 0;
  #polls = 0;

  constructor(leader: string, term: number) {
    this.#leader = leader;
    this.#first = term;
    this.#term = term;
  }

  observe(views: readonly (NodeView | undefined)[]): void {
    this.#polls++;
    for (const view of views) {
      if (view === undefined) {
        this.#silent++;
        continue;
      }
      // Ignore a node with a stale term.
      if (view.term < this.#term) continue;
      this.#term = view.term;
      if (view.leader !== undefined && view.leader !== this.#leader) {
        this.#leader = view.leader;
        this.#leaderChanges++;
      }
    }
  }

  get count(): ElectionCount {
    return {
      terms: this.#term - this.#first,
      leaderChanges: this.#leaderChanges,
      silent: this.#silent,
      looks: this.#polls,
    };
  }
}

/** Polls the cluster every `interval` milliseconds until `signal` aborts, and once more after that. */
export async function watchElections(
  cluster: Cluster,
  counter: ElectionCounter,
  interval: number,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    counter.observe(await cluster.views());
    await pause(interval, undefined, { signal }).catch(() => undefined);
  }
  counter.observe(await cluster.views());
}
