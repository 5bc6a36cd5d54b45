import type { LogSwitch } from '../../ports/log-switch.js';
import { noSnapshots } from '../calls/call-errors.js';
import { intervalOf } from '../comparison/deps.js';
import { type KeepDeps, keepState } from '../group/keep-state.js';
import type { GroupSnapshots } from '../snapshots/group-snapshots.js';

/** The part of a `LogSwitch` that needs no peer. */
export function localLogSwitch(deps: KeepDeps): Omit<LogSwitch, 'onRequest' | 'requestAll'> {
  const { comparison } = deps;
  /** A replica that has stopped applies no further entry. */
  const reachable = (index: number): number =>
    comparison.divergence.finding === undefined ? index : Math.min(index, deps.applier.applied);
  return {
    comparison: () => ({
      isOn: intervalOf(deps) !== Infinity && deps.snapshots !== undefined,
      hasAlarm: comparison.divergence.status !== undefined,
      hasAgreed: comparison.hasAgreed,
      firstUnreported: comparison.firstUnreported,
    }),
    compare: (what) => {
      if (what === 'states') comparison.writer.isScanWanted = true;
      comparison.writer.skipInterval();
      deps.wake();
    },
    keepOwnState: () => void keepState(deps, deps.consensus.state.identity.node),
    checkpoint: async () => snapshotsOf(deps).checkpoint(),
    hasBackup: (from) => (deps.snapshots?.rollbackIndex ?? -1) >= reachable(from),
    saveBackup: async (options) => snapshotsOf(deps).saveRollbackBackup({ ...options, from: reachable(options.from) }),
    dropLog: (index) => dropLog(deps, index),
  };
}

function snapshotsOf({ snapshots }: KeepDeps): GroupSnapshots {
  if (snapshots === undefined) throw noSnapshots();
  return snapshots;
}

async function dropLog(deps: KeepDeps, index: number): Promise<boolean> {
  const { applier, group, host } = deps;
  const { state } = deps.consensus;
  // A member that got an earlier export would need the entries after it.
  const isDropped = (): boolean => state.log.baseIndex >= index && (state.exported?.index ?? index) >= index;
  if (isDropped()) return true;
  if (applier.applied < index) return false;
  const snapshots = snapshotsOf(deps);
  // Dropped entries that the archive lacks would be only in memory, and a restart would leave a gap there.
  if (await host.isArchived(group, index)) snapshots.dropTrailing(index);
  else if (state.snapshot.index >= index) return false;
  await snapshots.checkpoint();
  return isDropped();
}
