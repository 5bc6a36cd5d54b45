import { LockClient, type LockClientOptions, type SessionOptions } from '@lolraft/lock-client';
import type { SimRandom } from '@lolraft/raft-testkit';
import { WsClientTransport } from '../world/adapters.js';
import { WorldProcess } from '../world/world.js';
import type { SimContext } from './context.js';
import { tapped } from './promise-tap.js';
import { drawClock } from './scenario.js';

/** A real client in a new process, with a clock of its own. */
export function newClient(
  context: SimContext,
  random: SimRandom,
  session: SessionOptions,
): { readonly process: WorldProcess; readonly client: LockClient } {
  const { cluster, scenario } = context;
  const process = new WorldProcess(cluster.world, { timing: drawClock(random, scenario, 'client') });
  const options: LockClientOptions = {
    transport: tapped(new WsClientTransport(), cluster.world.kernel, (...promise) => context.promised(...promise)),
    endpoints: cluster.endpoints,
    timeout: 3_000,
    attemptTimeout: 400,
    connectTimeout: 200,
    silence: 500,
    backoff: { min: 50, max: 300 },
    ...session,
  };
  return { process, client: process.peek(() => new LockClient(options)) };
}
