import type { Peer } from '@lolraft/raft-client/client/internal';
import { DEFAULT_GROUP, type MemberOption, type RaftHost, type StoredState } from '@lolraft/raft-core';
import { isBootstrapRecord, type Membership } from '@lolraft/raft-core/internal';
import { type Log, notice } from '../log/log.js';

export type { Membership };

/** How a node finds its cluster. `start` and `serve` derive the id of a new one differently. */
export interface ClusterRule {
  readonly name: string;
  /** The initial members; empty for a node that only has `join`. */
  readonly members: readonly MemberOption[];
  /** The addresses of some members, without their ids. */
  readonly join?: readonly string[] | undefined;
  /** The id that a manual bootstrap must give the cluster. */
  readonly clusterId?: string | undefined;
  /** @returns Undefined if the manual bootstrap decides. @throws {RaftError} that says which option to change. */
  resolve(stored: StoredState, signal: AbortSignal): Promise<Membership | undefined>;
  /** Why a waiting node must not join the cluster of this peer. */
  refusalOf?(peer: Peer): string | undefined;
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
    if (membership.members.length > 0) continue;
    const groupFlag = group === DEFAULT_GROUP ? '' : ` --group ${group}`;
    const command = `raftctl add ${member} ${host.address}${groupFlag} --endpoints ${others.join()}`;
    const renewal = autoRenew ? 'the leader renews it in a few seconds' : `raftctl renew ${member}${groupFlag}`;
    const hint = `for a dead member, use raftctl replace; if this node is a member that lost its disk: ${renewal}`;
    notice(log, { group, hint }, `waits to be added to the cluster: ${command}`);
  }
}
