import { DEFAULT_GROUP, type GroupId, type RaftHost } from '@lolraft/raft-core';
import { isBootstrapRecord, type Membership, type StartRule } from '@lolraft/raft-core/internal';
import { type Log, notice } from '../log/log.js';
import { isManagedGroup } from './managed-groups.js';

export type { Membership };

/** What the options of `start` or `serve` say about the cluster of a node. Only `planStart` draws conclusions. */
export interface ClusterRule extends StartRule {
  /** Names the store in messages, such as `the folder data/n1`. */
  readonly storeText: string;
  /** The folder that records the name of the cluster. Undefined if the store has none. */
  readonly folder: string | undefined;
  /** Milliseconds for which a node that only joins waits for a member to respond. */
  readonly joinTimeout: number;
  /** The cluster of a node that needs no bootstrap, because its options have the whole bootstrap record. */
  readonly fixed?: ((store: string) => Membership) | undefined;
}

/** Logs the command that adds this node, for each group that it is waiting to join. */
export function logWaiting(
  host: RaftHost,
  { members }: Membership,
  { join }: ClusterRule,
  autoRenew: boolean,
  log: Log,
): void {
  // A bootstrap record already has this node as a member.
  if (isBootstrapRecord(members)) return;
  const others = join ?? members.filter(({ id }) => id !== host.id).map(({ address }) => address);
  for (const { id: member, group, membership } of host.status()) {
    if (membership.members.length > 0 || isManagedGroup(host, group)) continue;
    const groupFlag = group === DEFAULT_GROUP ? '' : ` --group ${group}`;
    const command = `raftctl add ${member} ${host.address}${groupFlag} --endpoints ${others.join() || 'ADDRESS'}`;
    const renewal = autoRenew ? 'the leader renews it in a few seconds' : `raftctl renew ${member}${groupFlag}`;
    const hint = `for a dead member, use raftctl replace; if this node is a member that lost its disk: ${renewal}`;
    notice(log, { group, hint }, `waits to be added to the cluster: ${command}`);
  }
}

/** Whether the automatic bootstrap of `group` still waits until all its members have said that they are empty. */
export function awaitsMembers(host: RaftHost, group: GroupId): boolean {
  const replica = host.groups.get(group);
  if (replica === undefined || replica.hasBootstrapRecord) return false;
  const { leader, failure, membership } = replica.status();
  return (leader ?? failure) === undefined && membership.members.length > 0;
}
