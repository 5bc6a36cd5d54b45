import { startClassApp, type AppNode, type StartOptions } from './class-app/node.js';
import type { App } from './class-app/types.js';
import { checkStartOptions } from './node/options.js';

/**
 * Starts a node of a replicated app. By default it talks over WebSockets, and keeps its log and its snapshots in a
 * folder. Once this resolves, the node runs.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export async function start<A extends App>(options: StartOptions<A>): Promise<AppNode<A>> {
  checkStartOptions(options);
  return await startClassApp(options);
}
