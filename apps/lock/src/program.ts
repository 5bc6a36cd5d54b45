import { appProgram } from '@lolraft/cli/internal';
import { FULL_VERSION } from '@lolraft/raft-core/internal';
import { healthCommand } from '@lolraft/cli/serve';
import type { Command } from 'commander';
import { adminCommands } from './cli/admin-commands.js';
import { electCommand } from './cli/elect-command.js';
import { inspectCommands } from './cli/inspect-commands.js';
import { runCommand } from './cli/run-command.js';

const HELP = `
Exit codes of the client commands: 0 done; 1 failed; 2 wrong usage; 3 the answer is no. For run and elect, see their help.
Instead of --endpoints, you can set LOCK_ENDPOINTS=ws://host:port,...

Examples:
  lock run nightly-backup -- ./backup.sh
  lock run --try deploy -- make deploy
  lock run --permits 3 crawlers -- ./crawl.sh
  lock elect scheduler --value "$HOSTNAME" -- ./scheduler
  lock elect scheduler
  lock info nightly-backup
  lock break nightly-backup --fencing-token 42
  lock snapshot save backup.lock
`;

/** The program without its commands. */
export function newProgram(): Command {
  const description = 'A replicated lock service: its nodes and its command line.';
  return appProgram({ name: 'lock', description, version: FULL_VERSION, help: HELP });
}

/** The commands that only call a cluster, and so need no server code. */
export function clientCommands(): Command[] {
  return [
    runCommand(),
    electCommand(),
    ...inspectCommands(),
    ...adminCommands(),
    healthCommand({ name: 'lock', variables: 'LOCK' }),
  ];
}
