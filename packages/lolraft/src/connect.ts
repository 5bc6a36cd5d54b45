import type { DeclaredApp } from '@lolraft/app';
import { DeclaredClient, isDeclaredApp } from '@lolraft/app/client/internal';
import type { OptionsInput } from '@lolraft/raft-core';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { clientOptions, type ConnectOptions, openClient, readConnectOptions } from './open-client.js';
import { classAppError, refuseClassApp } from './refuse-class-app.js';
import { type ConnectableApp, isShardedApp } from './sharded-app/sharded-app.js';

type Addresses = string | readonly string[];
type AnyApp = DeclaredApp | ConnectableApp<unknown>;

/**
 * A client of a declared app, for a process that is not one of its nodes. It connects when you first use it. A cluster
 * of another app or name refuses its calls.
 * @param addresses of some nodes, such as `ws://127.0.0.1:7001`. The client learns the others.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function connect<A extends DeclaredApp>(
  app: A,
  addresses: Addresses,
  options?: OptionsInput<ConnectOptions>,
): DeclaredClient<A>;
/** Creates a `ShardedAppClient` for the result of `shardApp`, in a process that is not one of its nodes. */
export function connect<Client>(
  app: ConnectableApp<Client>,
  addresses: Addresses,
  options?: OptionsInput<ConnectOptions>,
): Client;
/** The compiler explains only the last overload. This one fits each kind of app, so it names the wrong argument. */
export function connect<A extends AnyApp>(
  app: A,
  addresses: Addresses,
  options?: OptionsInput<ConnectOptions>,
): A extends DeclaredApp ? DeclaredClient<A> : A extends ConnectableApp<infer Client> ? Client : never;
export function connect(app: AnyApp, addresses: Addresses, input?: OptionsInput<ConnectOptions>): unknown {
  checkApp(app);
  const options = readConnectOptions(input);
  const { cluster, timeout } = options;
  if (isDeclaredApp(app)) return new DeclaredClient(app, openClient(addresses, options), { cluster, timeout });
  return app.createClient({ ...clientOptions(addresses, options), cluster });
}

function checkApp(app: unknown): void {
  if (isDeclaredApp(app) || isShardedApp(app)) return;
  // The client of a class app passed only addresses.
  if (typeof app === 'string' || Array.isArray(app))
    throw classAppError('connect needs the app before the addresses, and', 'new YourClass()', 'use RaftAppClient');
  refuseClassApp('connect', app);
  throw new InvalidArgumentError('connect needs the result of defineApp or shardApp, and then the addresses');
}
