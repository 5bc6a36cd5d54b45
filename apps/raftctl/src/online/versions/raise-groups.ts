import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { wholeNumber } from '@lolraft/cli/internal';
import { groupsText } from '@lolraft/raft-client/internal';
import {
  type ErrorCode,
  InvalidArgumentError,
  type MemberStatus,
  type NodeStatus,
  RaftError,
} from '@lolraft/raft-core';
import { CLUSTER_VERSION_MAX, hostOfReplica } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { noteOneGroup } from '../one-group.js';
import { type ClusterGroups, clusterGroups, oneGroup } from './cluster-groups.js';

/** How long to retry a group that is busy with another change (unless `--timeout` is set), and how often. In ms. */
const BUSY = { timeout: 60_000, pause: 250 };

type RaiseCall = OnlineCall<{ readonly yes?: true; readonly expected?: string }>;

/** A member, or a host of shards without a replica. That has no group and no role. */
interface Support {
  readonly id: string;
  readonly group?: string;
  readonly role?: MemberStatus['role'];
  /** The highest version that it supports. Undefined if it is not connected to its leader, or does not respond. */
  readonly max: number | undefined;
}

/**
 * Raises the cluster version of every group, or of the named one. It checks all groups first, so that none is raised
 * if a node is down or has an older build, and a rollback stays possible.
 * @param text Undefined for the highest version that every member supports.
 */
export async function raiseGroups(call: RaiseCall, text: string | undefined): Promise<number> {
  const wanted = text === undefined ? undefined : wholeNumber(text, 'version');
  const expected = call.options.expected === undefined ? undefined : wholeNumber(call.options.expected, 'expected');
  // The index of a configuration belongs to one group.
  await using groups = expected === undefined ? await clusterGroups(call) : oneGroup(call);
  const statuses = new Map<string, NodeStatus>();
  await inEachGroup(groups, call, async (group) => {
    statuses.set(group, await groups.call(group, (client) => client.status()));
  });
  if (expected !== undefined) await noteOneGroup(call);
  const members = [...statuses.values()].flatMap(supportOf);
  members.push(...groups.hostsWithout(members).map(({ id, versions }) => ({ id, max: versions?.max })));
  const newest = members.reduce((highest, { max = 0 }) => Math.max(highest, max), CLUSTER_VERSION_MAX);
  if (wanted !== undefined && wanted > newest)
    throw new InvalidArgumentError(`neither a node nor this command knows a cluster version above ${newest}`);
  const heldBackBy = noteHeldBack(call, members, wanted ?? newest);
  const version = wanted ?? members.reduce((lowest, { max = Infinity }) => Math.min(lowest, max), Infinity);
  const due = new Map([...statuses].filter(([, { clusterVersion }]) => clusterVersion < version));
  const behind = members.find(
    ({ group, max = 0 }) => (group === undefined ? due.size > 0 : due.has(group)) && max < version,
  );
  if (behind !== undefined) throw refusal(groups, behind);
  const lowest = Math.min(...[...due.values()].map(({ clusterVersion }) => clusterVersion));
  if (due.size > 0 && !(await isConfirmed(call, lowest, version))) return EXIT.failed;
  const raised: string[] = [];
  let index: number | undefined;
  await inEachGroup(groups, call, (group) =>
    groups.call(group, async (client) => {
      const { clusterVersion, membership } = await client.status();
      // Only the leader can compare the expected index.
      const isNeeded = clusterVersion < version || expected !== undefined;
      const options = { ...(expected !== undefined && { expected }), timeout: call.namedTimeout };
      const result = isNeeded ? await client.raiseClusterVersion(version, options) : membership;
      if (clusterVersion < version) raised.push(group);
      if (group === groups.first) index = result.index;
    }),
  );
  if (groups.stopped.length > 0)
    call.terminal.note(`raftctl: warning: no node runs ${groupsText(groups.stopped)}: run this again once one does`);
  const subject = statuses.size === 1 ? `group ${[...statuses.keys()].join()}` : 'every group';
  call.show(
    () => `${subject} has at least version ${version}; groups raised now: ${raised.length}`,
    () => ({ clusterVersion: version, index, raised, heldBackBy }),
  );
  return EXIT.ok;
}

