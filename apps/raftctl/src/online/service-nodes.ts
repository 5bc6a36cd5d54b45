import { serviceStatus, table } from '@lolraft/cli';
import { InvalidArgumentError, type MemberStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { hostsOf, type ServiceHealth, type ShardMap, shardsStatus } from '@lolraft/sharding';
import type { OnlineCall } from '../command.js';
import { memberOf, requireResponse } from './nodes.js';

/** A process that a command acts on. */
export interface ServiceNode {
  readonly id: string;
  readonly address: string;
  /** The groups that it has, as far as the command is about them. The group of the call comes first. */
  readonly groups: readonly string[];
}

export interface ServiceNodes {
  readonly nodes: readonly ServiceNode[];
  /** Undefined if the command is about one group. */
  readonly map: ShardMap | undefined;
}

type Shards = NonNullable<Awaited<ReturnType<typeof shardsStatus>>>;
/** It has no `shards` if the command is about one group. */
export type Status = Awaited<ReturnType<typeof serviceStatus<Shards>>>;

/** The state of the call's group and, if the service has shards and no group is named, of all hosts. */
export function statusOf({ client, endpoints, connection, namedGroup, namedTimeout }: OnlineCall): Promise<Status> {
  return serviceStatus(
    client,
    endpoints,
    async (responding) =>
      namedGroup === undefined ? await shardsStatus({ ...connection, endpoints: responding }, table) : undefined,
    namedTimeout,
  );
}

/**
 * The nodes that `--node` or `--all` mean. With shards and without `--group`, these are hosts, whichever groups they
 * have. Otherwise they are members of the group.
 * @param id Undefined for all nodes.
 * @throws {InvalidArgumentError} if there is no such node.
 */
export async function findNodes(call: OnlineCall, id: string | undefined): Promise<ServiceNodes> {
  const { group } = call.connection;
  const { nodes: survey, shards } = await statusOf(call);
  const nodeOf = (member: MemberStatus): ServiceNode => ({ id: member.id, address: member.address, groups: [group] });
  if (shards === undefined) {
    const { best } = requireResponse(survey);
    return { nodes: (id === undefined ? best.membership.members : [memberOf(best, id)]).map(nodeOf), map: undefined };
  }
  const { map } = shards.health;
  // A learner of the first group may be no host of the map.
  const others = survey.best?.membership.members.filter((each) => !Object.hasOwn(map.hosts, hostOfReplica(each.id)));
  const all = [...hostNodes(shards.health, group), ...(others ?? []).map(nodeOf)];
  const nodes = all.filter((node) => id === undefined || node.id === hostOfReplica(id));
  if (nodes.length === 0)
    throw new InvalidArgumentError(`${id} is not a host: the hosts are ${all.map((node) => node.id).join(', ')}`);
  return { nodes, map };
}

function hostNodes({ map, hosts }: ServiceHealth, first: string): ServiceNode[] {
  return hosts
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map(({ id, learnerOf }) => {
      const placed = Object.entries(map.groups).flatMap(([group, record]) =>
        hostsOf(record).includes(id) ? group : [],
      );
      const groups = [...placed, ...learnerOf].sort((a, b) => Number(b === first) - Number(a === first));
      return { id, address: map.hosts[id]?.address ?? '', groups };
    });
}
