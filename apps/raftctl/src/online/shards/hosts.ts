import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { DeadlineExceededError, InvalidArgumentError } from '@lolraft/raft-core';
import { hostsOf, recoveryAdvice, type ServiceHealth, ShardAdmin, type ShardMap } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import type { ChangeFlags } from '../members/change.js';
import { applyPlans, confirmPlan, timeoutOf } from './shard-plans.js';

/** Milliseconds for which `replace` waits for the new host, unless `--timeout` is given. */
const NEW_HOST_TIMEOUT = 60_000;
const INTERVAL = 250;

/** A change of all replicas of a host. */
export type HostChange =
  | { readonly type: 'renew' | 'remove'; readonly id: string }
  | { readonly type: 'replace'; readonly id: string; readonly by: string; readonly address: string };

type HostCall = OnlineCall<ChangeFlags>;

/** Makes the change in all groups of the host. Undefined if the service has no shards, or the map lacks the host. */
export async function changeHost(call: HostCall, change: HostChange): Promise<number | undefined> {
  await using admin = new ShardAdmin(forwarded(call.connection));
  const health = await admin.healthIfSharded();
  const { id } = change;
  // A learner of the first group may be no host of the map.
  if (health === undefined || !Object.hasOwn(health.map.hosts, id)) return undefined;
  if (call.options.expected !== undefined || call.options.force === true)
    throw new InvalidArgumentError('with shards, --expected and --force are for one group: name it with --group');
  const count = groupsOn(health.map, id).length;
  if (change.type === 'replace') checkAddress(health.map, change);
  if (change.type === 'renew') {
    const line = `${id} loses its votes in ${count} groups, and gets them back with an empty data directory`;
    return (await confirmPlan(call, [line]))
      ? await withRecoveryAdvice(call, health, renew(admin, call, id))
      : EXIT.failed;
  }
  const learnerOf = health.hosts.find((host) => host.id === id)?.learnerOf ?? [];
  const lines = [
    ...learnerOf.map((group) => `${id} stops being a learner of ${group}`),
    `the ${count} replicas of ${id} go to other hosts, and ${id} is forgotten`,
  ];
  if (!(await confirmPlan(call, lines))) return EXIT.failed;
  if (change.type === 'replace') checkAddress(await untilUp(admin, call, change.by), change);
  return await withRecoveryAdvice(call, health, remove(admin, call, id, health));
}

/** If the change fails while groups have no majority, that is the likely cause. */
async function withRecoveryAdvice(call: HostCall, health: ServiceHealth, change: Promise<number>): Promise<number> {
  let code: number = EXIT.failed;
  try {
    code = await change;
    return code;
  } finally {
    if (code !== EXIT.ok && !call.json)
      for (const line of recoveryAdvice(health)) call.terminal.note(`raftctl: ${line}`);
  }
}

/** Hosts register their own addresses. @throws {InvalidArgumentError} if the map contradicts the given one. */
function checkAddress({ hosts }: ShardMap, { by, address }: Extract<HostChange, { type: 'replace' }>): void {
  const own = Object.hasOwn(hosts, by) ? hosts[by]?.address : undefined;
  if (own !== undefined && own !== address)
    throw new InvalidArgumentError(`${by} is at ${own}, not at ${address}: correct --with or --address`);
}

function groupsOn({ groups }: ShardMap, host: string): string[] {
  return Object.entries(groups).flatMap(([id, group]) => (hostsOf(group).includes(host) ? [id] : []));
}

async function renew(admin: ShardAdmin, call: HostCall, id: string): Promise<number> {
  const changed = await admin.renew(id, timeoutOf(call));
  call.show(
    () => `${changed ? 'done' : 'nothing was changed'}: ${id} has a working replica of all its groups`,
    () => ({ host: id, changed }),
  );
  return EXIT.ok;
}

async function untilUp(
  admin: ShardAdmin,
  { namedTimeout = NEW_HOST_TIMEOUT, terminal, json }: HostCall,
  id: string,
): Promise<ShardMap> {
  const deadline = performance.now() + namedTimeout;
  for (let isFirst = true; ; isFirst = false) {
    const { map, hosts } = await admin.health();
    if (hosts.some((host) => host.id === id && host.problem === undefined)) return map;
    if (performance.now() >= deadline)
      throw new DeadlineExceededError(
        'not_applied',
        `${id} has not joined the service: start it with --join and --shards, then run this again`,
      );
    if (isFirst && !json) terminal.note(`raftctl: waits for ${id}: start it with --join and --shards`);
    await sleep(INTERVAL);
  }
}

async function remove(admin: ShardAdmin, call: HostCall, id: string, { map, hosts }: ServiceHealth): Promise<number> {
  await admin.drain(id);
  const isEmpty = async (): Promise<boolean> => groupsOn(await admin.map(), id).length === 0;
  const obstacles = await applyPlans(admin, call, {
    isWanted: ({ reason }) => reason === 'host leaves',
    isDone: isEmpty,
  });
  if (!(await isEmpty())) {
    for (const line of obstacles) call.terminal.note(`raftctl: ${line}`);
    call.terminal.note(`raftctl: ${id} is drained, but still has replicas. "raftctl shards undrain ${id}" keeps it`);
    return EXIT.failed;
  }
  // Only a map with an id records forgotten hosts.
  if (map.id === undefined && hosts.some((host) => host.id === id && host.problem === undefined)) {
    call.terminal.note(
      `raftctl: ${id} has no replicas, but would join again while it runs: stop it, and run this again`,
    );
    return EXIT.failed;
  }
  await admin.forget(id);
  const warnings = hosts.filter((host) => host.id === id && host.isExcluded).flatMap(({ problem = [] }) => problem);
  for (const line of warnings) call.terminal.note(`raftctl: ${line}`);
  call.show(
    () =>
      `done: ${id} has no replicas, and is forgotten. Stop it, ` +
      `and ${warnings.length > 0 ? 'keep' : 'delete'} its data directory`,
    () => ({ host: id, changed: true }),
  );
  return EXIT.ok;
}
