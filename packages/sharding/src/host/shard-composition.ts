import type { GroupOptions, MountedService, ProblemCheck, RaftGroup, RaftHost } from '@lolraft/raft-core';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import { encodeShardQuery } from '../group/orders.js';
import type { ShardMonitor } from '../monitor/shard-monitor.js';
import type { ShardRuntime } from './shard-runtime.js';

/** A query that every shard responds to, whichever keys it has. */
export const PROBE_QUERY = encodeShardQuery({ type: 'standing' });
const MAP_QUERY = directoryCodec.query.encode({});

/** A `Composition` of `@lolraft/node`. This package does not depend on that one, because clients install it too. */
export interface ShardComposition {
  readonly group: (id: string) => GroupOptions;
  readonly placedGroup: (id: string) => GroupOptions;
  readonly barrier: (group: RaftGroup, options: Parameters<RaftGroup['read']>[1]) => Promise<unknown>;
  readonly services: (host: RaftHost) => readonly MountedService[];
  readonly metrics: () => readonly ShardMonitor['metrics'][];
  readonly placement: () => ShardMonitor['placement'];
  readonly statusSource: (showsKeys: boolean) => ReturnType<ShardRuntime['statusSource']>;
  readonly notes: readonly ProblemCheck[];
  readonly readiness: readonly ProblemCheck[];
}

/**
 * What the nodes of all sharded apps have in common. The app adds an `attach` that begins and closes the runtime.
 * @param keys How the status page shows keys, if it may.
 */
export function shardComposition(runtime: ShardRuntime, keys: 'text' | 'bytes'): ShardComposition {
  return {
    group: runtime.storedGroups,
    placedGroup: runtime.storedGroups,
    barrier: (group, options) => group.read(group.id === DIRECTORY ? MAP_QUERY : PROBE_QUERY, options),
    services: (host) => runtime.servicesOf(host),
    metrics: () => [runtime.monitor().metrics],
    placement: () => runtime.monitor().placement,
    statusSource: (showsKeys) => runtime.statusSource({ keys: showsKeys ? keys : 'hidden' }),
    notes: [
      { name: 'shards', kind: 'notMember', severity: 'error', problem: () => runtime.problem },
      { name: 'conversion', kind: 'conversion', problem: () => runtime.conversionProblem },
    ],
    // `raftctl init` waits for the end of a problem of this kind, also in released builds. It shows the text of the
    // check with this name as its progress.
    readiness: [{ name: 'restore', kind: 'migrating', severity: 'error', problem: () => runtime.restoreProblem }],
  };
}
