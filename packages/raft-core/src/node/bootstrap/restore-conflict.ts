import type { NodeStatus } from '../../model/service.js';
import { IdentityMismatchError } from '../../model/errors.js';
import { sha256Hex } from '../../model/sha256.js';
import { errorWithReason } from '../../model/reason.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import type { WaitingNode } from './init-service.js';
import { RESTORE_GAP } from './restore.js';

/** How many of a cluster id's 32 digits are random. The others identify the backup that the cluster began with. */
const RANDOM_DIGITS = 24;

/**
 * The id of a cluster from the manual bootstrap. A node can check it against its own backup, with no stored state.
 * @param random At least `RANDOM_DIGITS` hexadecimal digits.
 * @param restored The digest of the backup; empty without one.
 */
export function clusterIdWithBackup(random: string, restored: string): string {
  const start = random.slice(0, RANDOM_DIGITS);
  return (start + sha256Hex(JSON.stringify([start, restored]))).slice(0, 32);
}

/** The random digits of a cluster id, if a client has sent the backup. The next ones identify what it has sent. */
const DIGITS_BEFORE_SENT = 16;

/**
 * The `random` of a cluster whose backup a client has sent. The client cannot compute the digest, which depends on
 * the app.
 * @param fingerprint The SHA-256 of the bytes that were sent, in hexadecimal.
 */
export function withSent(random: string, fingerprint: string): string {
  const start = random.slice(0, DIGITS_BEFORE_SENT);
  return (start + sha256Hex(JSON.stringify(['sent', start, fingerprint]))).slice(0, RANDOM_DIGITS);
}

/** Whether the id of a cluster shows that it began with these bytes. An id from the options shows nothing. */
export function beganWithSent(clusterId: string, fingerprint: string): boolean {
  return clusterId.startsWith(withSent(clusterId, fingerprint));
}

/**
 * Why a waiting node must not join the cluster of `peer`; undefined if it may. That cluster may be left over from an
 * earlier attempt to restore. A node that joined it would drop its own backup.
 */
export function restoreConflict(node: WaitingNode, peer: NodeStatus): IdentityMismatchError | undefined {
  const { id, restored } = node;
  const member = peer.membership.members.find((each) => hostOfReplica(each.id) === id);
  // An operator is adding or replacing this node.
  if (member?.role === 'learner' && member.store === undefined) return undefined;
  const isBound = member?.store === node.store;
  const hasLeader = peer.leader !== undefined;
  // An id from the options says nothing about the backup.
  const isSameBackup = node.clusterId !== undefined || clusterIdWithBackup(peer.clusterId, restored) === peer.clusterId;
  // Only one member needs the backup, so a node without one may be part of a restore too.
  const mayJoin =
    restored === ''
      ? isBound || hasLeader || peer.lastIndex < RESTORE_GAP
      : isSameBackup && (isBound || (member === undefined && hasLeader));
  if (mayJoin) return undefined;
  const origin = restored === '' || isSameBackup ? '' : `, which did not begin with the backup of ${id}`;
  const keep = isBound
    ? `start ${id} without the backup`
    : `${member === undefined ? 'add' : 'renew'} ${id} once the cluster has a leader`;
  const reason = member === undefined ? 'RESTORE_NEEDS_ADD' : 'RESTORE_NEEDS_RENEW';
  // The advice that deletes nothing comes first.
  return errorWithReason(
    IdentityMismatchError,
    `${peer.id} still has the data of cluster ${peer.clusterId}${origin}. So ${id} restores nothing, and waits. ` +
      `To keep that cluster, ${keep}. If it has lost directories, remove nothing. ` +
      `Only if it is an earlier attempt to restore: stop ${peer.id} and each ` +
      'other node that has that cluster, move their data directories away, start them, and initialize them',
    isBound ? 'RESTORE_CONFLICT' : reason,
    id,
  );
}

/** The error for a node with a backup that `peer` has dialled, and that cannot ask `peer` about its cluster. */
export function uncheckedCluster(id: string, peer: string): IdentityMismatchError {
  return errorWithReason(
    IdentityMismatchError,
    `${peer} has a cluster with the wanted id, and ${id} has no address at which ${peer} responds. ` +
      `So ${id} restores nothing, and waits. To join that cluster, start ${id} without the backup, or correct its ` +
      `members. Only if it is an earlier attempt to restore: stop ${peer}, empty its data directory, and ` +
      'initialize the cluster',
    'RESTORE_CONFLICT',
  );
}