function supportOf(leader: NodeStatus): Support[] {
  return leader.membership.members.map(({ id, role }) => {
    const peer = leader.peers.find((each) => each.id === id);
    const versions = id === leader.id ? leader.build?.versions : peer?.connected === true ? peer.versions : undefined;
    return { group: leader.group, id, role, max: versions?.max };
  });
}

/** Notes and returns the nodes that lack the wanted version. */
function noteHeldBack({ json, terminal }: RaiseCall, members: readonly Support[], highest: number): string[] {
  const known = [...new Set(members.flatMap(({ max }) => max ?? []))];
  const lowest = Math.min(...known);
  const behind = members.filter(({ max = highest }) => max < highest);
  const ids = [...new Set(behind.map(({ id }) => hostOfReplica(id)))].sort();
  if (ids.length > 0 && !json)
    terminal.note(
      `raftctl: held back at version ${lowest} by ${ids.join(', ')}: for ${highest}, upgrade each and run this again`,
    );
  return ids;
}

function refusal(groups: ClusterGroups, { group, id, role, max }: Support): RaftError {
  const why =
    max === undefined
      ? `is not connected${role === 'learner' ? ', and learners count too' : ''}: start it or, if it is gone for ` +
        `good, run "raftctl remove ${groups.removalOf(group ?? groups.first, id)}"`
      : `supports only ${max}: upgrade it`;
  const subject = group === undefined ? `host ${id}, which may get replicas,` : `${id} of group ${group}`;
  return new RaftError('CLUSTER_VERSION', `no group was raised, because ${subject} ${why}`);
}

async function isConfirmed(call: RaiseCall, from: number, to: number): Promise<boolean> {
  const question =
    `raise the cluster from version ${from} to ${to}, ` +
    'after which older builds take no part in it any more? [y/N] ';
  if (call.options.yes === true || (await call.confirm(question, '--yes'))) return true;
  call.terminal.note('raftctl: not raised');
  return false;
}

/**
 * Follows the groups while they come and go. `groups.first` comes last, so it has a version only once the others have
 * it. A group that was created just before that has inherited the former version, so they are listed once more.
 * @param absence The code with which a leader refuses while a member is not connected.
 */
export async function inEachGroup(
  groups: ClusterGroups,
  { namedTimeout = BUSY.timeout }: OnlineCall,
  run: (group: string) => Promise<void>,
  absence: ErrorCode = 'CLUSTER_VERSION',
): Promise<void> {
  const runIfExists = async (group: string): Promise<void> => {
    for (const deadline = performance.now() + namedTimeout; ; ) {
      try {
        await run(group);
        return;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        // `atGroupHosts` and the exit code need the error of a single group as it is.
        if (groups.addresses.size === 1 && groups.addresses.has(group)) throw error;
        if (!(await groups.list()).includes(group)) return;
        // A listed group that no host runs is being created. All members have passed the check, so one that is not
        // connected has a new leader, or restarts.
        const isBusy = ['CHANGE_IN_PROGRESS', 'GROUP_NOT_FOUND', absence].includes(error.code);
        if (!isBusy || performance.now() >= deadline)
          throw new RaftError(error.code, `group ${group}: ${error.message}. Run this again`, { cause: error });
      }
      await sleep(BUSY.pause);
    }
  };
  for (const done = new Set<string>(); ; ) {
    const left = (await groups.list()).filter((group) => !done.has(group));
    if (left.length === 0) return;
    for (const group of left.length === 1 ? left : left.filter((each) => each !== groups.first)) {
      await runIfExists(group);
      done.add(group);
    }
  }
}
