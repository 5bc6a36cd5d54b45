import type { DeclaredApp } from '@lolraft/app';
import { checkShardable, type InputOf } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';

type Functions<A extends DeclaredApp> = A['commands'] & A['queries'];

/** For each command and query: a function that gets the input as the caller passes it, and returns the shard key. */
export type ShardKeys<A extends DeclaredApp> = {
  readonly [N in keyof Functions<A>]: (input: InputOf<Functions<A>[N], A['input'], N>) => string;
};

/** An app and its shard keys, as in the result of `shardApp`. */
export interface AppWithKeys<A extends DeclaredApp> {
  readonly app: A;
  readonly keys: ShardKeys<A>;
}

/** @throws {InvalidArgumentError} */
export function checkKeys<A extends DeclaredApp>(app: A, keys: ShardKeys<A>): AppWithKeys<A> {
  checkShardable(app);
  const names = [...Object.keys(app.commands), ...Object.keys(app.queries)];
  const functions = new Map(Object.entries<unknown>({ ...keys }));
  for (const name of names)
    if (typeof functions.get(name) !== 'function')
      throw new InvalidArgumentError(`shardApp needs a function that returns the shard key of ${name}`);
  for (const name of functions.keys())
    if (!names.includes(name)) throw new InvalidArgumentError(`${app.name} has no command or query ${name}`);
  return { app, keys: Object.freeze({ ...keys }) };
}

/** For JavaScript callers, who may pass the app itself. @throws {InvalidArgumentError} */
export function checkSharded<A extends DeclaredApp>(sharded: AppWithKeys<A>): AppWithKeys<A> {
  const { app, keys } = { ...sharded } as Partial<AppWithKeys<A>>;
  if (app === undefined || keys === undefined) throw new InvalidArgumentError('the app must be the result of shardApp');
  return checkKeys(app, keys);
}
