import type { DeclaredApp } from '@lolraft/app';
import { DeclaredClient, isDeclaredApp } from '@lolraft/app/client/internal';
import type { OptionsInput } from '@lolraft/raft-core';
import { type AppClient, connectClassApp } from './legacy/class-app/client.js';
import type { App } from './legacy/class-app/types.js';
import { clientOptions, type ConnectOptions, openClient, readConnectOptions } from './open-client.js';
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
/** The same for the result of `shardApp`. Returns a `ShardedAppClient`. */
export function connect<Client>(
  app: ConnectableApp<Client>,
  addresses: Addresses,
  options?: OptionsInput<ConnectOptions>,
): Client;
/** The same for the class app `A`. */
export function connect<A extends App>(addresses: Addresses, options?: OptionsInput<ConnectOptions>): AppClient<A>;
/** The compiler explains only the last overload. This one fits each kind of app, so it names the wrong argument. */
export function connect<A>(
  first: A extends AnyApp ? A : Addresses,
  ...rest: [A] extends [AnyApp]
    ? [addresses: Addresses, options?: OptionsInput<ConnectOptions>]
    : [options?: unknown extends A ? ConnectOptions : OptionsInput<ConnectOptions>]
): unknown extends A
  ? AppClient<A & App>
  : A extends DeclaredApp
    ? DeclaredClient<A>
    : A extends ConnectableApp<infer Client>
      ? Client
      : AppClient<A extends App ? A : App>;
export function connect(
  app: AnyApp | Addresses,
  second?: Addresses | OptionsInput<ConnectOptions>,
  input?: OptionsInput<ConnectOptions>,
): unknown {
  if (!isDeclaredApp(app) && !isShardedApp(app))
    return connectClassApp(app, readConnectOptions(second as OptionsInput<ConnectOptions> | undefined));
  const options = readConnectOptions(input);
  const { cluster, timeout } = options;
  if (isDeclaredApp(app))
    return new DeclaredClient(app, openClient(second as Addresses, options), { cluster, timeout });
  return app.createClient({ ...clientOptions(second as Addresses, options), cluster });
}
