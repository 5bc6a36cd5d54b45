import { DIRECTORY } from '../directory/directory-app.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { RecoveryRecord, MoveStatus } from '../group/orders.js';

export interface RecoveredGroup {
  readonly group: string;
  /** The host of the replica from which the group was recovered. */
  readonly host: string;
  /** The last entry that was kept. Later writes are lost. 0: no replica had survived. */
  readonly lastIndex: number;
}

type MoveStatuses = ReadonlyMap<string, MoveStatus>;

/** The id of the recovery that an earlier run has begun and not ended. */
export function unfinishedRecovery(statuses: MoveStatuses): number | undefined {
  return [...statuses.values()].find(({ halted }) => halted?.isForced === true)?.recovery?.id;
}

/** The groups that any run of this recovery has restarted from one replica. */
export function recoveredGroups(id: number | undefined, statuses: MoveStatuses, map: ShardMap): RecoveredGroup[] {
  return recordsOf(statuses, map).flatMap(([group, { id: own, host, lastIndex }]) =>
    own === id ? [{ group, host, lastIndex }] : [],
  );
}

/** For a run that finds nothing to do, because the run before it was interrupted after its last step. */
export function lastRecoveryText(statuses: MoveStatuses, map: ShardMap): string {
  const id = recordsOf(statuses, map).reduce((highest, [, record]) => Math.max(highest, record.id), 0);
  const losses = recoveredGroups(id, statuses, map).map(({ group, lastIndex }) =>
    lastIndex === 0 ? `all writes of ${group}` : `writes of ${group} after entry ${lastIndex}`,
  );
  return losses.length === 0 ? '' : `. The last recovery has ended, and may have lost ${losses.join(', ')}`;
}

function recordsOf(statuses: MoveStatuses, map: ShardMap): [string, RecoveryRecord][] {
  return [...statuses, [DIRECTORY, map] as const].flatMap(([group, { recovery }]): [string, RecoveryRecord][] =>
    recovery === undefined ? [] : [[group, recovery]],
  );
}
