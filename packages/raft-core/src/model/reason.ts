/** Situations that need an operator. The tools around the core know the commands for each. */
export type Reason =
  | 'DAMAGED_DIRECTORY'
  | 'DAMAGED_NOTES'
  | 'LOST_DIRECTORY'
  | 'OLD_COPY'
  | 'RUNNING_COPY'
  | 'SECOND_CLUSTER'
  | 'CLUSTER_CONFLICT'
  | 'LOST_ENTRIES'
  | 'OTHER_CLUSTER_ID'
  | 'NOT_INITIALIZED'
  | 'PEER_DENIES_READ'
  | 'RESTORE_CONFLICT'
  | 'RESTORE_NEEDS_ADD'
  | 'RESTORE_NEEDS_RENEW'
  | 'DIVERGED'
  | 'REPLAY_DIFFERS'
  | 'NOT_A_BACKUP';

/** Every reason that this build gives. Those of connections are also the `kind` of their events. */
export type AnyReason =
  | Reason
  | 'NOT_LOST'
  | 'OTHER_GROUPS'
  | 'GROUP_DELETED'
  | 'UNKNOWN_CHANGE'
  | 'ACCESS_DENIED'
  | 'NO_CLUSTER'
  | 'STARTING'
  | 'OTHER_CLUSTER'
  | 'OUTDATED_BUILD'
  | 'PLANNED_CLOSE'
  | 'HANDSHAKE_ABANDONED'
  | 'CONNECTION_REFUSED'
  | 'CONNECTION_RESET'
  | 'CERTIFICATE_REVOKED'
  | 'CERTIFICATE_EXPIRED'
  | 'SERVER_CERTIFICATE_EXPIRED'
  | 'HOST_NOT_IN_CERTIFICATE'
  | 'UNKNOWN_CA'
  | 'CERTIFICATE_REJECTED';

export interface ReasonFacts {
  /** The node that the reason is about. Without it, `CERTIFICATE_EXPIRED` is about the caller. */
  readonly node?: string | undefined;
  /** With `OTHER_CLUSTER`: the cluster of the node that refuses. */
  readonly cluster?: string | undefined;
  /** With `NOT_INITIALIZED`: a member that refuses the waiting node, and why. Without `peer`: why the node waits. */
  readonly peer?: string | undefined;
  readonly refusal?: Failure | undefined;
  /** With `OTHER_GROUPS`: all groups of the host. Absent if there are too many to send. */
  readonly groups?: readonly string[] | undefined;
}

/** The machine-readable part of a failure, on which code may base decisions. */
export interface Grounds {
  /** An `AnyReason`, or one of a newer build. */
  readonly reason?: string | undefined;
  readonly facts?: ReasonFacts | undefined;
}

/** An error, a refusal, or the end of a connection. Read it with `hasReason` or `readFailure`. */
export interface Failure extends Grounds {
  readonly message: string;
}

/** Sets the reason of a new error or refusal. */
export function because<F extends Failure>(reason: AnyReason, failure: F, facts: ReasonFacts = {}): F {
  return Object.assign(failure, { reason, facts });
}

/** The grounds for an error that quotes `source`. A subclass's own field `reason` has no facts, and is not copied. */
export function groundsOf(source: Grounds | Failure | undefined): Grounds | undefined {
  const { reason, facts } = source ?? {};
  return typeof reason === 'string' && facts !== undefined ? { reason, facts } : undefined;
}

/** An error that has its reason both as a field and at the end of its message. */
export function errorWithReason<E extends Error>(
  type: new (message: string) => E,
  ...[text, reason, node]: Parameters<typeof withReason>
): E {
  return because(reason, new type(withReason(text, reason, node)), { node });
}

/**
 * Ends a message with its reason, as in `[OLD_COPY n1]`. The tag marks where tools insert their advice, also in
 * statuses and events, which carry only text.
 * @param text Has no full stop at its end.
 */
export function withReason(text: string, reason: Reason, node?: string): string {
  return `${text} [${reason}${node === undefined ? '' : ` ${node}`}]`;
}
