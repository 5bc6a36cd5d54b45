import type { LockApp } from '../../machine/index.js';
import type { Commands } from '../commands.js';
import type { SessionCheckpoints } from './session-keeper.js';

/**
 * The checkpoints of sessions in the replicated state: see `Checkpointer` of app/parts.
 *
 * Every request of a session renews it, so no checkpoint from before an acknowledged request may remain:
 *
 * - A command clears the checkpoint of its session and changes the epoch, so a checkpoint in flight has no effect. A
 *   later one has the new deadline: `Commands.runFor` renews the session before and after the command.
 * - A request without a command, `KeepAlive` or a repeated `Acquire`, goes through `LeaseKeeper.keepAlive`.
 */
export function sessionCheckpoints(app: LockApp, commands: Commands): SessionCheckpoints {
  return {
    isRenewedHere: (id, epoch) => app.store.session(id)?.epoch === epoch,
    isEmpty: () => app.store.trees.checkpoints.size === 0,
    clock: () => app.store.clock,
    deadline: (id) => app.store.trees.checkpoints.get(id),
    async write({ term, clock, leases, cleared }) {
      const sessions = leases.map(({ id, epoch, deadline }) => ({ session: id, epoch, deadline }));
      await commands.run({ type: 'checkpointSessions', term, clock, sessions, cleared });
    },
  };
}
