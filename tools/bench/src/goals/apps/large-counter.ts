// The call of `counter.ts`, beside tables and a Map that it does not use.
import { type DeclaredClient, defineApp, Table } from 'lolraft';

const SLOW_CALL_MS = 50;
const MAX_SLOW_CALLS = 30;

export const app = defineApp({
  name: 'counter',
  state: () => ({
    count: 0,
    unused: new Map(Array.from({ length: 100_000 }, (_, i) => [i, i])),
    ...Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`table${i}`, new Table([[i, i]])])),
  }),
  commands: { increment: (state) => ++state.count },
});

/** Nodes store a large field apart only shortly after their start. Until then, concurrent calls would time out. */
export async function setup(client: DeclaredClient<typeof app>): Promise<void> {
  for (let i = 0; i < MAX_SLOW_CALLS; i++) {
    const startedAt = performance.now();
    await client.commands.increment(undefined, { timeout: 60_000 });
    if (performance.now() - startedAt < SLOW_CALL_MS) return;
  }
  throw new RangeError(`each call beside the unused Map takes over ${SLOW_CALL_MS} ms: profile it with --module`);
}

export { request } from './counter.js';
