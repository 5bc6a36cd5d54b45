import process from 'node:process';
import { LocalFailure } from './local-failure.js';
import { raise } from './signals.js';

/** Sets the exit code to the result of `run`. Prints a `LocalFailure` without a stack trace. */
export async function runLocal(run: () => Promise<number>): Promise<void> {
  // Stop the cluster if its output loses its reader, as when a terminal is closed.
  let hasReader = true;
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', () => {
      if (hasReader) raise('SIGHUP');
      hasReader = false;
    });
  }
  try {
    process.exitCode = await run();
  } catch (error) {
    if (!(error instanceof LocalFailure)) throw error;
    console.error(`\n${error.message}`);
    process.exitCode = 1;
  }
}
