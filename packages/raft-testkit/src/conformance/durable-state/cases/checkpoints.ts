import { indexAfter, saved } from '../app-calls.js';
import type { Cases } from '../trial.js';

/** Cases that end the app in the given way. They pass at once if the fixture lacks it. */
export function checkpointCases(how: 'close' | 'powerLoss'): Cases {
  const cases: Cases = {
    'opens a checkpoint of the empty state, or of the first that allows one': async (replica) => {
      const base = await replica.recordAt(await replica.applyUntilDurable());
      await replica.restart(how);
      await replica.open(base);
    },
    'neither repeats nor skips the commands after a checkpoint': async (replica) => {
      for (const count of [5, 20]) {
        const base = await replica.recordAt(count);
        for (const more of [0, 7, 10]) {
          await replica.applyUpTo(count + more);
          await replica.restart(how);
          await replica.open(base);
        }
      }
    },
    'applies commands during a checkpoint': async (replica) => {
      const base = await replica.recordAt(10, 20);
      await replica.restart(how);
      await replica.open(base);
    },
    'opens the base while a later checkpoint is not recorded': async (replica) => {
      const base = await replica.recordAt(10);
      await replica.applyUpTo(30);
      await replica.checkpoint();
      await replica.restart(how);
      await replica.open(base);
    },
    'opens a checkpoint before it is reported as recorded': async (replica) => {
      await replica.recordAt(10);
      await replica.applyUpTo(30);
      const later = await replica.checkpoint();
      await replica.restart(how);
      await replica.open(later);
    },
    'takes a checkpoint after an abandoned one': async (replica) => {
      await replica.applyUpTo(10);
      replica.durable.checkpoint(indexAfter(10)).release?.();
      const base = await replica.recordAt(10);
      await replica.restart(how);
      await replica.open(base);
    },
    'takes a checkpoint of what an earlier process wrote': async (replica) => {
      const first = await replica.recordAt(10);
      await replica.applyUpTo(20);
      await replica.restart();
      await replica.open(first);
      const base = await replica.recordAt(20);
      await replica.restart(how);
      await replica.open(base);
    },
    'takes a checkpoint of an installed snapshot': async (replica, trial) => {
      await replica.recordAt(5);
      await replica.install(saved(20, await trial.peerSnapshot(20)));
      const base = await replica.recordAt(20);
      await replica.restart(how);
      await replica.open(base);
    },
    'repeats an install that no checkpoint has followed': async (replica, trial) => {
      const snapshot = saved(20, await trial.peerSnapshot(20));
      await replica.recordAt(5);
      await replica.install(snapshot);
      await replica.applyUpTo(30);
      await replica.restart(how);
      await replica.install(snapshot);
    },
  };
  return Object.fromEntries(
    Object.entries(cases).map(([title, body]): [string, Cases[string]] => [
      title,
      async (replica, trial) => {
        if (replica.fixture[how] === undefined) return;
        await body(replica, trial);
        await replica.finish();
      },
    ]),
  );
}
