import type { DeclaredApp } from '@lolraft/app';
import { checkRuntime, isDeclaredApp } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { type AppNode, startClassApp, type StartOptions } from './legacy/class-app/node.js';
import type { App } from './legacy/class-app/types.js';
import { type DeclaredNode, type DeclaredStartOptions, startDeclaredApp } from './declared-app/node.js';
import { type DevStartOptions, startDevelopment } from './dev/start.js';
import { checkStartOptions } from './node/options.js';
import { type ShardedNode, type ShardedStartOptions, type StartableApp, startShardedApp } from './sharded-app/node.js';
import { isShardedApp } from './sharded-app/sharded-app.js';

/**
 * Starts a node of a replicated app. By default it talks over WebSockets, and keeps its log and its snapshots in a
 * folder. Once this resolves, the node runs. With the manual bootstrap and a new folder, it waits for the cluster.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export function start<A extends DeclaredApp>(
  options: DeclaredStartOptions<A> | DevStartOptions<A>,
): Promise<DeclaredNode<A>>;
/** The same for the result of `shardApp`. */
export function start<S extends StartableApp>(options: ShardedStartOptions<S>): Promise<ShardedNode<S>>;
/** The same for a class with `state` and `apply`. */
export function start<A extends App>(options: StartOptions<A>): Promise<AppNode<A>>;
export async function start(
  options:
    | DeclaredStartOptions<DeclaredApp>
    | DevStartOptions<DeclaredApp>
    | ShardedStartOptions<StartableApp>
    | StartOptions<App>,
): Promise<DeclaredNode<DeclaredApp> | ShardedNode<StartableApp> | AppNode<App>> {
  const { app, shards, dev = false }: Partial<Record<'app' | 'shards' | 'dev', unknown>> = { ...options };
  if (typeof dev !== 'boolean') throw new InvalidArgumentError('dev must be true or false');
  if (isDeclaredApp(app) || isShardedApp(app)) checkRuntime();
  if (dev) return await startDevelopment(options as DevStartOptions<DeclaredApp>);
  // `checkStartOptions` requires `id` and `members`.
  const member = options as Exclude<typeof options, DevStartOptions<DeclaredApp>>;
  if (hasShardedApp(member)) return await startShardedApp(member);
  if (shards !== undefined) throw new InvalidArgumentError('the option shards needs the result of shardApp as app');
  if (isDeclaredApp(app)) {
    const declared = { ...member, app, cluster: member.cluster ?? app.name };
    checkStartOptions(declared);
    return await startDeclaredApp(declared);
  }
  checkStartOptions(options as StartOptions<App>);
  return await startClassApp(options as StartOptions<App>);
}

function hasShardedApp(options: { readonly app: unknown } | undefined): options is ShardedStartOptions<StartableApp> {
  return isShardedApp(options?.app);
}
