// A new cluster has a leader as soon as a majority runs. `status` fails until the other members have started too.
import { diagnose, failsStatus, type Member } from '@lolraft/raft-client/internal';
import { RaftError } from '@lolraft/raft-core';
import type { OnlineCall } from '../../command.js';
import { statusOf } from '../service-status.js';
import { awaitServing, type Round } from './serving-wait.js';

/** Milliseconds within which the members of a new cluster normally start, even on busy machines. */
export const START_TIME = 10_000;

/** Whether all members have connected, but this machine cannot reach some, as behind a proxy or a forwarded port. */
function isBehindProxy(members: readonly Member[], endpoints: readonly string[]): boolean {
  const unreached = members.filter(({ status }) => status === undefined);
  return (
    unreached.length > 0 &&
    unreached.every(({ isConnected, endpoint = '' }) => isConnected === true && !endpoints.includes(endpoint))
  );
}

/** `problem` is what the user must know of. With shards, a host surveys the others, so a proxy hides none. */
async function surveyStatus(call: OnlineCall): Promise<Round & { readonly problem: string | undefined }> {
  try {
    const { nodes, shards, problems } = await statusOf(call);
    const { members } = diagnose(nodes.answers);
    const isHidden = shards === undefined && isBehindProxy(members, call.endpoints);
    const failing = isHidden ? undefined : problems.find(failsStatus);
    // The old version of the app serves, so this fails no status. But it is not what a restore has announced.
    const failedMigration = problems.find(({ kind }) => kind === 'migration');
    return { isDone: failing === undefined, members, problem: (failing ?? failedMigration)?.text };
  } catch (error) {
    // The cluster exists by now, so the command must not fail.
    if (error instanceof RaftError) return { isDone: false, members: [], problem: error.message };
    throw error;
  }
}

/**
 * Waits until `status` would pass. The cluster serves already, so a problem that lasts causes only a warning.
 * @param deadline The end of the whole command, as a value of `performance.now()`.
 */
export async function awaitStartingMembers(call: OnlineCall, deadline: number): Promise<void> {
  const { problem } = await awaitServing(call.terminal, { idleTimeout: START_TIME, deadline }, () =>
    surveyStatus(call),
  );
  if (problem !== undefined) call.terminal.note(`raftctl: warning: ${problem}: see "raftctl status"`);
}
