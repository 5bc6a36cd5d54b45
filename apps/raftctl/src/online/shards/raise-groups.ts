import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { type MemberStatus, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { hostOfReplica, forwarded } from '@lolraft/raft-core/internal';
import { DIRECTORY, ShardClient } from '@lolraft/sharding';
import type { OnlineCall } from '../../command.js';
import { absentAdvice } from '../absent-member.js';
import { noteHeldBack } from '../held-back.js';

/** How long to retry a group that is busy with another change (unless `--timeout` is set), and how often. In ms. */
const BUSY = { timeout: 60_000, pause: 250 };

/**
 * Raises the cluster version of every group of a sharded service. It checks all groups first, so that none is raised
 * if a host is down or has an older build, and a downgrade stays possible.
 * @param wanted Undefined for the highest version that every member supports.
 * @param isConfirmed Called once, if any group needs raising.
 */
export async function raiseGroups(
  call: OnlineCall,
  wanted: number | undefined,
  isConfirmed: (from: number, to: number) => Promise<boolean>,
): Promise<number> {
  await using shards = new ShardClient(forwarded(call.connection));
  const statuses = new Map<string, NodeStatus>();
  await inEachGroup(shards, call, async (group) => {
    statuses.set(group, await shards.inGroup(group, (client) => client.status()));
  });
  const members = [...statuses].flatMap(([group, status]) => supportOf(group, status));
  const heldBackBy = noteHeldBack(call, members, wanted);
  const version = wanted ?? Math.min(...members.map(({ max }) => max ?? Infinity));
  const due = new Set([...statuses].flatMap(([group, { clusterVersion }]) => (clusterVersion < version ? group : [])));
  const behind = members.find(({ group, max = 0 }) => due.has(group) && max < version);
  if (behind !== undefined) {
    const host = hostOfReplica(behind.id);
    // A learner from before the service had shards may be no host of the map.
    const removal = Object.hasOwn((await shards.map()).hosts, host) ? host : `${behind.id} --group ${behind.group}`;
    const why = behind.max === undefined ? absentAdvice(behind, removal) : `supports only ${behind.max}: upgrade it`;
    throw new RaftError('CLUSTER_VERSION', `no group was raised, because ${behind.id} of group ${behind.group} ${why}`);
  }
  const lowest = Math.min(...[...statuses.values()].map(({ clusterVersion }) => clusterVersion));
  if (lowest < version && !(await isConfirmed(lowest, version))) return EXIT.failed;
  const raised: string[] = [];
  await inEachGroup(shards, call, (group) =>
    shards.inGroup(group, async (client) => {
      if ((await client.status()).clusterVersion >= version) return;
      await client.raiseClusterVersion(version);
      raised.push(group);
    }),
  );
  call.show(
    () => `every group has at least version ${version}; raised now: ${raised.length}`,
    () => ({ clusterVersion: version, raised, heldBackBy }),
  );
  return EXIT.ok;
}

interface Support extends Pick<MemberStatus, 'id' | 'role'> {
  readonly group: string;
  readonly max: number | undefined;
}

/** The highest version that each member supports, as far as the leader knows. */
export function supportOf(group: string, status: NodeStatus): Support[] {
  return status.membership.members.map(({ id, role }) => {
    const peer = status.peers.find((each) => each.id === id);
    const versions = id === status.id ? status.build?.versions : peer?.connected === true ? peer.versions : undefined;
    return { group, id, role, max: versions?.max };
  });
}

/** Follows the map while groups come and go. The directory is last, because its version stands for all hosts. */
async function inEachGroup(
  shards: ShardClient,
  { namedTimeout = BUSY.timeout }: OnlineCall,
  run: (group: string) => Promise<void>,
): Promise<void> {
  const runIfExists = async (group: string): Promise<void> => {
    for (const deadline = performance.now() + namedTimeout; ; ) {
      try {
        await run(group);
        return;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        if (!Object.hasOwn((await shards.map()).groups, group)) return;
        if (error.code !== 'CHANGE_IN_PROGRESS' || performance.now() >= deadline)
          throw new RaftError(error.code, `group ${group}: ${error.message}. Run this again`, { cause: error });
      }
      await sleep(BUSY.pause);
    }
  };
  for (const done = new Set([DIRECTORY]); ; ) {
    const left = Object.keys((await shards.map()).groups).filter((group) => !done.has(group));
    if (left.length === 0) return runIfExists(DIRECTORY);
    for (const group of left) {
      await runIfExists(group);
      done.add(group);
    }
  }
}
