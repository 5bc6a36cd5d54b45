// On nodes of `start` with the option `groups`, the members of `main` are the nodes of the cluster. So without
// `--group`, a node is removed, replaced or moved in each group that has it. The rules:
//
// 1. A node leaves `main` last. After a failure it is still a node of the cluster, and the command can be repeated.
// 2. Nothing is changed if the node that is to be removed has the only copy of a group. The same holds if it does
//    not respond and may have that copy, unless the operator gives the group up. A renewal counts as a removal there,
//    because the node can then return only with an empty directory.
// 3. A successor joins `main` first, because only then does it run groups.
// 4. The groups are listed again until none is left, because nodes may create groups meanwhile.
import type { RaftClient } from '@lolraft/raft-client';
import { GROUPS_SERVICE, groupsText } from '@lolraft/raft-client/internal';
import {
  ConfigurationChangedError,
  DEFAULT_GROUP,
  InvalidArgumentError,
  type MemberChange,
  type MembershipStatus,
  MethodNotFoundError,
  RaftError,
} from '@lolraft/raft-core';
import { forEachLimited, hostOfReplica } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { findAllGroups } from '../find-groups.js';

/** Groups that are changed at a time. Each new replica may fetch a snapshot. */
const CONCURRENT_CHANGES = 8;

/** The changes for each group other than `main`. */
export type GroupChanges = ReadonlyMap<string, readonly MemberChange[]>;

/** Whether the change permanently retires a member id or a data directory. */
export function isIrreversible({ type }: MemberChange): boolean {
  return type === 'remove' || type === 'replace' || type === 'renew';
}

function concernsAllGroups({ type }: MemberChange): boolean {
  return type === 'remove' || type === 'replace' || type === 'move';
}

/**
 * Undefined if the changes concern only the group of the call.
 * @throws {RaftError} if a group has no leader, or by rule 2.
 */
export async function planOtherGroups(
  call: OnlineCall,
  changes: readonly MemberChange[],
  { dropsGroups = false } = {},
): Promise<GroupChanges | undefined> {
  const leaving = changes.filter(isIrreversible).map(({ id }) => id);
  if ((call.namedGroup ?? DEFAULT_GROUP) !== DEFAULT_GROUP) return undefined;
  if (leaving.length === 0 && !changes.some(concernsAllGroups)) return undefined;
  const groups = await findOtherGroups(call);
  if (groups === undefined) return undefined;
  await (await import('./silent-groups.js')).checkSilentGroups(call, leaving, groups.running, dropsGroups);
  return call.namedGroup === undefined ? planFor(call, changes, groups) : undefined;
}

type FoundGroups = Awaited<ReturnType<typeof findAllGroups>>;

/** The groups other than `main`. Undefined if the nodes lack the option `groups`. */
async function findOtherGroups({ client, endpoints }: OnlineCall): Promise<FoundGroups | undefined> {
  const groups = await findAllGroups(client, endpoints);
  const [node] = groups.running.get(DEFAULT_GROUP) ?? [];
  if (node === undefined || !(await hasGroupsOption(client, node))) return undefined;
  groups.running.delete(DEFAULT_GROUP);
  return groups;
}

/** @throws {RaftError} if a group has no leader, or would lose its last running voter. */
async function planFor(
  call: OnlineCall,
  changes: readonly MemberChange[],
  { running, stopped }: FoundGroups,
): Promise<GroupChanges> {
  const ofNodes = changes.filter(concernsAllGroups);
  if (ofNodes.length === 0) return new Map();
  const named = new Set<string>(ofNodes.map(({ id }) => id));
  const removed = new Set<string>(ofNodes.flatMap(({ type, id }) => (type === 'remove' ? id : [])));
  const stranded = [...stopped].flatMap(([group, nodes]) =>
    !running.has(group) && nodes.some((node) => named.has(node)) ? group : [],
  );
  const plan = new Map<string, MemberChange[]>();
  await forEachGroup(running.keys(), async (group) => {
    const { members } = await membershipOf(call, group, running.get(group) ?? [], named);
    const own = ofNodes.filter(({ id }) => members.some((member) => hostOfReplica(member.id) === id));
    if (own.length === 0) return;
    plan.set(group, own);
    if (members.every(({ id, role }) => role === 'learner' || removed.has(hostOfReplica(id)))) stranded.push(group);
  });
  if (stranded.length > 0)
    throw new RaftError(
      'QUORUM_AT_RISK',
      `no other node has a running voter of ${groupsText(stranded)}, so nothing was changed: ` +
        'first call joinGroup on another node, or end the group by deleteGroup',
    );
  return plan;
}

