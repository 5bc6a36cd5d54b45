import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { EXIT } from '@lolraft/cli';
import { DeadlineExceededError, InvalidArgumentError, nodeId } from '@lolraft/raft-core';
import { plan as planReplicas, type ServiceHealth, ShardAdmin, type ShardMap } from '@lolraft/sharding';
import { hostsOf, recoveryAdvice } from '@lolraft/sharding/internal';
import { forwarded, hostOfReplica } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import type { ChangeFlags } from '../members/change.js';
import { applyPlans, confirmPlan, timeoutOf } from './shard-plans.js';

/** Milliseconds for which a command waits for a new host, unless `--timeout` is given. */
const NEW_HOST_TIMEOUT = 60_000;
const INTERVAL = 250;
const START = 'start it with shards, and with some of the hosts in its members or in --join';

/** A change of all replicas of a host. */
export type HostChange =
  | { readonly type: 'renew' | 'remove'; readonly id: string }
  | { readonly type: 'add'; readonly id: string; readonly address: string }
  | { readonly type: 'replace'; readonly id: string; readonly by: string; readonly address: string };

type HostCall = OnlineCall<ChangeFlags>;

interface NewHost {
  readonly id: string;
  readonly address: string;
}

/** The hosts that join and leave in one command. */
export interface HostPlan {
  readonly added: readonly NewHost[];
  readonly removed: readonly string[];
}

/** Makes the change in all groups of the host. `inGroup` makes it without shards, or if the map lacks the host. */
export async function changeHost(call: HostCall, change: HostChange, inGroup: () => Promise<number>): Promise<number> {
  await using admin = new ShardAdmin(forwarded(call.connection));
  const health = await admin.healthIfSharded();
  if (health === undefined) return await inGroup();
  const { id, type } = change;
  const { map } = health;
  if (type === 'add') return await changeHosts(admin, call, health, { added: [change], removed: [] });
  if (!Object.hasOwn(map.hosts, id) && !(type === 'remove' && wasHost(map, id))) {
    // A learner of the first group may be no host of the map, but only the map revokes its certificates.
    const code = await inGroup();
    if (code === EXIT.ok && type !== 'renew' && hostOfReplica(id) === id) await admin.remove(id);
    return code;
  }
  if (call.options.expected !== undefined || call.options.force === true)
    throw new InvalidArgumentError('with shards, --expected and --force are for one group: name it with --group');
  if (type === 'renew') {
    const count = groupsOn(map, id).length;
    const line = `${id} loses its votes in ${count} groups, and gets them back with an empty data directory`;
    return (await confirmPlan(call, [line]))
      ? await withRecoveryAdvice(call, health, renew(admin, call, id))
      : EXIT.failed;
  }
  const plan = { added: type === 'replace' ? [{ id: change.by, address: change.address }] : [], removed: [id] };
  for (const host of plan.added) checkAddress(map, host);
  if (!(await confirmPlan(call, removalLines(health, id)))) return EXIT.failed;
  return await changeHosts(admin, call, health, plan);
}

function wasHost({ removals = [], groups }: ShardMap, host: string): boolean {
  return removals.some(({ id }) => id === host) || Object.values(groups).some(({ left }) => left.includes(host));
}

export function removalLines({ map, hosts }: ServiceHealth, id: string): string[] {
  const learnerOf = hosts.find((host) => host.id === id)?.learnerOf ?? [];
  return [
    ...learnerOf.map((group) => `${id} stops being a learner of ${group}`),
    `the ${groupsOn(map, id).length} replicas of ${id} go to other hosts, and ${id} is forgotten`,
  ];
}

/** Adds hosts before it removes any, so that each replica moves once. It can be repeated after any failure. */
export function changeHosts(admin: ShardAdmin, call: HostCall, health: ServiceHealth, plan: HostPlan): Promise<number> {
  const { added, removed } = plan;
  const change = async (): Promise<number> => {
    await join(admin, call, health.map, added);
    const moved = { hasAny: false };
    const mayApply = (): Promise<boolean> => Promise.resolve((moved.hasAny = true));
    if (removed.length === 0) await fill(admin, call, added, mayApply);
    else if (!(await drain(admin, call, health, removed))) return EXIT.failed;
    const lines: string[] = [];
    for (const id of removed) lines.push(await remove(admin, call, health, id));
    const map = await admin.map();
    lines.push(...added.map(({ id }) => `done: ${id} is a host, with ${groupsOn(map, id).length} replicas`));
    const ids = [...removed, ...added.map(({ id }) => id)];
    const recordsIn = ({ hosts, removals }: ShardMap): unknown => [removals, ids.map((id) => hosts[id])];
    call.show(
      () => lines,
      () => ({ host: ids[0], changed: moved.hasAny || !isDeepStrictEqual(recordsIn(map), recordsIn(health.map)) }),
    );
    return EXIT.ok;
  };
  return withRecoveryAdvice(call, health, change());
}

