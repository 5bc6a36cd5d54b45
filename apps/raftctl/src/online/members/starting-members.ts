// A new cluster has a leader as soon as a majority runs. `status` fails until the other members have started too.
import { setTimeout as sleep } from 'node:timers/promises';
import { diagnose, failsStatus, type NodeResponse } from '@lolraft/raft-client/internal';
import { RaftError } from '@lolraft/raft-core';
import type { OnlineCall } from '../../command.js';
import { statusOf } from '../service-status.js';
import { RETRY_MS } from './cluster-init.js';

/** Milliseconds within which the members of a new cluster normally start, even on busy machines. */
const START_TIME = 10_000;

/** Whether all members have connected, but this machine cannot reach some, as behind a proxy or a forwarded port. */
function isBehindProxy(answers: readonly NodeResponse[], endpoints: readonly string[]): boolean {
  const unreached = diagnose(answers).members.filter(({ status }) => status === undefined);
  return (
    unreached.length > 0 &&
    unreached.every(({ isConnected, endpoint = '' }) => isConnected === true && !endpoints.includes(endpoint))
  );
}

/** Why `status` would fail. With shards, a host surveys the others, so a proxy hides none. */
async function findProblem(call: OnlineCall): Promise<string | undefined> {
  try {
    const { nodes, shards, problems } = await statusOf(call);
    if (shards === undefined && isBehindProxy(nodes.answers, call.endpoints)) return undefined;
    return problems.find(failsStatus)?.text;
  } catch (error) {
    // The cluster exists by now, so the command must not fail.
    if (error instanceof RaftError) return error.message;
    throw error;
  }
}

/**
 * Waits until `status` would pass. The cluster serves already, so a problem that lasts causes only a warning.
 * @param deadline The end of the whole command, as a value of `performance.now()`.
 */
export async function awaitStartingMembers(call: OnlineCall, deadline: number): Promise<void> {
  const end = Math.min(deadline, performance.now() + START_TIME);
  let problem = await findProblem(call);
  while (problem !== undefined && performance.now() < end) {
    await sleep(RETRY_MS);
    problem = await findProblem(call);
  }
  if (problem !== undefined) call.terminal.note(`raftctl: warning: ${problem}: see "raftctl status"`);
}