/** For a file of members, which says nothing of other groups. @throws {InvalidArgumentError} if it would change one. */
export async function refuseOtherGroups(call: OnlineCall, changes: readonly MemberChange[]): Promise<void> {
  const groups = [...((await planOtherGroups(call, changes))?.keys() ?? [])];
  if (groups.length > 0)
    throw new InvalidArgumentError(
      `a node that this would remove or move is in ${groupsText(groups)}: ` +
        'use "raftctl remove", "replace" or "move", which change all groups',
    );
}

export async function hasGroupsOption(client: RaftClient, node: string): Promise<boolean> {
  const { name, method } = GROUPS_SERVICE;
  try {
    await client.call(name, method, new TextEncoder().encode(DEFAULT_GROUP), { node, idempotent: true });
    return true;
  } catch (error) {
    if (error instanceof MethodNotFoundError) return false;
    throw error;
  }
}

/** A group without the named nodes needs no leader, so its replicas are asked first. */
async function membershipOf(
  { client }: OnlineCall,
  group: string,
  endpoints: readonly string[],
  named: ReadonlySet<string>,
): Promise<Pick<MembershipStatus, 'members'>> {
  const ofGroup = client.group(group);
  const statuses = await Promise.all(endpoints.map((endpoint) => ofGroup.status(endpoint)));
  // A removed replica may have missed its removal, and still list itself.
  const [newest] = statuses.map(({ membership }) => membership).sort((a, b) => b.index - a.index);
  const members = newest?.members ?? [];
  return members.some(({ id }) => named.has(hostOfReplica(id))) ? (await ofGroup.status()).membership : { members };
}

/**
 * Call it before the changes of `main`.
 * @returns the index to expect for those, if `expected` is set.
 * @throws {RaftError}
 */
export async function changeOtherGroups(
  call: OnlineCall,
  changes: readonly MemberChange[],
  firstPlan: GroupChanges,
  { force, expected }: { readonly force: boolean; readonly expected: number | undefined },
): Promise<number | undefined> {
  const { client, terminal, json, namedTimeout } = call;
  const options = { force, ...(namedTimeout !== undefined && { timeout: namedTimeout }) };
  const { members, index } = (await client.status()).membership;
  if (expected !== undefined && expected !== index) throw new ConfigurationChangedError(expected, index);
  if (firstPlan.size === 0) return expected;
  let inMain = expected;
  for (const change of changes)
    if (change.type === 'replace' && !members.some(({ id }) => id === change.by.id)) {
      const added = await client.changeMembership([{ type: 'add', ...change.by, role: 'learner' }], options);
      if (expected !== undefined) inMain = added.index;
    }
  const done = new Set<string>();
  for (let groups = [...firstPlan]; groups.length > 0; ) {
    const plan = new Map(groups);
    await forEachGroup(plan.keys(), async (group) => {
      await client.group(group).changeMembership(plan.get(group) ?? [], options);
      done.add(group);
    });
    const found = await findOtherGroups(call);
    groups = found === undefined ? [] : [...(await planFor(call, changes, found))].filter(([id]) => !done.has(id));
  }
  if (!json) terminal.note(`raftctl: done in ${groupsText([...done])}`);
  return inMain;
}

/** Stops at the first failure, and names its group. */
function forEachGroup(groups: Iterable<string>, step: (group: string) => Promise<void>): Promise<void> {
  return forEachLimited(groups, CONCURRENT_CHANGES, async (group) => {
    try {
      await step(group);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      const { code, outcome, retryable } = error;
      const advice =
        `See "raftctl status --group ${group}". Start its stopped nodes, if any. Only if its majority is lost for ` +
        `good, run "raftctl recover --group ${group} --keep-members --host ID". Then repeat this command`;
      throw new RaftError(code, `in group ${group}: ${error.message}. ${advice}`, { outcome, retryable, cause: error });
    }
  });
}
