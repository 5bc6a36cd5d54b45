import type { CheckpointSessions } from '../model/commands.js';
import type { CheckpointResult } from '../model/results.js';
import type { Step } from './step.js';

/**
 * Records deadlines for the next leader. A command of another term has no effect. Neither has a deadline that was made
 * before a later command of the session's client, because that command has renewed the session.
 */
export function checkpointSessions(step: Step, command: CheckpointSessions): CheckpointResult {
  const { store } = step;
  if (command.term === step.term) {
    store.clock = command.clock;
    for (const session of command.cleared) store.clearCheckpoint(session);
    for (const { session, epoch, deadline } of command.sessions)
      if (store.session(session)?.epoch === epoch) store.setCheckpoint(session, deadline);
  }
  return { type: 'checkpointed' };
}
