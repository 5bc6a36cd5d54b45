import type { RaftClient } from '@lolraft/raft-client';
import { forwarded, hostOfReplica } from '@lolraft/raft-core/internal';
import { DIRECTORY, type ServiceHealth, ShardClient } from '@lolraft/sharding';
import { addressesOf } from '@lolraft/sharding/client/internal';
import type { OnlineCall } from '../../command.js';
import { findAllGroups } from '../find-groups.js';
import { healthIfSharded } from '../shards/has-shards.js';

/** The groups that a command about cluster versions covers, with or without shards. */
export interface ClusterGroups extends AsyncDisposable {
  /** The group whose version new groups inherit. */
  readonly first: string;
  /** The addresses of each group, at the start of the command. No leader was needed to find them. */
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  /** The groups that nodes store, but none runs. */
  readonly stopped: readonly string[];
  /** The hosts of shards that have none of these members. Each may get a replica of any group. */
  hostsWithout(members: readonly { readonly id: string }[]): ServiceHealth['hosts'];
  /** The groups that exist now. */
  list(): Promise<readonly string[]>;
  call<T>(group: string, run: (client: RaftClient) => Promise<T>): Promise<T>;
  /** The arguments of `raftctl remove` for a member. */
  removalOf(group: string, member: string): string;
}

/** All groups, unless the user has named one. */
export async function clusterGroups(call: OnlineCall): Promise<ClusterGroups> {
  if (call.namedGroup !== undefined) return oneGroup(call);
  const health = await healthIfSharded(call.connection);
  return health === undefined ? plainGroups(call) : shardGroups(call, health);
}

export function oneGroup({ client, connection: { group }, endpoints, namedGroup }: OnlineCall): ClusterGroups {
  return {
    first: group,
    addresses: new Map([[group, endpoints]]),
    stopped: [],
    hostsWithout: () => [],
    list: () => Promise.resolve([group]),
    call: (_, run) => run(client),
    removalOf: (_, member) => (namedGroup === undefined ? member : `${member} --group ${group}`),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

async function plainGroups(call: OnlineCall): Promise<ClusterGroups> {
  const { client, connection, endpoints } = call;
  const { running, stopped } = await findAllGroups(client, endpoints);
  // No node lists its groups, and the command's own request reports why.
  if (running.size === 0) return oneGroup(call);
  const addresses = new Map(running);
  return {
    ...oneGroup(call),
    addresses: running,
    stopped: [...stopped.keys()].filter((group) => !running.has(group)),
    async list() {
      const found = (await findAllGroups(client, endpoints)).running;
      for (const [group, nodes] of found) addresses.set(group, nodes);
      // If no node responds, no group counts as removed.
      return [...(found.size === 0 ? addresses : found).keys()];
    },
    call(group, run) {
      const ofGroup = client.group(group);
      // The user's endpoints may lack the group.
      if (group !== connection.group) ofGroup.setEndpoints(addresses.get(group) ?? endpoints);
      return run(ofGroup);
    },
    removalOf: (_, member) => hostOfReplica(member),
  };
}

function shardGroups({ connection }: OnlineCall, { map, hosts }: ServiceHealth): ClusterGroups {
  const shards = new ShardClient(forwarded(connection));
  return {
    first: DIRECTORY,
    addresses: new Map(Object.keys(map.groups).map((group) => [group, addressesOf(map, group)])),
    stopped: [],
    hostsWithout(members) {
      const used = new Set<string>(members.map(({ id }) => hostOfReplica(id)));
      return hosts.filter(({ id }) => !used.has(id));
    },
    list: async () => Object.keys((await shards.map()).groups),
    call: (group, run) => shards.inGroup(group, run),
    // A learner from before the service had shards may be no host of the map.
    removalOf: (group, member) =>
      Object.hasOwn(map.hosts, hostOfReplica(member)) ? hostOfReplica(member) : `${member} --group ${group}`,
    [Symbol.asyncDispose]: () => shards.close(),
  };
}
