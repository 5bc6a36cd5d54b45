import { commandProcess } from './command-process.js';
import { runToExit } from './exit.js';
import { processTerminal } from './terminal.js';

/** Like `runToExit`, but sets the exit code of the command's process, and reports a failure on its standard error. */
export async function runCommand(program: string, json: boolean, run: () => Promise<number>): Promise<void> {
  commandProcess().exitCode = await runToExit(program, json, (line) => processTerminal.note(line), run);
}
