import { InvalidArgumentError, nodeId } from '@lolraft/raft-core';
import { forwarded } from '@lolraft/raft-core/internal';
import { ShardAdmin } from '@lolraft/sharding';
import type { OnlineCall } from '../../command.js';
import type { DeclaredMember } from '../../membership/declared.js';
import type { Plan } from '../../membership/plan.js';
import type { ChangeFlags } from '../members/change.js';
import { healthIfSharded } from './has-shards.js';
import { changeHosts, checkAddress, removalLines } from './hosts.js';

/** How the hosts of a service become the declared ones. Undefined if it has no shards. */
export async function planHosts(
  call: OnlineCall<ChangeFlags>,
  { cluster, index }: { readonly cluster: string; readonly index: number },
  declared: readonly DeclaredMember[],
): Promise<Plan | undefined> {
  const health = await healthIfSharded(call.connection);
  if (health === undefined) return undefined;
  const { hosts, replicas } = health.map;
  for (const host of declared) checkAddress(health.map, host);
  const added = declared.filter(({ id }) => !Object.hasOwn(hosts, id) || hosts[id]?.isLeaving === true);
  const removed = Object.keys(hosts).filter((host) => !declared.some(({ id }) => id === host));
  if (removed.length > 0 && declared.length < replicas)
    throw new InvalidArgumentError(
      `${replicas} replicas need more hosts than ${declared.length}: ` +
        `declare more, or first run "raftctl shards policy replicas=${declared.length}"`,
    );
  const changes = [
    ...added.map(({ id, address, role }) => ({ type: 'add', id, address, role }) as const),
    ...removed.map((id) => ({ type: 'remove', id: nodeId(id) }) as const),
  ];
  const tolerance = (count: number): number => Math.floor((Math.min(count, replicas) - 1) / 2);
  return {
    cluster,
    index,
    changes,
    steps: [...added.map(({ id }) => `${id} joins as a host`), ...removed.flatMap((id) => removalLines(health, id))],
    mayFail: { before: tolerance(Object.keys(hosts).length), after: tolerance(declared.length) },
    async apply() {
      await using admin = new ShardAdmin(forwarded(call.connection));
      return await changeHosts(admin, call, health, { added, removed });
    },
  };
}
