// Releases before 0.5.0 ran a class with `state` and `apply` as an app. This folder reads the data of such a class, and
// serves its clients beside older members until the declared app is in force. So responses, snapshots and the compared
// state must stay as those releases made them.
import type { ClassVersion } from '@lolraft/app';
import type { CommandContext } from '@lolraft/raft-core';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { hostClass } from './hosted.js';

/**
 * A class app from before 0.5.0 as the `previous` of a declared app, whose `migrate` gets a copy of its `state`.
 * A class that makes its own snapshots needs `snapshot()`, and a getter `state` that returns all of its data.
 * @param create returns a new instance of the class, unchanged.
 * @throws {InvalidArgumentError}
 */
export function classApp<
  A extends { readonly state: unknown; apply(command: never, context: CommandContext): unknown },
>(create: () => A): ClassVersion<A['state']> {
  if (typeof create !== 'function' || /^class\b/.test(String(create)))
    throw new InvalidArgumentError('classApp needs a function that creates the app: classApp(() => new Bank())');
  return { version: 0, host: (log) => hostClass(create(), log) };
}
