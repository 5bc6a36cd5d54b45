// The groups other than `main` in a restore: the wait of `init --from`, and the command `complete-restore`.
import { EXIT } from '@lolraft/cli';
import { GROUPS_SERVICE } from '@lolraft/raft-client/internal';
import {
  DeadlineExceededError,
  DEFAULT_GROUP,
  InvalidArgumentError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { hasGroupsOption } from './all-groups.js';
import { awaitServing } from './serving-wait.js';

/** Milliseconds for which the wait goes on while no group is finished. One may be large. */
const IDLE_TIMEOUT = 600_000;

const HELP = `
A backup of 0.4.0, or one with --group, has only one group. After its restore, createGroup makes no empty group, because
that would take the name that the group's own backup needs. First restore the other groups, and then run this command.
It needs all nodes, and is safe to repeat. See docs/reference/groups.md#backups.
`;

const PARTIAL =
  'raftctl: warning: the backup may lack groups, so no group begins empty. Restore each other group, and then run ' +
  '"raftctl complete-restore" (docs/reference/groups.md#backups)';

/** Commands that run no node load this module too. */
const census = () => import('@lolraft/node/internal');

/** Whether the nodes of the call have the option `groups`. @throws {RaftError} */
export async function runsGroups({ client }: OnlineCall): Promise<boolean> {
  const main = client.group(DEFAULT_GROUP);
  return await hasGroupsOption(main, await main.upToDateNode());
}

/**
 * Resolves once all groups of the backup serve with all their members, and all nodes know that.
 * @param node the one that has got the backup.
 * @param deadline a value of `performance.now()`.
 * @throws {RaftError}
 */
export async function awaitGroups(call: OnlineCall, node: string, deadline: number): Promise<void> {
  const { client, terminal } = call;
  const hasGroups = await hasGroupsOption(client, node).catch((cause: unknown) => {
    if (!(cause instanceof RaftError)) throw cause;
    const text = `the cluster is restored, but ${node} does not say whether groups are left: see "raftctl status"`;
    throw new UnavailableError(text, 'unknown', cause);
  });
  if (!hasGroups) return;
  const { GroupCensus, isRestoreComplete } = await census();
  const { isDone, isPartial, progress } = await awaitServing(
    terminal,
    { idleTimeout: IDLE_TIMEOUT, deadline },
    async () => {
      try {
        const nodes = await GroupCensus.open(client);
        const { states, unrestored } = await nodes.restoreProgress();
        const isComplete = isRestoreComplete(states);
        const hasEnded = isComplete ? !states.includes('unknown') : !states.includes('pending');
        const silent =
          nodes.silent.length === 0 ? '' : `, and ${nodes.silent.join(', ')} must run with the option groups`;
        const left = unrestored === 0 && silent === '' ? undefined : `${unrestored} groups are left${silent}`;
        return { isDone: hasEnded && silent === '', isPartial: !isComplete, members: [], progress: left };
      } catch (error) {
        if (!(error instanceof RaftError && (error.retryable || error.code === 'DEADLINE_EXCEEDED'))) throw error;
        return { isDone: false, isPartial: false, members: [], progress: 'the group main has no leader' };
      }
    },
  );
  if (!isDone)
    throw new DeadlineExceededError(
      'unknown',
      `the group main is restored, but not yet all others (${progress ?? 'the nodes record the end'}). The nodes go ` +
        'on by themselves: keep their directories, and see "raftctl status" and their logs',
    );
  if (isPartial) terminal.note(PARTIAL);
}

async function completeRestore(call: OnlineCall): Promise<number> {
  if (!(await runsGroups(call)))
    throw new InvalidArgumentError('these nodes run without the option groups, so their restore needs no such step');
  const main = call.client.group(DEFAULT_GROUP);
  const nodes = await (await census()).GroupCensus.open(main);
  const { states } = await nodes.restoreProgress();
  if (nodes.silent.length > 0)
    throw new UnavailableError(
      `${nodes.silent.join(', ')} must run with the option groups, or be removed`,
      'not_applied',
    );
  if (states.includes('pending'))
    throw new UnavailableError('the cluster is still restoring its groups: see "raftctl status"', 'not_applied');
  for (const { address } of (await main.status()).membership.members)
    await main
      .call(GROUPS_SERVICE.name, 'CompleteRestore', new Uint8Array(), { node: address, idempotent: true })
      .catch((error: unknown) => {
        // A node of 0.4.0 holds no group back.
        if (!(error instanceof RaftError && error.code === 'METHOD_NOT_FOUND')) throw error;
      });
  call.show(
    () => 'the restore is complete: createGroup makes empty groups',
    () => ({ complete: true }),
  );
  return EXIT.ok;
}

export function completeRestoreCommand(calls: Calls): Command {
  return new Command('complete-restore')
    .description('after a restore that may lack groups: let createGroup make empty ones')
    .addHelpText('after', HELP)
    .action(calls.online(completeRestore));
}
