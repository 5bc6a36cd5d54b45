// A new cluster has a leader as soon as a majority runs. `status` fails until the other members have connected too.
import { setTimeout as sleep } from 'node:timers/promises';
import { diagnose, type Problem, type ProblemKind, survey } from '@lolraft/raft-client/internal';
import type { OnlineCall } from '../../command.js';
import { RETRY_MS } from './cluster-init.js';

/** Milliseconds within which the members of a new cluster normally connect, even on busy machines. */
const CONNECT_TIME = 10_000;

/** A member is down for a moment too, between the listener that waits for the cluster and that of its host. */
const OF_STARTING_MEMBER = new Set<ProblemKind>(['waiting', 'down', 'disconnected', 'notFollowing']);

async function findStartingProblem({ client, endpoints }: OnlineCall): Promise<Problem | undefined> {
  const { members, problems } = diagnose((await survey(client, endpoints)).answers);
  // Behind a proxy or a forwarded port, this machine never reaches the members that are not among the endpoints.
  const awaited = members.filter(
    ({ status, isConnected, endpoint = '' }) => status !== undefined || !isConnected || endpoints.includes(endpoint),
  );
  return problems.find(
    ({ kind, subject }) =>
      kind === 'notConnected' || (OF_STARTING_MEMBER.has(kind) && awaited.some(({ id }) => id === subject)),
  );
}

/**
 * Waits until the members follow the leader, and are connected to each other. The cluster serves already, so a member
 * that takes too long causes only a warning.
 * @param deadline The end of the whole command, as a value of `performance.now()`.
 */
export async function awaitStartingMembers(call: OnlineCall, deadline: number): Promise<void> {
  const end = Math.min(deadline, performance.now() + CONNECT_TIME);
  let problem = await findStartingProblem(call);
  while (problem !== undefined && performance.now() < end) {
    await sleep(RETRY_MS);
    problem = await findStartingProblem(call);
  }
  if (problem !== undefined) call.terminal.note(`raftctl: warning: ${problem.text}: see "raftctl status"`);
}
