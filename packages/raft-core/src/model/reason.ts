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

/**
 * Ends a message with its reason, as in `[OLD_COPY n1]`. It is part of the text, because statuses, events and the
 * errors that quote another one carry only that.
 * @param text Has no full stop at its end.
 */
export function withReason(text: string, reason: Reason, node?: string): string {
  return `${text} [${reason}${node === undefined ? '' : ` ${node}`}]`;
}
