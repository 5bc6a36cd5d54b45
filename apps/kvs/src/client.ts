import { runIfCalled } from '@lolraft/cli/internal';
import { clientCommands, newProgram } from './program.js';

/** Runs the command line if it names a client command, and returns whether it did. `full.ts` runs the others. */
export function runClient(): Promise<boolean> {
  return runIfCalled(newProgram(), clientCommands());
}
