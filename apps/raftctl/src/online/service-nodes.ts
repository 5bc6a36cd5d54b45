import { InvalidArgumentError, type MemberStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { ServiceHealth, ShardMap } from '@lolraft/sharding';
import { hostsOf } from '@lolraft/sharding/internal';
import type { OnlineCall } from '../command.js';
import { memberOf, requireResponse } from './nodes.js';
import { type StatusOfGroups, withOtherGroups } from './other-groups.js';
import { statusOf } from './service-status.js';

/** A process that a command acts on. */
export interface ServiceNode {
  readonly id: string;
  readonly address: string;
  /** The groups that it has, as far as the command is about them. The group of the call comes first. */
  readonly groups: readonly string[];
}

export interface ServiceNodes {
  readonly nodes: readonly ServiceNode[];
  /** The shard map. Undefined without shards, or if the command is about one group. */
  readonly map: ShardMap | undefined;
}

/**
 * The nodes that `--node` or `--all` mean. With several groups and without `--group`, these are hosts, whichever groups
 * they have. Otherwise they are members of the group.
 * @param id Undefined for all nodes.
 * @throws {InvalidArgumentError} if there is no such node.
 */
export async function findNodes(call: OnlineCall, id: string | undefined): Promise<ServiceNodes> {
  const { group } = call.connection;
  const found = await withOtherGroups(call, await statusOf(call));
  const { nodes: survey, shards } = found;
  if (found.groups !== undefined) return { nodes: select(nodesOfGroups(found), id), map: undefined };
  const nodeOf = (member: MemberStatus): ServiceNode => ({ id: member.id, address: member.address, groups: [group] });
  if (shards === undefined) {
    const { best } = requireResponse(survey);
    return { nodes: (id === undefined ? best.membership.members : [memberOf(best, id)]).map(nodeOf), map: undefined };
  }
  const { map } = shards.health;
  // A learner of the first group may be no host of the map.
  const others = survey.best?.membership.members.filter((each) => !Object.hasOwn(map.hosts, hostOfReplica(each.id)));
  return { nodes: select([...hostNodes(shards.health, group), ...(others ?? []).map(nodeOf)], id), map };
}

function select(all: readonly ServiceNode[], id: string | undefined): ServiceNode[] {
  const nodes = all.filter((node) => id === undefined || node.id === hostOfReplica(id));
  if (nodes.length === 0)
    throw new InvalidArgumentError(`${id} is not a host: the hosts are ${all.map((node) => node.id).join(', ')}`);
  return nodes;
}

/** A node's groups include those that it does not run, so that a command reports them and does not skip them. */
function nodesOfGroups({ nodes: { best }, groups = [], stopped }: StatusOfGroups): ServiceNode[] {
  const nodes = new Map<string, ServiceNode & { readonly groups: string[] }>();
  const isFirst = ({ group }: { readonly group: string }): number => Number(group === best?.group);
  for (const { group, members } of groups.toSorted((a, b) => isFirst(b) - isFirst(a))) {
    const hosts = members.map(({ id, address }) => ({ id: hostOfReplica(id), address, groups: [] }));
    for (const host of hosts) if (!nodes.has(host.id)) nodes.set(host.id, host);
    for (const id of new Set([...hosts.map((host) => host.id), ...(stopped?.get(group) ?? [])]))
      nodes.get(id)?.groups.push(group);
  }
  return [...nodes.values()];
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
