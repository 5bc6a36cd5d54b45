import { downHosts, isDirectoryDown } from '../survey/diagnose.js';
import type { ServiceHealth } from '../survey/health.js';

interface Gauge {
  readonly type: 'gauge';
  readonly name: string;
  readonly help: string;
  readonly unit: undefined;
  readonly labels: readonly string[];
}

/** A `MetricSource` of `@lolraft/raft-metrics`, which this package does not depend on. */
export interface ShardMetrics {
  readonly metrics: readonly Gauge[];
  read(): readonly {
    readonly type: 'gauge';
    readonly metric: Gauge;
    readonly series: readonly { readonly labels: Readonly<Record<string, string>>; readonly value: number }[];
  }[];
}

const gauge = (name: string, help: string): Gauge => ({ type: 'gauge', name, help, unit: undefined, labels: [] });

const KNOWN = gauge('lol_shards_known', '1 if this host has the figures below, 0 if it has no map of the shards.');

const FIGURES: readonly (readonly [Gauge, (health: ServiceHealth) => number | boolean])[] = [
  [gauge('lol_shards_ranges', 'Shards in the map.'), ({ map }) => map.shards.length],
  [gauge('lol_shards_unavailable', 'Shards whose keys cannot be read or written.'), ({ unserved }) => unserved.length],
  [
    gauge('lol_shards_under_replicated', 'Groups that serve with too few working voters, including the directory.'),
    ({ groups }) => groups.filter(({ state }) => state === 'under-replicated').length,
  ],
  [
    gauge('lol_shards_directory_available', '1 if the directory has a leader and a majority, else 0.'),
    (health) => !isDirectoryDown(health),
  ],
  [gauge('lol_shards_hosts', 'Hosts in the map.'), ({ hosts }) => hosts.length],
  [
    gauge('lol_shards_hosts_down', 'Hosts that do not respond, or do not follow the map.'),
    (health) => downHosts(health).length,
  ],
  [gauge('lol_shards_moves', 'Ranges that are moving to another group.'), ({ moves }) => moves.length],
  [
    gauge('lol_shards_placements', 'Groups that are moving to other hosts.'),
    ({ map }) => Object.values(map.groups).filter(({ wanted }) => wanted !== undefined).length,
  ],
  [
    gauge('lol_shards_automatic', '1 if the service repairs, balances, splits and merges by itself, else 0.'),
    ({ map }) => map.policy?.automatic === true,
  ],
];

/** One series for each gauge, whatever the number of shards. @param latest Undefined if nothing is known. */
export function shardMetrics(latest: () => ServiceHealth | undefined): ShardMetrics {
  const family = (metric: Gauge, value: number | boolean): ReturnType<ShardMetrics['read']>[number] => ({
    type: 'gauge',
    metric,
    series: [{ labels: {}, value: Number(value) }],
  });
  return {
    metrics: [KNOWN, ...FIGURES.map(([metric]) => metric)],
    read() {
      const health = latest();
      if (health === undefined) return [family(KNOWN, false)];
      return [family(KNOWN, true), ...FIGURES.map(([metric, valueOf]) => family(metric, valueOf(health)))];
    },
  };
}
