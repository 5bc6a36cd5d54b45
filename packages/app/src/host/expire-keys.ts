import { type AppHost, unwrapResponse } from '@lolraft/raft-core';
import { keyTime } from '../machine/key-clock.js';
import { KEY_CLOCK_SINCE } from '../machine/messages.js';
import type { Entries } from '../group/entries.js';
import type { ReplicatedState } from '../machine/replicated-state.js';

/** See `RaftApp.prepareErasure`. Otherwise only commands delete expired idempotency keys, a few at a time. */
export async function expireKeys(
  machine: ReplicatedState,
  entries: Entries,
  host: AppHost,
  date: number,
  signal: AbortSignal,
): Promise<boolean> {
  const firstExpiry = (): number => machine.tasks.results.oldest?.expires ?? Infinity;
  if (firstExpiry() === Infinity) return true;
  if (machine.meta.keyClock === undefined && entries.raise.lacks(KEY_CLOCK_SINCE)) return firstExpiry() > date;
  let time: number | undefined;
  do {
    signal.throwIfAborted();
    unwrapResponse(await host.write(entries.own({ type: 'expireKeys' })));
    // The first entry has advanced the clock. Keys that expire later must not prolong the loop.
    time ??= keyTime(machine.meta);
  } while (firstExpiry() <= time);
  return true;
}
