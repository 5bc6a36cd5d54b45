import type { DeclaredApp } from '@lolraft/app';
import { DeclaredClient, isDeclaredApp } from '@lolraft/app/client/internal';
import { type AppClient, connectClassApp } from './legacy/class-app/client.js';
import type { App } from './legacy/class-app/types.js';
import { type ConnectOptions, openClient } from './open-client.js';

type Addresses = string | readonly string[];

/**
 * A client of a declared app, for a process that is not one of its nodes. It connects when you first use it. A cluster
 * of another app or name refuses its calls.
 * @param addresses of some nodes, such as `ws://127.0.0.1:7001`. The client learns the others.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function connect<A extends DeclaredApp>(
  app: A,
  addresses: Addresses,
  options?: ConnectOptions,
): DeclaredClient<A>;
/** The same for the class app `A`. */
export function connect<A extends App>(addresses: Addresses, options?: ConnectOptions): AppClient<A>;
export function connect(
  ...args: [DeclaredApp, Addresses, (ConnectOptions | undefined)?] | [Addresses, (ConnectOptions | undefined)?]
): DeclaredClient<DeclaredApp> | AppClient<App> {
  if (!isDeclaredApp(args[0])) return connectClassApp(args[0], (args[1] as ConnectOptions | undefined) ?? {});
  const [app, addresses, options = {}] = args as [DeclaredApp, Addresses, ConnectOptions?];
  const { cluster, timeout } = options;
  return new DeclaredClient(app, openClient(addresses, options), { cluster, timeout });
}
