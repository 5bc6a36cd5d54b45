import { appProgram } from '@lolraft/cli/internal';
import { FULL_VERSION } from '@lolraft/raft-core/internal';
import { healthCommand } from '@lolraft/cli/serve';
import type { Command } from 'commander';
import { bulkCommands } from './cli/bulk-commands.js';
import { dataCommands } from './cli/data-commands.js';
import { defragCommand } from './cli/defrag-command.js';
import { historyCommand } from './cli/history-command.js';
import { leaseCommand } from './cli/lease-commands.js';
import { statusCommand } from './cli/status-command.js';
import { txnCommand } from './cli/txn-command.js';
import { watchCommand } from './cli/watch-command.js';

const HELP = `
Exit codes of the client commands: 0 done; 1 failed; 2 wrong usage; 3 the key does not exist, or was not as expected.
Instead of --endpoints, you can set KVS_ENDPOINTS=ws://host:port,...

Examples:
  kvs serve                 a single node for development; the other commands find it
  kvs put greeting hello
  kvs get greeting
  kvs range --prefix user/ --limit 10
  kvs cas greeting hi --expect hello
  kvs watch --prefix user/
  kvs put worker/1 busy --lease $(kvs lease grant 30s)
  kvs status --watch
  kvs snapshot save backup.kvs
`;

/** The program without its commands. */
export function newProgram(): Command {
  const description = 'A replicated key-value server: its nodes and its command line.';
  return appProgram({ name: 'kvs', description, version: FULL_VERSION, help: HELP });
}

/** The client commands. They load no server code. */
export function clientCommands(): Command[] {
  return [
    ...dataCommands(),
    txnCommand(),
    watchCommand(),
    leaseCommand(),
    historyCommand(),
    defragCommand(),
    ...bulkCommands(),
    statusCommand(),
    healthCommand({ name: 'kvs', variables: 'KVS' }),
  ];
}
