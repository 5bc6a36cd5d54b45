import type { DeclaredApp } from '@lolraft/app';
import type { KeyFunctions, OwnNode } from '@lolraft/app/internal';
import type { RaftClientOptions } from '@lolraft/raft-client';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** What a test needs of the result of `shardApp`. */
export interface AppWithKeys<A extends DeclaredApp = DeclaredApp> {
  readonly app: A;
  readonly keys: KeyFunctions;
}

/** The result of `shardApp` carries its factories, so that programs without shards need not install that package. */
export interface ConnectableApp<Client> extends AppWithKeys {
  createClient(
    options: RaftClientOptions & {
      readonly cluster?: string | undefined;
      readonly node?: OwnNode | undefined;
      readonly isStarting?: (() => boolean) | undefined;
    },
  ): Client;
}

export function isShardedApp(value: unknown): value is AppWithKeys {
  return typeof value === 'object' && value !== null && ['app', 'keys', 'createClient'].every((name) => name in value);
}

export function noSqlite(): InvalidArgumentError {
  return new InvalidArgumentError('an app with shards keeps its state in tables, so it takes no option sqlite');
}
