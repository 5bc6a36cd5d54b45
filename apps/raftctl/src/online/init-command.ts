import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli-kit';
import { MethodNotFoundError, type RaftError, UnavailableError } from '@lolraft/raft-core';
import { requestInit } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';

/** Milliseconds: the whole command unless --timeout is given, and the pause between two tries. */
const DEFAULT_TIMEOUT = 30_000;
const PAUSE = 200;

const HELP = `
Start every initial member with an empty data directory, the same members, and the manual bootstrap (--bootstrap manual,
or the option bootstrap of an app). Then send this command to one of them. It waits for members that are still starting.
If the cluster exists already, it changes nothing.

Never run it from a start script: after a loss of all directories it would create an empty cluster.
`;

/** Sends the request to the first endpoint that responds. Returns whether that node has created the cluster. */
async function send({ connection, endpoints }: OnlineCall, signal: AbortSignal): Promise<boolean> {
  const { transport, credential } = connection;
  let failure: unknown;
  for (const address of endpoints) {
    try {
      const node = await transport.connect(address, { signal });
      try {
        await requestInit(node, { signal, ...(credential !== undefined && { credential }) });
        return true;
      } finally {
        await node.close();
      }
    } catch (error) {
      if (error instanceof MethodNotFoundError) return false;
      if (!(error instanceof UnavailableError)) throw error;
      failure ??= error;
    }
  }
  throw failure;
}

/** Tries again while nodes are unavailable, and says why once. @throws the last such failure after the timeout. */
async function retry<T>(call: OnlineCall, signal: AbortSignal, attempt: () => Promise<T>): Promise<T> {
  let last: RaftError | undefined;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (signal.aborted) throw last ?? error;
      if (!(error instanceof UnavailableError)) throw error;
      if (last === undefined && !call.json) call.terminal.note(`raftctl: waiting: ${error.message}`);
      last = error;
    }
    await sleep(PAUSE);
  }
}

async function init(call: OnlineCall): Promise<number> {
  const signal = AbortSignal.timeout(call.namedTimeout ?? DEFAULT_TIMEOUT);
  const created = await retry(call, signal, () => send(call, signal));
  const { clusterId, leader, membership } = await call.client.status(undefined, { signal, timeout: DEFAULT_TIMEOUT });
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
