import { existingFormat } from '@lolraft/data-directory';
import { AppFailedError, CorruptionError, EntryKind, openResource, tagged } from '@lolraft/raft-core';
import {
  describeRange,
  DIRECTORY,
  directoryApp,
  directoryCodec,
  EMPTY_MAP,
  isLaterGroup,
  type ShardMap,
  type ShardRange,
  shardsOf,
} from '@lolraft/sharding';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { shownGroup } from './replicas.js';
import { openSurvivor, type Survivor, type SurvivingGroup } from './survivor.js';

/** What a recovered data directory has of a service with shards. */
export interface RecoveredShards {
  /** Without the map, nothing is known of other shards and hosts. */
  readonly hasMap: boolean;
  readonly lacking: readonly ShardRange[];
  /** The other hosts of the map. */
  readonly lostHosts: readonly string[];
}

/** Undefined if the directory is not of a service with shards. */
export async function recoveredShards(directory: string, snapshots: string): Promise<RecoveredShards | undefined> {
  const survivor = await openSurvivor(await existingFormat(directory), directory);
  try {
    const groups = new Map(survivor.groups.map((each) => [shownGroup(each.group).group as string, each]));
    const own = groups.get(DIRECTORY);
    const map = own === undefined ? EMPTY_MAP : await replayMap(survivor, own, snapshots);
    if (map.epoch === 0 && ![...groups.keys()].some(isLaterGroup)) return undefined;
    return {
      hasMap: map.epoch > 0,
      lacking: shardsOf(map, { from: '' }).filter(({ group }) => !groups.has(group)),
      lostHosts: Object.keys(map.hosts).filter((id) => id !== survivor.identity.node),
    };
  } finally {
    await survivor.close();
  }
}

/** Empty if the group is not a directory of shards: any app may have a group of that name. */
async function replayMap(survivor: Survivor, group: SurvivingGroup, folder: string): Promise<ShardMap> {
  const app = directoryApp();
  const snapshots = new FsSnapshots(folder);
  try {
    const record = tagged(group.snapshot);
    if (record !== undefined) {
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
  } finally {
    await snapshots.close();
  }
}

export function shardLines({ hasMap, lacking, lostHosts }: RecoveredShards): string[] {
  const hosts = hasMap ? lostHosts.map((id) => `--host ${id}`).join(' ') : '--host ID';
  const lines = hasMap
    ? lacking.map((shard) => `MISSING: the keys from ${describeRange(shard)} (group ${shard.group})`)
    : ['MISSING: the map of shards, and every shard that is not listed above'];
  if (lines.length === 0) return ['This directory has all shards. Start the node with shards, as before.'];
  return [
    ...lines,
    'If other data directories have survived, they may have more: start their nodes, and recover with --host instead.',
    `Otherwise start this node with shards, and run: raftctl recover ${hosts} --allow-empty`,
  ];
}
