import process from 'node:process';
import { connectionOf } from '@lolraft/cli';
import { exitOnOutputError, processTerminal } from '@lolraft/cli/internal';
import { onlineCommands } from './online/index.js';
import { runProgram } from './program.js';

/** Runs the command line if it names an online command, and returns whether it did. `full.ts` runs the others. */
export async function runClient(): Promise<boolean> {
  exitOnOutputError();
  const context = { terminal: processTerminal, connect: connectionOf };
  const code = await runProgram(process.argv.slice(2), context, onlineCommands, false);
  if (code === undefined) return false;
  process.exitCode = code;
  return true;
}