/** Advises a recovery if the change fails while groups have no majority, since that is the likely cause. */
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
export function checkAddress({ hosts }: ShardMap, { id, address }: NewHost): void {
  const own = Object.hasOwn(hosts, id) ? hosts[id]?.address : undefined;
  if (own !== undefined && own !== address)
    throw new InvalidArgumentError(`${id} is at ${own}, not at ${address}: correct the id or the address`);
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
  { id, address }: NewHost,
): Promise<ShardMap> {
  const deadline = performance.now() + namedTimeout;
  for (let isFirst = true; ; isFirst = false) {
    const { map, hosts } = await admin.health();
    if (hosts.some((host) => host.id === id && host.problem === undefined)) return map;
    if (performance.now() >= deadline)
      throw new DeadlineExceededError(
        'not_applied',
        `${id} has not joined the service: ${START}, then run this again. ` +
          'After a removal, it needs an empty data directory and, with TLS, a new certificate',
      );
    if (isFirst && !json) terminal.note(`raftctl: waits for ${id}: ${START}`);
    if (!Object.hasOwn(map.hosts, id)) await admin.register(id, address);
    await sleep(INTERVAL);
  }
}

async function join(admin: ShardAdmin, call: HostCall, before: ShardMap, added: readonly NewHost[]): Promise<void> {
  for (const host of added) {
    nodeId(host.id);
    call.connection.transport.checkAddress?.(host.address);
    checkAddress(before, host);
  }
  for (const { id } of added) await admin.admit(id);
  for (const host of added) {
    const map = await untilUp(admin, call, host);
    checkAddress(map, host);
    if (map.hosts[host.id]?.isLeaving === true) await admin.drain(host.id, false);
  }
}

/**
 * Gives new hosts their replicas. An empty plan does not show that they have them: it skips a host that has missed one
 * survey, and a group that holds an election.
 * @throws {DeadlineExceededError} if a group still lacks a replica that one of these hosts should have.
 */
async function fill(
  admin: ShardAdmin,
  call: HostCall,
  added: readonly NewHost[],
  mayApply: () => Promise<boolean>,
): Promise<void> {
  const isDone = async (): Promise<boolean> => {
    const map = await admin.map();
    const isPlacing = Object.values(map.groups).some(({ wanted }) => wanted !== undefined);
    return !isPlacing && !planReplicas(map).some(({ to }) => added.some(({ id }) => id === to));
  };
  const deadline = performance.now() + (call.namedTimeout ?? NEW_HOST_TIMEOUT);
  for (;;) {
    const obstacles = await applyPlans(admin, call, { mayApply, isDone });
    const { groups, replicas } = await admin.map();
    const isLacking = Object.values(groups).some(
      ({ hosts }) => hosts.length < replicas && added.some(({ id }) => !hosts.includes(id)),
    );
    if (!isLacking) {
      if (!call.json) for (const line of obstacles) call.terminal.note(`raftctl: ${line}`);
      return;
    }
    if (performance.now() >= deadline)
      throw new DeadlineExceededError(
        'unknown',
        `${['groups still lack replicas', ...obstacles].join('; ')}. Check "raftctl status", then run this again`,
      );
    await sleep(INTERVAL);
  }
}

/** @returns Whether the hosts can be forgotten now. If not, it has said why. */
async function drain(
  admin: ShardAdmin,
  call: HostCall,
  health: ServiceHealth,
  ids: readonly string[],
): Promise<boolean> {
  const { map, hosts } = health;
  for (const id of ids) if (Object.hasOwn(map.hosts, id)) await admin.drain(id);
  const withReplicas = async (): Promise<string[]> => {
    const current = await admin.map();
    return ids.filter((id) => groupsOn(current, id).length > 0);
  };
  const obstacles = await applyPlans(admin, call, {
    isWanted: ({ reason }) => reason === 'host leaves',
    isDone: async () => (await withReplicas()).length === 0,
  });
  const problems = (await withReplicas()).map(
    (id) => `${id} is drained, but still has replicas. "raftctl shards undrain ${id}" keeps it`,
  );
  if (problems.length > 0) problems.unshift(...obstacles);
  // Only a map with an id records forgotten hosts.
  else if (map.id === undefined)
    for (const { id, problem } of hosts)
      if (ids.includes(id) && problem === undefined)
        problems.push(`${id} has no replicas, but would join again while it runs: stop it, and run this again`);
  for (const line of problems) call.terminal.note(`raftctl: ${line}`);
  return problems.length === 0;
}

/** Removes a drained host. @returns The line that reports the removal. */
async function remove(admin: ShardAdmin, call: HostCall, { hosts }: ServiceHealth, id: string): Promise<string> {
  if (!(await admin.remove(id)))
    call.terminal.note(
      `raftctl: the name and the certificates of ${id} stay valid. ` +
        `To revoke them, upgrade all hosts, and then run "raftctl remove ${id}"`,
    );
  const warnings = hosts.filter((host) => host.id === id && host.isExcluded).flatMap(({ problem = [] }) => problem);
  for (const line of warnings) call.terminal.note(`raftctl: ${line}`);
  const verb = warnings.length > 0 ? 'keep' : 'delete';
  return `done: ${id} has no replicas, and is forgotten. Stop it, and ${verb} its data directory`;
}
