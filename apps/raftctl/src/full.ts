import process from 'node:process';
import { connectionOf } from '@lolraft/cli';
import { exitOnOutputError, processTerminal } from '@lolraft/cli/internal';
import { run } from './run.js';

/** Runs the command line with all commands loaded. */
export async function runFull(): Promise<void> {
  exitOnOutputError();
  process.exitCode = await run(process.argv.slice(2), { terminal: processTerminal, connect: connectionOf });
}
