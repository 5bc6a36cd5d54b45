import { errorMessage } from '@lolraft/raft-core/client/internal';
import type { Reason } from '@lolraft/raft-core/internal';

export const DAMAGED = 'docs/runbooks/damaged-directory.md';

const READ = `Read ${DAMAGED} first`;
const TRUST = 'To mark a directory as trusted, run "raftctl trust DIRECTORY"';
const RECOVER = 'To recover, run "raftctl recover"';
const INIT = 'To initialize, run "raftctl init"';
const RENEW =
  'It is usually enough to start {node} with an empty directory. Keep the old one, which may have the only copy of a ' +
  'group. If it is refused, run "raftctl renew {node}" (with --groups, for each --group), and start it again';

/** The commands and runbooks for what the core's messages say to do, as sentences. */
const ADVICE: Readonly<Record<Reason, readonly string[]>> = {
  DAMAGED_DIRECTORY: [READ, RENEW],
  DAMAGED_NOTES: [READ],
  LOST_DIRECTORY: [READ, RENEW],
  OLD_COPY: [READ, RENEW, TRUST],
  RUNNING_COPY: [RECOVER, TRUST],
  SECOND_CLUSTER: [READ, TRUST],
  CLUSTER_CONFLICT: [READ],
  LOST_ENTRIES: [READ, RECOVER],
  OTHER_CLUSTER_ID: ['The flag for that is --cluster-id'],
  NOT_INITIALIZED: [`If it has lost its data, read ${DAMAGED}`, 'Only for a new cluster, run "raftctl init"'],
  PEER_DENIES_READ: ['See docs/membership.md'],
  RESTORE_CONFLICT: [READ, INIT],
  RESTORE_NEEDS_ADD: [READ, 'To keep the cluster, run "raftctl add" for {node}', INIT],
  RESTORE_NEEDS_RENEW: [READ, 'To keep the cluster, run "raftctl renew" for {node}', INIT],
  DIVERGED: ['For that, run "raftctl keep"', 'See docs/comparison.md'],
  REPLAY_DIFFERS: ['After a stack overflow, start node with a larger --stack-size'],
  NOT_A_BACKUP: ['Save a snapshot with "raftctl snapshot save"'],
};

const isReason = (name: string): name is Reason => Object.hasOwn(ADVICE, name);

/** The message of an error, or a text of an event or status, with advice in place of each reason that it names. */
export function withAdvice(error: unknown): string {
  return errorMessage(error).replace(/ \[([A-Z_]+)(?: ([\w.-]+))?\]/g, (tag, name: string, node: string | undefined) =>
    isReason(name) ? `. ${ADVICE[name].join('. ').replaceAll('{node}', node ?? 'ID')}` : tag,
  );
}

/** Adds advice to an error in place, so that it keeps its class. For errors that the user's code or Node will print. */
export function addAdvice<E>(error: E): E {
  if (error instanceof Error && withAdvice(error) !== error.message)
    Object.assign(error, { stack: withAdvice(error.stack ?? ''), message: withAdvice(error) });
  return error;
}
