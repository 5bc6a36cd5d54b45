import { nodeId, type RaftHost } from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { Warn } from '../group/warnings.js';
import type { HostNote } from '../host/host-note.js';
import type { InitialGroups } from '../host/initial-groups.js';

/** A host says that it follows a map which has the address of the receiver. */
export interface MapClaim {
  readonly host: string;
  readonly cluster: string;
  /** The id of the map. A map below cluster version 5 has none. */
  readonly map: string | undefined;
  readonly generation?: number | undefined;
}

export interface SecondMapOptions {
  readonly host: Pick<RaftHost, 'id' | 'clusterId' | 'groups'>;
  readonly note: Pick<HostNote, 'mapId' | 'conflictWith'>;
  readonly directory: Pick<DirectoryClient, 'known' | 'read'>;
  readonly initialGroups: Pick<InitialGroups, 'cancelBootstrap'>;
  readonly warn: Warn;
}

/**
 * Keeps initial members that have lost their data directories from serving a second, empty map. A host that is still
 * empty bootstraps nothing. A host that has bootstrapped stops all its groups, until an administrator trusts it.
 * @throws {RaftError} if the host needs its directory to decide, and cannot read it. The sender repeats the claim.
 */
export async function refuseSecondMap(claim: MapClaim, options: SecondMapOptions): Promise<void> {
  const { host, initialGroups, warn } = options;
  if (claim.cluster !== host.clusterId) return;
  initialGroups.cancelBootstrap(nodeId(claim.host));
  if (!(await followsSecondMap(claim, options))) return;
  warn(
    'secondMap',
    `${host.id} follows a second map of shards, so it stops all its groups: ${claim.host} knows this address from ` +
      `an older map (${claim.map}). Remove no data directory, and read "A second map" in ` +
      'docs/runbooks/losing-a-majority.md.',
  );
  for (const group of host.groups.values()) if (group.failure === undefined) group.stopAsSecondCluster();
}

async function followsSecondMap(claim: MapClaim, { host, note, directory }: SecondMapOptions): Promise<boolean> {
  if (claim.map === undefined || claim.map === note.mapId) return false;
  if (![...host.groups.values()].some(({ isSeated }) => isSeated)) return false;
  // A map gets its id after it has begun. Only a linearizable read shows that it has not got the id of the claim.
  const map = note.mapId === undefined ? await directory.read() : directory.known;
  if (map.id === claim.map || note.conflictWith(map) !== undefined) return false;
  // Hosts of a second map make claims too. An older map knows those hosts, or has been recovered without them.
  return map.generation === undefined && !hasHadHost(map, claim.host);
}

/** An initial member that has never taken part is in the map too, but without a store. */
function hasHadHost({ hosts, groups }: ShardMap, id: string): boolean {
  if (Object.hasOwn(hosts, id)) return hosts[id]?.store !== undefined;
  return Object.values(groups).some(
    ({ left, founders }) => left.includes(id) || founders.some((each) => each.id === id),
  );
}
