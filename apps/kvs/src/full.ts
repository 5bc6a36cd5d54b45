import { completionCommand } from '@lolraft/cli';
import { addCommands, exitOnOutputError, print } from '@lolraft/cli/internal';
import { serveCommand, snapshotCommand } from '@lolraft/cli/serve';
import type { Command } from 'commander';
import { serveWithoutSettings } from './cli/development.js';
import { KVS, KVS_BACKUP } from './node-app.js';
import { clientCommands, newProgram } from './program.js';

/** The program with all of its commands, for one command line. */
export function fullProgram(): Command {
  return addCommands(newProgram(), [
    serveWithoutSettings(serveCommand(KVS)),
    ...clientCommands(),
    snapshotCommand(KVS, KVS_BACKUP),
    completionCommand(print),
  ]);
}

/** Runs the command line of this process, with all commands available. */
export async function runFull(): Promise<void> {
  exitOnOutputError();
  await fullProgram().parseAsync();
}
