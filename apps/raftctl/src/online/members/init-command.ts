import { EXIT } from '@lolraft/cli';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { ClusterInit, type InitResult } from './cluster-init.js';

/** Milliseconds for the whole command, unless --timeout is given. */
const DEFAULT_TIMEOUT = 30_000;

const HELP = `
Start every initial member with an empty data directory, the same members, and the manual bootstrap (--bootstrap manual,
or the option bootstrap of an app). Then send this command to one of them. It waits for members that are still starting.
If the cluster exists already, it changes nothing. For this command, --timeout is 30 seconds by default.

Never run it from a start script: after a loss of all directories it would create an empty cluster.
`;

function linesOf({ clusterId, created, restored, leader, members }: InitResult): string[] {
  const state = created ? `is created${restored ? ' from a backup' : ''}` : 'exists already';
  const lead = leader === undefined ? 'no leader is known yet: see "raftctl status"' : `${leader} leads`;
  const line = `cluster ${clusterId} ${state}: ${members.join(', ')}; ${lead}`;
  if (created || !restored) return [line];
  return [
    line,
    'it began with a backup earlier, and nothing was restored now. To restore again, start every member with an ' +
      'empty data directory',
  ];
}

async function init(call: OnlineCall): Promise<number> {
  const result = await new ClusterInit(call, AbortSignal.timeout(call.namedTimeout ?? DEFAULT_TIMEOUT)).run();
  call.show(
    () => linesOf(result),
    () => result,
  );
  return EXIT.ok;
}

export function initCommand(calls: Calls): Command {
  return new Command('init')
    .description('create the cluster of nodes that wait for it, once')
    .addHelpText('after', HELP)
    .action(calls.online(init, { showsNodes: true }));
}
