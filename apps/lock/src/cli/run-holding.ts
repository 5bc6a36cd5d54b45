import { EXIT } from '@lolraft/cli';
import { describeFailure, isUserFacing } from '@lolraft/cli/internal';
import { type Lock, type LockClient, NotAcquiredError } from '@lolraft/lock-client';
import { onAbort } from '@lolraft/raft-core/internal';
import { Child, CommandError } from './child.js';
import { RUN_EXIT } from './exit-codes.js';
import { Interruptions } from './interruptions.js';
import { type ClientOptions, clientOf, PROGRAM, printNote } from './session.js';

export interface RunHoldingOptions {
  readonly options: ClientOptions;
  /** How long the session lives without a keep-alive, in milliseconds. */
  readonly ttl: number;
  /** Milliseconds between SIGTERM and SIGKILL. */
  readonly grace: number;
  readonly acquire: (client: LockClient, signal: AbortSignal) => Promise<Lock>;
  readonly command: readonly string[];
}

/** Acquires a lock and runs a command while holding it. @returns the exit code. */
export async function runHolding(run: RunHoldingOptions): Promise<number> {
  const json = run.options.json === true;
  using interruptions = new Interruptions();
  try {
    await using client = clientOf(run.options, { ttl: run.ttl, grace: run.grace });
    const lock = await run.acquire(client, interruptions.signal);
    return await runAndRelease(lock, run, interruptions);
  } catch (error) {
    if (interruptions.exitCode !== undefined) return interruptions.exitCode;
    if (!isUserFacing(error)) throw error;
    printNote(describeFailure(PROGRAM, error, json));
    if (error instanceof NotAcquiredError) return RUN_EXIT.notAcquired;
    if (error instanceof CommandError) return error.exitCode;
    return error.code === 'INVALID_ARGUMENT' ? EXIT.usage : RUN_EXIT.unavailable;
  }
}

/** Runs the command, then releases the lock. Ends its processes if the lock is lost. @returns the exit code. */
export async function runAndRelease(
  lock: Lock,
  { command, grace, options }: Pick<RunHoldingOptions, 'command' | 'grace' | 'options'>,
  interruptions: Interruptions,
): Promise<number> {
  const { signal } = lock;
  // Last check before the command starts: reading `token` throws if the lock is lost.
  const env = { LOL_LOCK_NAME: lock.name, LOL_LOCK_TOKEN: String(lock.token) };
  interruptions.signal.throwIfAborted();
  const child = await Child.start(command, {
    env,
    grace,
    warn: (warning) => printNote(options.json === true ? JSON.stringify({ warning }) : `lock: ${warning}`),
  });
  interruptions.forwardTo(child);
  const lost = new Promise<void>((resolve) => onAbort(signal, () => resolve()));
  await Promise.race([child.ended, lost]);
  // `isHeld` also notices a loss while this process was paused.
  const isLost = !lock.isHeld;
  try {
    if (isLost) {
      child.terminate();
      report(signal.reason, options);
    }
  } finally {
    // Both a release and the end of the session let the next holder begin, so both wait for the command's processes.
    await child.finish();
  }
  if (signal.aborted) {
    // The lock can also be lost during the grace.
    if (!isLost) report(signal.reason, options);
    // The next holder need not wait for the rest of the grace.
    await lock[Symbol.asyncDispose]();
    return RUN_EXIT.lost;
  }
  interruptions.commandEnded();
  await lock.release({ signal: interruptions.signal }).catch((error: unknown) => {
    // If the release fails, the lock is freed when the session ends.
    if (!interruptions.signal.aborted) report(error, options);
  });
  return child.ended;
}

function report(error: unknown, options: ClientOptions): void {
  if (!isUserFacing(error)) throw error;
  printNote(describeFailure(PROGRAM, error, options.json === true));
}
