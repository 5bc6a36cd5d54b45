import type { Command } from '../model/commands.js';
import type { LockEvent } from '../model/events.js';
import type { Result } from '../model/results.js';
import { acquire } from './acquire.js';
import { checkpointSessions } from './checkpoints.js';
import { leave } from './leave.js';
import { setQuotas, upgrade } from './quotas.js';
import { breakHolds, cancel, proclaim, release, releaseToken } from './release.js';
import { closeSession, expireSessions, openSession } from './sessions.js';
import { Step } from './step.js';
import type { Store } from './store.js';

export interface EntryPosition {
  readonly index: number;
  readonly term: number;
}

export interface ExecutionResult {
  /** The command's result, of the type that `ResultOf` gives for the command. */
  readonly result: Result;
  /** The command's events, in order of occurrence. */
  readonly events: readonly LockEvent[];
}

/**
 * Applies a command that has passed `findFault`, either entirely or not at all, with a result that says why. It is
 * deterministic and total. `index` must increase with each command: tokens and queue order are derived from it.
 */
export function execute(store: Store, command: Command, { index, term }: EntryPosition): ExecutionResult {
  const step = new Step(store, index, term);
  return { result: perform(step, command), events: step.events };
}

function perform(step: Step, command: Command): Result {
  switch (command.type) {
    case 'openSession':
      return openSession(step, command);
    case 'closeSession':
      return closeSession(step, command);
    case 'expireSessions':
      return expireSessions(step, command);
    case 'checkpointSessions':
      return checkpointSessions(step, command);
    case 'acquire':
    case 'acquireSeparately':
      return acquire(step, command);
    case 'upgrade':
      return upgrade(step);
    case 'release':
      return release(step, command);
    case 'releaseToken':
      return releaseToken(step, command);
    case 'leave':
      return leave(step, command);
    case 'cancel':
      return cancel(step, command);
    case 'proclaim':
      return proclaim(step, command);
    case 'break':
      return breakHolds(step, command);
    case 'setQuotas':
      return setQuotas(step, command);
  }
}
