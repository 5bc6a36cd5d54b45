import { CorruptionError, SnapshotStoreError } from '@lolraft/raft-core';
import { check } from '../../checks.js';
import { saved } from '../app-calls.js';
import type { Replica, SavedCheckpoint } from '../replica.js';
import type { Cases } from '../trial.js';

/** The app must report the wrong files, or have another id so that the node does, or have the right state anyway. */
async function openWrongFiles(replica: Replica, checkpoint: SavedCheckpoint): Promise<void> {
  try {
    await replica.durable.open(checkpoint);
  } catch (error) {
    check(error instanceof CorruptionError, `open() must throw a CorruptionError, not ${String(error)}`);
    return;
  }
  if (replica.position?.id === checkpoint.position?.id) await replica.checkOpened(checkpoint);
}

export const recoveryCases: Cases = {
  'opens a checkpoint again after a failed read': async (replica) => {
    const base = await replica.recordAt(10);
    await replica.applyUpTo(15);
    await replica.restart();
    const failure = new SnapshotStoreError('the suite fails this read', { retryable: true });
    // An app that needs no bytes succeeds here. The node calls it again too, if it cannot read its log.
    await Promise.allSettled([(async () => replica.durable.open(saved(10, new Uint8Array(), failure)))()]);
    await replica.open(base);
    await replica.finish();
  },
  'notices lost files, and installs a snapshot': async (replica, trial) => {
    if (replica.fixture.loseFiles === undefined) return;
    const base = await replica.recordAt(20);
    await replica.stop();
    await replica.fixture.loseFiles();
    await replica.restart();
    await openWrongFiles(replica, base);
    // The first attempt may have created empty files.
    await openWrongFiles(replica, base);
    await replica.install(saved(30, await trial.peerSnapshot(30)));
    await replica.finish();
  },
  'notices the files of another replica, and installs a snapshot': async (replica, trial) => {
    const foreign = await (await trial.replica()).recordAt(20);
    await replica.recordAt(10);
    await replica.restart();
    await openWrongFiles(replica, foreign);
    await replica.install(saved(30, await trial.peerSnapshot(30)));
    await replica.finish();
  },
};
