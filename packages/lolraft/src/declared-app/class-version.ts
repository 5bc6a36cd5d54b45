import type { ClassVersion } from '@lolraft/app';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { hosted } from '../legacy/class-app/hosted.js';
import { copyState } from '../legacy/class-app/state.js';
import type { App } from '../legacy/class-app/types.js';

/**
 * A class app as the `previous` version of a declared app, whose `migrate` gets a copy of its `state`.
 * A class that makes its own snapshots needs `snapshot()`, and a getter `state` that returns all of its data.
 * @param create returns a new instance of the class, unchanged.
 * @throws {InvalidArgumentError}
 */
export function classApp<A extends App & { readonly state: unknown }>(create: () => A): ClassVersion<A['state']> {
  if (typeof create !== 'function' || /^class\b/.test(String(create)))
    throw new InvalidArgumentError('classApp needs a function that creates the app: classApp(() => new Bank())');
  return {
    version: 0,
    host: (log) => {
      const instance = create();
      const app = hosted(instance, log);
      if (!('state' in instance) || app.snapshot === undefined)
        throw new InvalidArgumentError('classApp needs a class with state, and with snapshot() if it has install()');
      // All nodes must migrate the same state, whether they have loaded a snapshot or not.
      return { app, state: () => copyState(instance.state) };
    },
  };
}
