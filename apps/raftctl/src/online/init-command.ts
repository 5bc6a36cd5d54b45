import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT, survey } from '@lolraft/cli-kit';
import { MethodNotFoundError, type NodeStatus, RaftError, UnavailableError } from '@lolraft/raft-core';
import { requestInit } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';

/** Milliseconds: the whole command unless --timeout is given, and the pause between two tries. */
const DEFAULT_TIMEOUT = 30_000;
const PAUSE = 200;
/** Milliseconds within which a first election is normal. */
const ELECTION_TIME = 5_000;

const HELP = `
Start every initial member with an empty data directory, the same members, and the manual bootstrap (--bootstrap manual,
or the option bootstrap of an app). Then send this command to one of them. It waits for members that are still starting.
If the cluster exists already, it changes nothing. For this command, --timeout is 30 seconds by default.

Never run it from a start script: after a loss of all directories it would create an empty cluster.
`;

interface Sent {
  /** The node that has the cluster. */
  readonly address: string;
  readonly created: boolean;
}

/** An endpoint that has a cluster already. Another one may have lost its directory, and must not create a second. */
async function findCluster({ client, endpoints }: OnlineCall): Promise<Sent | undefined> {
  const { answers } = await survey(client, endpoints);
  const member = answers.find(
    (each) => 'status' in each && each.status.membership.members.some(({ store }) => store !== undefined),
  );
  return member && { address: member.endpoint, created: false };
}

/** Sends the request to the first endpoint that responds. */
async function send({ connection, endpoints }: OnlineCall, signal: AbortSignal): Promise<Sent> {
  const { transport, credential } = connection;
  let failure: unknown;
  for (const address of endpoints) {
    try {
      const node = await transport.connect(address, { signal });
      try {
        await requestInit(node, { signal, ...(credential !== undefined && { credential }) });
        return { address, created: true };
      } finally {
        await node.close();
      }
    } catch (error) {
      if (error instanceof MethodNotFoundError) return { address, created: false };
      if (!(error instanceof UnavailableError)) throw error;
      failure ??= error;
    }
  }
  throw failure;
}

/**
 * Tries again while nodes are unavailable, and says why once, after `quiet` milliseconds.
 * @throws the last such failure after the timeout.
 */
async function retry<T>(call: OnlineCall, signal: AbortSignal, quiet: number, attempt: () => Promise<T>): Promise<T> {
  let last: RaftError | undefined;
  let noteAt = call.json ? Infinity : performance.now() + quiet;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (signal.aborted) throw last ?? error;
      if (!(error instanceof UnavailableError)) throw error;
      if (performance.now() >= noteAt) {
        noteAt = Infinity;
        call.terminal.note(`raftctl: waiting: ${error.message}`);
      }
      last = error;
    }
    await sleep(PAUSE);
  }
}

/** The status of the node, once it knows a leader. @throws {UnavailableError} until then. */
async function statusWithLeader(
  { client }: OnlineCall,
  { address, created }: Sent,
  signal: AbortSignal,
): Promise<NodeStatus> {
  const status = await client.status(address, { signal }).catch((error: unknown) => {
    // The node starts its groups after it has responded to the request.
    const isStarting = created && error instanceof RaftError && ['GROUP_NOT_FOUND', 'CLOSED'].includes(error.code);
    throw isStarting ? new UnavailableError(error.message, 'not_applied') : error;
  });
  if (status.leader !== undefined && status.membership.members.length > 0) return status;
  const problem = created
    ? `cluster ${status.clusterId} is created, and has no leader yet: a majority of its members must run`
    : `${status.id} does not wait for this command: it has the cluster ${status.clusterId}, but no leader or no part in it. For a ` +
      'new cluster, start every member with an empty directory and the manual bootstrap. If directories were lost, ' +
      'read docs/runbooks/damaged-directory.md';
  throw new UnavailableError(problem, 'not_applied');
}

async function init(call: OnlineCall): Promise<number> {
  const signal = AbortSignal.timeout(call.namedTimeout ?? DEFAULT_TIMEOUT);
  const sent = await retry(call, signal, 0, async () => (await findCluster(call)) ?? (await send(call, signal)));
  const { created } = sent;
  const { clusterId, leader, membership } = await retry(call, signal, ELECTION_TIME, () =>
    statusWithLeader(call, sent, signal),
  );
  const members = membership.members.map(({ id }) => id);
  call.show(
    () => `cluster ${clusterId} ${created ? 'is created' : 'exists already'}: ${members.join(', ')}; ${leader} leads`,
    () => ({ clusterId, created, leader, members }),
  );
  return EXIT.ok;
}

export function initCommand(calls: Calls): Command {
  return new Command('init')
    .description('create the cluster of nodes that wait for it, once')
    .addHelpText('after', HELP)
    .action(calls.online(init, { showsNodes: true }));
}
