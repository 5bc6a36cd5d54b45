import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import type { ShardMap } from '../directory/shard-map.js';
import type { ServiceHealth } from '../survey/health.js';
import { type ShardMetrics, shardMetrics } from './shard-metrics.js';

/** A host's view of its service, for metrics and health checks. No method waits for another host. */
export interface ShardMonitor {
  /** A `MetricSource` of `@lolraft/raft-metrics`. */
  readonly metrics: ShardMetrics;
  /** A `Placement` of `@lolraft/node`. */
  readonly placement: {
    groups(): readonly string[] | undefined;
    hasLostMajority(group: string): boolean;
    problem(): string | undefined;
  };
}

export interface MonitorDeps {
  readonly health: () => Promise<ServiceHealth>;
  /** The groups in which this host should have a working voter. Undefined while that is not known. */
  readonly ownGroups: () => readonly string[] | undefined;
  /** Why this host is no part of the service. */
  readonly refusal: () => string | undefined;
  readonly clock: Clock;
  /** Milliseconds between surveys, per host of the service. So a host's cost does not grow with the service. */
  readonly intervalPerHost: number;
  readonly onTrouble?: ((what: string, error: unknown) => void) | undefined;
}

/** Surveys the hosts in the background, and shows the last result. */
export class SurveyMonitor implements ShardMonitor {
  readonly metrics = shardMetrics(() => this.#latest);
  readonly placement: ShardMonitor['placement'];
  readonly #deps: MonitorDeps;
  readonly #end = new AbortController();
  #latest: ServiceHealth | undefined;
  #running: Promise<void> | undefined;

  constructor(deps: MonitorDeps) {
    this.#deps = deps;
    this.placement = {
      groups: deps.ownGroups,
      problem: deps.refusal,
      hasLostMajority: (id) => {
        const group = this.#latest?.groups.find((each) => each.id === id);
        return group?.state === 'unavailable' && group.live.length <= group.missing.length;
      },
    };
  }

  /** Starts the surveys. A repeated call, or one after `close`, has no effect. */
  start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { health, clock, intervalPerHost, onTrouble } = this.#deps;
    while (!this.#isClosed()) {
      try {
        const found = await health();
        this.#latest = found.map.epoch === 0 ? undefined : found;
      } catch (error) {
        // Old figures would hide that this host knows nothing.
        this.#latest = undefined;
        if (!this.#isClosed()) onTrouble?.('the health of the shards', error);
      }
      await waitFor(clock, intervalPerHost * (this.#latest?.hosts.length ?? 1), this.#end.signal);
    }
    this.#latest = undefined;
  }

  #isClosed(): boolean {
    return this.#end.signal.aborted;
  }

  /** Stops the surveys, and waits for the one that is under way. */
  async close(): Promise<void> {
    this.#end.abort();
    await this.#running;
  }
}

/** The directory and the groups with keys that the map has on a host, without those that arrive or leave. */
export function settledGroups({ epoch, groups, shards, directory }: ShardMap, host: string): string[] | undefined {
  if (epoch === 0) return undefined;
  const serving = new Set([directory, ...shards.map(({ group }) => group)]);
  return Object.entries(groups)
    .filter(([id, { hosts, wanted = hosts }]) => serving.has(id) && hosts.includes(host) && wanted.includes(host))
    .map(([id]) => id);
}
