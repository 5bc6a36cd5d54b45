import { configurationEntry } from '../../consensus/replication/append.js';
import { RESTORE_TERM_GAP } from '../../consensus/election/first-entries.js';
import type { ConsensusState } from '../../consensus/state.js';
import { MAX_REMOVED, membersOf, validateConfiguration } from '../../model/configuration.js';
import { EntryBatch } from '../../model/entry-batch.js';
import { EntryKind } from '../../model/entry.js';
import { UnavailableError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { GroupWrite } from '../../ports/storage.js';
import { RECOVERY_TERMS } from '../../sessions/session-id.js';

/** @internal See `RaftHost.recoverGroup`. */
export interface ForcedRecovery {
  /** The end of the log for which the caller has chosen this replica. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The highest term that the caller has seen. */
  readonly term: number;
  /** Former members that the log may not know. */
  readonly removed: readonly NodeId[];
  /** The minimum cluster version after the recovery. */
  readonly clusterVersion: number;
  /** Commands to append right after the new configuration. They are not validated. */
  readonly commands: readonly Uint8Array[];
}

/**
 * The single write that makes a stopped replica the only member of its group. All others are removed, even survivors:
 * the new entries have a term that no election produced, so no older log may be compared with this one.
 * @throws {UnavailableError} if the log has changed.
 */
export function recoveryWrite(
  group: GroupId,
  address: string,
  { identity, log, configuration: former, term: ownTerm }: Readonly<ConsensusState>,
  recovery: ForcedRecovery,
): GroupWrite {
  if (log.lastIndex !== recovery.lastIndex || log.lastTerm !== recovery.lastTerm || log.durableIndex < log.lastIndex)
    throw new UnavailableError(
      `the log of group ${group} has changed, so it may have a leader: try again`,
      'not_applied',
    );
  const { node, store } = identity;
  const removed = new Set([...(former.removed ?? []), ...recovery.removed, ...membersOf(former).map(({ id }) => id)]);
  removed.delete(node);
  const configuration = validateConfiguration({
    ...former,
    voters: [{ id: node, address, store }],
    outgoing: [],
    learners: [],
    removed: [...removed].slice(-MAX_REMOVED),
    clusterVersion: Math.max(former.clusterVersion, recovery.clusterVersion),
  });
  const commands = recovery.commands.map((payload) => ({ kind: EntryKind.Command, session: 0, sequence: 0, payload }));
  const term = Math.max(ownTerm, recovery.term) + 1;
  return {
    group,
    hardState: { term: Math.ceil((term + RESTORE_TERM_GAP) / RECOVERY_TERMS) * RECOVERY_TERMS, votedFor: undefined },
    entries: [EntryBatch.pack(log.lastIndex + 1, term, log.lastTime, [configurationEntry(configuration), ...commands])],
  };
}
