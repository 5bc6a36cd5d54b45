import type { DeclaredApp } from '@lolraft/app';
import { checkShardable, type InputOf } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';

type Functions<A extends DeclaredApp> = A['commands'] & A['queries'];

/** For each command and query: a function that gets the input as the caller passes it, and returns the shard key. */
export type ShardKeys<A extends DeclaredApp> = {
  readonly [N in keyof Functions<A>]: (input: InputOf<Functions<A>[N], A['input'], N>) => string;
};

/** The result of `shardApp`. The next version may reuse its keys, as in `{ ...sharded.keys, more }`. */
export interface ShardedApp<A extends DeclaredApp> {
  readonly app: A;
  readonly keys: ShardKeys<A>;
}

/**
 * Declares the shard key of each command and query of an app. A call with the key `K` can use the rows `K` and `[K,
 * ...]` of all tables, and its timers and effects belong to `K`.
 * @throws {InvalidArgumentError} if a key is missing, or if the state has anything other than empty tables.
 */
export function shardApp<A extends DeclaredApp>(app: A, keys: NoInfer<ShardKeys<A>>): ShardedApp<A> {
  checkShardable(app);
  const names = [...Object.keys(app.commands), ...Object.keys(app.queries)];
  const functions = new Map(Object.entries<unknown>({ ...keys }));
  for (const name of names)
    if (typeof functions.get(name) !== 'function')
      throw new InvalidArgumentError(`shardApp needs a function that returns the shard key of ${name}`);
  for (const name of functions.keys())
    if (!names.includes(name)) throw new InvalidArgumentError(`${app.name} has no command or query ${name}`);
  return Object.freeze({ app, keys: Object.freeze({ ...keys }) });
}

/** For JavaScript callers, who may pass the app itself. @throws {InvalidArgumentError} */
export function checkSharded<A extends DeclaredApp>(sharded: ShardedApp<A>): ShardedApp<A> {
  const { app, keys } = { ...sharded } as Partial<ShardedApp<A>>;
  if (app === undefined || keys === undefined) throw new InvalidArgumentError('the app must be the result of shardApp');
  return shardApp(app, keys);
}
