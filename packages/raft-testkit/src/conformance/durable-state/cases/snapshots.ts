import { SnapshotStoreError } from '@lolraft/raft-core';
import { check } from '../../checks.js';
import { drain, saved, snapshotOf } from '../app-calls.js';
import type { Cases } from '../trial.js';

export const snapshotCases: Cases = {
  'exports a state that later commands and checkpoints do not change': async (replica, trial) => {
    await replica.recordAt(10);
    await replica.applyUpTo(15);
    const view = snapshotOf(replica.app);
    await replica.recordAt(20);
    await replica.recordAt(25, 30);
    const snapshot = saved(15, await drain(view));
    const follower = await trial.replica();
    await follower.install(snapshot);
    await follower.finish();
    await replica.finish();
  },
  'replaces its files with the empty state': async (replica) => {
    await replica.applyUpTo(20);
    await replica.checkpoint();
    await replica.restart();
    await replica.install(undefined);
    await replica.finish();
  },
  'installs a snapshot after a failed read': async (replica, trial) => {
    const bytes = await trial.peerSnapshot(20);
    await replica.recordAt(10);
    const unreadable = saved(20, bytes, new SnapshotStoreError('the suite fails this read', { retryable: true }));
    const [result] = await Promise.allSettled([(async () => replica.app.install(unreadable))()]);
    check(result.status === 'rejected', 'install() must fail if the snapshot cannot be read');
    await replica.install(saved(20, bytes));
    await replica.finish();
  },
};
