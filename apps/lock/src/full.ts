import { completionCommand } from '@lolraft/cli';
import { addCommands, exitOnOutputError, print } from '@lolraft/cli/internal';
import { serveCommand, snapshotCommand } from '@lolraft/cli/serve';
import type { Command } from 'commander';
import { LOCK, LOCK_BACKUP } from './node-app.js';
import { clientCommands, newProgram } from './program.js';

/** Creates the program with all its commands. Use it for one command line only. */
export function fullProgram(): Command {
  return addCommands(newProgram(), [
    serveCommand(LOCK),
    ...clientCommands(),
    snapshotCommand(LOCK, LOCK_BACKUP),
    completionCommand(print),
  ]);
}

/** Runs this process's command line, which may name any command. */
export async function runFull(): Promise<void> {
  exitOnOutputError();
  await fullProgram().parseAsync();
}
