import { type AppHost, UnavailableError } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { keyTime } from '../machine/key-clock.js';
import type { Entries } from '../group/entries.js';
import type { Mode } from '../group/mode.js';
import type { ReplicatedState } from '../machine/replicated-state.js';

interface Replica {
  readonly machine: ReplicatedState;
  readonly entries: Entries;
  readonly mode: Mode;
  readonly host: AppHost | undefined;
}

/** See `RaftApp.prepareErasure`. It deletes all expired idempotency keys, also the spare ones. */
export async function expireKeys(replica: Replica, signal: AbortSignal): Promise<void> {
  const { machine, entries, host } = replica;
  const firstExpiry = (): number => machine.tasks.results.oldest?.expires ?? Infinity;
  if (firstExpiry() === Infinity) return;
  let time: number | undefined;
  do {
    signal.throwIfAborted();
    // An entry has no effect before a pending migration, and would make the leader run that a second time.
    const problem = replica.mode.report?.().buildProblem;
    if (problem !== undefined) throw new UnavailableError(problem, 'not_applied');
    unwrapResponse(await (host as AppHost).write(entries.own({ type: 'expireKeys' })));
    // The first entry has advanced the clock. Keys that expire later must not prolong the loop.
    time ??= keyTime(machine.meta);
  } while (firstExpiry() <= time);
}
