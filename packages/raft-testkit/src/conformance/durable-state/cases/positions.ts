import { check, equal } from '../../checks.js';
import { entryOf, saved } from '../app-calls.js';
import type { Cases } from '../trial.js';

const MAX_ID_LENGTH = 128;

/** These cases pass at once for an app without `applied`. */
export const positionCases: Cases = {
  'names the last command': async (replica) => {
    const id = replica.position?.id;
    if (id === undefined) return;
    for (const count of [1, 9, 20]) {
      await replica.recordAt(count);
      const { index, term } = entryOf(count);
      equal(replica.position, { id, index, term }, 'the position');
    }
  },
  'has a new id and no command after each install': async (replica, trial) => {
    if (replica.durable.applied === undefined) return;
    const snapshot = saved(10, await trial.peerSnapshot(10));
    const ids = new Set([replica.position?.id]);
    for (const installed of [snapshot, snapshot, undefined]) {
      await replica.applyUpTo(15);
      await replica.restart();
      await replica.install(installed);
      const id = replica.position?.id;
      check(id !== undefined && id.length <= MAX_ID_LENGTH, `the id must have at most ${MAX_ID_LENGTH} characters`);
      check(!ids.has(id), 'install() must draw a new id');
      equal(replica.position, { id, index: 0, term: 0 }, 'the position after install()');
      ids.add(id);
    }
  },
};
