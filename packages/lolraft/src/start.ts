import { AsyncResource } from 'node:async_hooks';
import type { DeclaredApp } from '@lolraft/app';
import { checkRuntime, isDeclaredApp } from '@lolraft/app/internal';
import { InvalidArgumentError, type OptionsInput } from '@lolraft/raft-core';
import { captureRootContext, detached } from '@lolraft/raft-core/internal';
import { type DeclaredNode, type DeclaredStartOptions, startDeclaredApp } from './declared-app/node.js';
import { type DevStartOptions, startDevelopment } from './dev/start.js';
import type { NodeOptions } from './node/options.js';
import { readStartOptions } from './node/read-options.js';
import { type GroupContext, isFactory, type RaftAppFactory, refuseClass } from './raft-app/factory.js';
import { type RaftAppNode, type RaftAppStartOptions, startRaftApp } from './raft-app/node.js';
import { refuseClassApp } from './refuse-class-app.js';
import { type ShardedNode, type ShardedStartOptions, type StartableApp, startShardedApp } from './sharded-app/node.js';
import { isShardedApp } from './sharded-app/sharded-app.js';

captureRootContext(AsyncResource);

/** The compiler shows this text for any other value, such as a class app. */
type OtherApp = 'use defineApp; to keep the data of a class, give it previous: classApp(() => new YourClass())';
type OptionsFor<A, Dev> = A extends DeclaredApp
  ? DeclaredStartOptions<A> | ([Dev] extends [never] ? never : DevStartOptions<A>)
  : A extends StartableApp
    ? ShardedStartOptions<A>
    : A extends (...input: never) => unknown
      ? RaftAppStartOptions<unknown, unknown>
      : NodeOptions & { readonly app: OtherApp };
type NodeFor<A> = A extends DeclaredApp
  ? DeclaredNode<A>
  : A extends StartableApp
    ? ShardedNode<A>
    : RaftAppNode<unknown, unknown>;

/**
 * Starts a node of a replicated app. By default it talks over WebSockets, and keeps its log and its snapshots in a
 * folder. Once this resolves, the node runs. With the manual bootstrap and a new folder, it waits for the cluster.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export function start<A extends DeclaredApp>(
  options: OptionsInput<DeclaredStartOptions<A> | DevStartOptions<A>>,
): Promise<DeclaredNode<A>>;
/** Starts a node of a sharded app, the result of `shardApp`. */
export function start<S extends StartableApp>(options: OptionsInput<ShardedStartOptions<S>>): Promise<ShardedNode<S>>;
/** Starts a node of a `RaftApp` from its factory. Its `codec` gives the types of calls; without one they are bytes. */
export function start<C = Uint8Array, R = Uint8Array, Q = C, A = R>(
  options: OptionsInput<Omit<RaftAppStartOptions, 'app'>> & { readonly app: RaftAppFactory<C, R, Q, A, GroupContext> },
): Promise<RaftAppNode<C, R, Q, A>>;
/** The compiler explains only the last overload. This one fits each kind of app, so it names the wrong option. */
export function start<A, Dev = never>(
  // `Parameters<typeof start>` reads this overload with an unknown app, and must still give `NodeOptions`.
  options: unknown extends A
    ? RaftAppStartOptions<unknown, unknown>
    : { readonly app: A; readonly dev?: Dev } & NoInfer<OptionsInput<OptionsFor<A, Dev>>>,
): Promise<NodeFor<A>>;
export function start(options: { readonly app: unknown }): ReturnType<typeof startAnyApp> {
  // A request may start the node, and its servers and threads would keep that context.
  return detached(() => startAnyApp(options));
}

async function startAnyApp(options: {
  readonly app: unknown;
}): Promise<DeclaredNode<DeclaredApp> | ShardedNode<StartableApp> | RaftAppNode<unknown, unknown>> {
  const input: Partial<Record<'app' | 'shards' | 'groups' | 'dev', unknown>> = { ...options };
  const { app, shards, groups, dev = false } = input;
  if (groups !== undefined && !isFactory(app))
    throw new InvalidArgumentError(
      'the option groups needs a function that makes a RaftApp as app. To split a declared app, use shardApp',
    );
  if (typeof dev !== 'boolean') throw new InvalidArgumentError('dev must be true or false');
  if (isDeclaredApp(app) || isShardedApp(app)) checkRuntime();
  if (dev) return await startDevelopment(options as DevStartOptions<DeclaredApp>);
  // `readStartOptions` requires `id` and `members`.
  const member = options as OptionsFor<DeclaredApp | StartableApp, never>;
  if (hasShardedApp(member)) return await startShardedApp(member);
  if (shards !== undefined) throw new InvalidArgumentError('the option shards needs the result of shardApp as app');
  if (isDeclaredApp(app))
    return await startDeclaredApp(readStartOptions({ ...member, app, cluster: member.cluster ?? app.name }));
  refuseClassApp('start', app);
  if (isFactory(app)) refuseClass(app);
  const checked = readStartOptions({ ...member, app });
  if (!isFactory(app))
    throw new InvalidArgumentError(
      'app must be the result of defineApp or shardApp, or a function that makes a RaftApp',
    );
  return await startRaftApp({ ...checked, app });
}

function hasShardedApp(options: { readonly app: unknown } | undefined): options is ShardedStartOptions<StartableApp> {
  return isShardedApp(options?.app);
}
