import { connectClassApp, type AppClient } from './class-app/client.js';
import type { App } from './class-app/types.js';
import type { ConnectOptions } from './open-client.js';

/**
 * A client of the app `A`, for a process that is not one of its nodes. It connects when you first use it.
 * @param addresses of some nodes, such as `ws://127.0.0.1:7001`. The client learns the others.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function connect<A extends App>(
  addresses: string | readonly string[],
  options: ConnectOptions = {},
): AppClient<A> {
  return connectClassApp(addresses, options);
}
