import { randomBytes } from 'node:crypto';
import { AppFailedError, CorruptionError, EntryKind, type Proposal, type SnapshotStore } from '@lolraft/raft-core';
import {
  BUILD_VERSIONS,
  replicaId,
  encodeConfiguration,
  isBlank,
  openResource,
  raised,
  tagged,
} from '@lolraft/raft-core/internal';
import { DIRECTORY, directoryApp, type ShardMap, type ShardRange } from '@lolraft/sharding';
import {
  describeRange,
  directoryCodec,
  EMPTY_MAP,
  forkCommands,
  type ForkedHost,
  isLaterGroup,
  shardsOf,
} from '@lolraft/sharding/internal';
import { shownGroup } from '../replicas.js';
import type { Survivor, SurvivingGroup } from './survivor.js';

/** How much of a sharded service a recovered data directory contains. */
export interface RecoveredShards {
  /** Whether the directory has the shard map. Without it, nothing is known of other shards and hosts. */
  readonly hasMap: boolean;
  readonly lacking: readonly ShardRange[];
  /** The other hosts of the map. */
  readonly lostHosts: readonly string[];
}

export interface SurvivingShards {
  /** The survivor's shard map; empty if it has none. */
  readonly map: ShardMap;
  /** The groups of the survivor that can be recovered. */
  readonly replicas: readonly SurvivingGroup[];
  readonly shards: RecoveredShards;
}

/**
 * Reads the map that a survivor has. Undefined if the survivor is not of a service with shards.
 * @param snapshots The survivor's snapshot store.
 */
export async function survivingShards(
  survivor: Survivor,
  snapshots: SnapshotStore | undefined,
): Promise<SurvivingShards | undefined> {
  // A host may crash just after it has created a replica, or before it has deleted one.
  const replicas = survivor.groups.filter(({ group, configuration }) => {
    const member = replicaId(survivor.identity.node, shownGroup(group).replica ?? 0);
    return !isBlank(configuration) && configuration.removed?.includes(member) !== true;
  });
  const groups = new Map(replicas.map((each) => [shownGroup(each.group).group as string, each]));
  const own = groups.get(DIRECTORY);
  const map = own === undefined ? EMPTY_MAP : await replayMap(survivor, own, snapshots);
  if (map.epoch === 0 && ![...groups.keys()].some(isLaterGroup)) return undefined;
  const lacking = shardsOf(map, { from: '' }).filter(({ group }) => !groups.has(group));
  const lostHosts = Object.keys(map.hosts).filter((id) => id !== survivor.identity.node);
  return { map, replicas, shards: { hasMap: map.epoch > 0, lacking, lostHosts } };
}

/** By group: the entries that end its recovered log. See `forkCommands`. */
export function forkEntries(map: ShardMap, host: ForkedHost): Map<string, Proposal[]> {
  const commands = forkCommands(map, host, randomBytes(16).toString('hex'));
  const entry = (kind: EntryKind, payload: Uint8Array): Proposal => ({ kind, session: 0, sequence: 0, payload });
  const ofService = host.groups.get(DIRECTORY)?.clusterVersion;
  const entries = new Map<string, Proposal[]>();
  for (const [group, configuration] of host.groups) {
    const command = commands.get(group);
    if (command === undefined) continue;
    // The command is in the log before any leader could raise the group.
    const next = raised(configuration, BUILD_VERSIONS, ofService);
    const raise = next === configuration ? [] : [entry(EntryKind.Configuration, encodeConfiguration(next))];
    entries.set(group, [...raise, entry(EntryKind.Command, command)]);
  }
  return entries;
}

/** Replays the shard map. It is empty if the group is not a directory of shards: any app may use that group name. */
async function replayMap(
  survivor: Survivor,
  group: SurvivingGroup,
  snapshots: SnapshotStore | undefined,
): Promise<ShardMap> {
  const app = directoryApp();
  try {
    const record = tagged(group.snapshot);
    if (record !== undefined) {
      // Without the snapshots, the recovery fails later with a clear error.
      if (snapshots === undefined) return EMPTY_MAP;
      const resource = await openResource(snapshots.open(record.tag));
      try {
        await app.install({ ...record, read: () => resource.state });
      } finally {
        await resource.close();
      }
    }
    const seen = new Set<string>();
    for await (const batch of survivor.entries(group))
      for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
        if (batch.kind(index) !== EntryKind.Command) continue;
        // A request that was sent again is in the log twice, and is applied once.
        const request = batch.session(index) === 0 ? `${index}` : `${batch.session(index)} ${batch.sequence(index)}`;
        if (seen.has(request)) continue;
        seen.add(request);
        await app.apply([{ index, term: batch.term(index), time: batch.time(index), payload: batch.payload(index) }]);
      }
    const map = directoryCodec.answer.decode(await app.query(directoryCodec.query.encode({})));
    return map?.shards === undefined ? EMPTY_MAP : map;
  } catch (error) {
    if (error instanceof AppFailedError || error instanceof CorruptionError) return EMPTY_MAP;
    throw error;
  }
}

export function shardLines({ hasMap, lacking, lostHosts }: RecoveredShards): string[] {
  const hosts = lostHosts.map((id) => ` --host ${id}`).join('');
  const lines = hasMap
    ? lacking.map((shard) => `MISSING: the keys from ${describeRange(shard)} (group ${shard.group})`)
    : ['MISSING: the map of shards, and every shard that is not listed above'];
  if (lines.length === 0)
    return [
      'This directory has all shards. Start the node with shards, as before.',
      'If "raftctl shards ls" then shows keys that are not served, read docs/runbooks/losing-a-majority.md.',
    ];
  return [
    ...lines,
    'If other data directories have survived, they may have more: start their nodes, and recover with --host instead.',
    `Otherwise start this node with shards, and run: raftctl recover${hosts} --allow-empty`,
    'Give that command the address of this node as --endpoints, and no address of the old cluster.',
  ];
}
