// What a backup of shards keeps of the map: its policy, and the removals that revoke certificates. They go from the map
// into the header of the backup, from there into the first snapshot of the first group, and so into the new map. Any
// host may create that map, but only one has the file.
import { nodeId } from '@lolraft/raft-core';
import { type ResourceHeader, revocationsOf } from '@lolraft/raft-core/internal';
import { checkPolicy, type ShardPolicy } from '../directory/policy.js';
import type { HostRemoval, ShardMap } from '../directory/shard-map.js';

/** The cluster version from which a new map may have the fields of `Inherited`. An older build would drop them. */
export const INHERITED_SINCE = 11;

export interface Inherited {
  readonly policy?: Partial<ShardPolicy> | undefined;
  readonly removals?: readonly HostRemoval[] | undefined;
}

/** The header of a backup of all shards, from that of one shard. */
export function withMap(header: ResourceHeader, { policy = {}, removals = [] }: ShardMap): ResourceHeader {
  const { removed: _, ...configuration } = header.configuration;
  const ofHosts = removals.map(({ id, time }) => ({ id: nodeId(id), time, returned: true as const }));
  return { ...header, configuration: { ...configuration, removals: ofHosts }, shardPolicy: policy };
}

/** The policy and the removals of a backup; undefined if it has neither. @throws {InvalidArgumentError} */
export function inheritedFrom(header: ResourceHeader): Inherited | undefined {
  const { shardPolicy: policy = {} } = header;
  checkPolicy(policy);
  // The new service may have any names.
  const removals = revocationsOf(header).map(({ id, time }) => ({ id, time, isAdmitted: true as const }));
  const inherited = { ...(Object.keys(policy).length > 0 && { policy }), ...(removals.length > 0 && { removals }) };
  return Object.keys(inherited).length === 0 ? undefined : inherited;
}
