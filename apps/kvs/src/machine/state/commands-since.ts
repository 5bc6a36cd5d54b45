import { type Command, MAX_RETENTION_REVISIONS, type Operation } from '@lolraft/kvs-client';
import type { Store } from './store.js';

/**
 * The cluster version from which each kind of command may be in the log (rule 20). A new kind gets a line with the
 * next version. A new field of an existing command gets its version in `sinceOf`.
 *
 * Guards and version 2 of the snapshot format were in the first release.
 */
const SINCE: Readonly<Record<Command['type'], number>> = {
  put: 1,
  deleteRange: 1,
  txn: 1,
  compact: 1,
  setRetention: 1,
  guarded: 1,
  leaseGrant: 2,
  leaseRevoke: 2,
  leaseExpire: 2,
  leaseCheckpoint: 5,
};

/** The cluster version that adds changes of etcd's users and roles, and commands on behalf of users. */
export const USERS_SINCE = 3;

/** The cluster version since which leaders write checkpoints of leases. They never raise the version for that. */
export const CHECKPOINTS_SINCE = SINCE.leaseCheckpoint;

/** The cluster version since which the files of values are the base of the log. Older builds cannot open them. */
export const STATE_FILES_SINCE = 6;

/**
 * Up to this version, the first command that needs a version raises the cluster to it, if every member supports it. An
 * administrator raises all later versions: a raise cannot be undone.
 */
export const RAISED_BY_USE = 5;

/** The versions of the fields that were added to existing commands. */
const LEASE_OF_A_KEY = 2;
const UNBOUNDED_DELETION = 2;
const LONG_HISTORY = 2;
const LEASE_ALIAS = 5;

/**
 * The cluster version that a build must know to have this state. A restored store can have leases or users before its
 * version is raised. Older builds cannot read that state, so the commands of its version exclude no further member.
 */
export function versionOfState({ users, leases }: Store): number {
  if (leases.aliases.size > 0) return LEASE_ALIAS;
  if (leases.checkpoints.size > 0) return CHECKPOINTS_SINCE;
  if (users.areEnabled) return USERS_SINCE;
  return leases.size > 0 ? SINCE.leaseGrant : 0;
}

/** The cluster version that a command needs. */
export function sinceOf(command: Command): number {
  const since = SINCE[command.type];
  switch (command.type) {
    case 'put':
    case 'deleteRange':
    case 'txn':
      return Math.max(since, sinceOfOperation(command));
    case 'guarded':
      return Math.max(since, sinceOf(command.change));
    case 'setRetention':
      return command.revisions > MAX_RETENTION_REVISIONS ? LONG_HISTORY : since;
    case 'leaseGrant':
      return command.alias === undefined ? since : LEASE_ALIAS;
    default:
      return since;
  }
}

function sinceOfOperation(operation: Operation): number {
  if (operation.type === 'put') {
    const { lease = 0, keepValue = false, keepLease = false } = operation;
    return lease !== 0 || keepValue || keepLease ? LEASE_OF_A_KEY : 1;
  }
  if (operation.type === 'deleteRange') return operation.unbounded === true ? UNBOUNDED_DELETION : 1;
  if (operation.type !== 'txn') return 1;
  return Math.max(1, ...[...operation.success, ...operation.failure].map(sinceOfOperation));
}
