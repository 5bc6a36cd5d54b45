import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { healthReport } from '@lolraft/cli/internal';
import {
  failsStatus,
  problemLine,
  type StopObstacle,
  stopObstacle,
  withAdvice,
  withoutNote,
  statusesOf,
} from '@lolraft/raft-client/internal';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { missingSnapshots } from './missing-snapshots.js';
import { requireResponse } from './nodes.js';
import { withOtherGroups } from './other-groups.js';
import { statusOf } from './service-status.js';
import { isGroupElsewhere } from './find-groups.js';

/** Milliseconds: how long `--wait` waits unless `--timeout` is set, and between its checks. */
const WAIT = { timeout: 300_000, pause: 500 };

const HELP = `
A node can stop if, in each group in which it votes, a majority of voters without it follows the leader and has caught
up. All groups are checked, unless --group names one. Nothing is reserved: stop one node at a time.

Those voters must also be connected to each other. One that is loading, or whose disk is full or hangs, does not count.
While members change, the old and the new voters each need a majority. Of one or two voters, none can stop.
While a node is not ready because of a migration, only such a node can stop.
The node also checks that its snapshots exist. It cannot stop until it has replaced a missing one.

Exit codes: 0 it can stop; 1 it cannot; 2 there is no such node.
`;

type Obstacle = StopObstacle & { readonly problems?: readonly string[] };

/** @throws {InvalidArgumentError} for an unknown node, so that a misspelled id is no permission. */
async function findObstacle(call: OnlineCall, node: string): Promise<Obstacle | undefined> {
  const found = await healthReport(async () => withOtherGroups(call, await statusOf(call)));
  const { nodes, shards, quorums } = found;
  if (shards === undefined) requireResponse(nodes);
  const problems = found.problems.filter(failsStatus).map((problem) => problemLine(withoutNote(problem)));
  const members = quorums.flatMap((quorum) => quorum.members);
  if (members.length === 0 || shards?.health.map.isInferred === true)
    return { reason: 'the nodes that respond do not know all members', isPermanent: false, problems };
  const responding = statusesOf(nodes.answers);
  const ids = [...new Set([...members, ...(shards?.health.hosts ?? responding)].map(({ id }) => id))];
  const id = ids.includes(node) ? node : ids.find((each) => hostOfReplica(each) === hostOfReplica(node));
  if (id === undefined) throw new InvalidArgumentError(`there is no node ${node}: the nodes are ${ids.join(', ')}`);
  const obstacle = stopObstacle(found, id);
  if (obstacle !== undefined) return { ...obstacle, problems };
  const groups = quorums
    .filter((quorum) => quorum.members.some((member) => member.id === id))
    .map(({ group }) => group);
  const reason = await missingSnapshots(call, found, id, groups);
  return reason === undefined ? undefined : { reason, isPermanent: false };
}

/** Treats an unreachable cluster as a temporary obstacle, since the only endpoint may be restarting. */
function unreachable(error: unknown): Obstacle {
  if (
    !(error instanceof RaftError) ||
    isGroupElsewhere(error) ||
    !['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code)
  )
    throw error;
  return { reason: withAdvice(error), isPermanent: false };
}

async function canStop(call: OnlineCall<{ readonly wait?: true }>, node: string): Promise<number> {
  const deadline = performance.now() + (call.options.wait === true ? (call.namedTimeout ?? WAIT.timeout) : 0);
  const check = (): Promise<Obstacle | undefined> => findObstacle(call, node).catch(unreachable);
  const note = (line: string): void => {
    if (!call.json) call.terminal.note(`raftctl: ${line}`);
  };
  let obstacle = await check();
  for (let noted = ''; obstacle?.isPermanent === false && performance.now() < deadline; obstacle = await check()) {
    if (obstacle.reason !== noted) note(`waiting: ${obstacle.reason}`);
    noted = obstacle.reason;
    await sleep(WAIT.pause);
  }
  const { reason, problems = [] } = obstacle ?? {};
  call.show(
    () => (reason === undefined ? `${node} can stop` : []),
    () => ({ node, canStop: reason === undefined, reason }),
  );
  if (reason === undefined) return EXIT.ok;
  for (const line of [...problems, `${node} cannot stop now: ${reason}`]) note(line);
  return EXIT.failed;
}

export function canStopCommand(calls: Calls): Command {
  return new Command('can-stop')
    .description('check whether the cluster stays available if a node stops now')
    .argument('<node>', 'its id')
    .option('--wait', 'wait until it can, for up to --timeout (default: 5m)')
    .addHelpText('after', HELP)
    .action(calls.online(canStop, { showsNodes: true }));
}
