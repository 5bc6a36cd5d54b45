import { milliseconds, missingUnitNote, processTerminal, wholeNumber } from '@lolraft/cli/internal';
import type { Lock, LockClient } from '@lolraft/lock-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { Command, Option } from 'commander';
import { runHolding } from './run-holding.js';
import { addClientOptions, type ClientOptions, reportFailure } from './session.js';

/** Timing options of commands that run a child process. */
export interface HoldOptions extends ClientOptions {
  readonly ttl: string;
  readonly grace: string;
  readonly wait?: string;
  readonly try?: true;
}

interface RunOptions extends HoldOptions {
  readonly shared?: true;
  readonly exclusive?: true;
  readonly permits?: string;
  readonly weight?: string;
  readonly atLeast?: string;
}

export const RUN_HELP = `
The command gets LOL_LOCK_NAME and LOL_LOCK_TOKEN in its environment. The token grows with each holder. Whatever the command writes
to should refuse a smaller token than it has seen: a paused command can go on writing after it has lost the lock.

Signals are forwarded to the command. At SIGTERM, if the lock is lost, or if lock dies, the command and all processes that it has
started get SIGTERM, and SIGKILL after the time of --grace. So do those that are left when another signal ends the command. The
lock is released only after they have ended. A normal exit kills nothing. A signal before the command starts cancels the wait.
If lock dies or is cut off, the next holder begins after the sum of --ttl and --grace.

Windows has no signals: the command and the processes below it are killed at once. Start a batch file with cmd /c.

Exit codes: that of the command, or 128 plus the number of the signal that ended it;
   2  wrong usage
  69  the cluster did not respond, or refused
  75  others hold the lock
  76  the lock was lost while the command ran
 126  the command cannot be run
 127  there is no such command
`;

export function addHoldOptions(command: Command): Command {
  return addClientOptions(command)
    .option('--ttl <time>', 'time without a renewal after which the lock is lost: milliseconds, or as 30s', '10s')
    .option('--grace <time>', 'time for the processes of the command to end, between SIGTERM and SIGKILL', '5s')
    .option('--wait <time>', 'longest time to wait (default: no limit)')
    .addOption(new Option('--try', 'do not wait').conflicts('wait'));
}

/**
 * Prints a note for each duration without a unit, except with `--json`, which keeps stderr as JSON. Call this after
 * validation, so that an invalid duration prints only its error.
 */
export function noteMissingUnits({ json, ttl, grace, wait, atLeast }: HoldOptions & Pick<RunOptions, 'atLeast'>): void {
  if (json === true) return;
  for (const [flag, text] of Object.entries({ ttl, grace, wait, 'at-least': atLeast })) {
    const note = text === undefined ? undefined : missingUnitNote(text);
    if (note !== undefined) processTerminal.note(`lock: --${flag} ${note}`);
  }
}

export function parseHoldOptions(options: HoldOptions): {
  readonly options: HoldOptions;
  readonly ttl: number;
  readonly grace: number;
  readonly wait: { readonly wait?: number };
} {
  const wait =
    options.try === true ? 0 : options.wait === undefined ? undefined : milliseconds(options.wait, 'wait', 0);
  return {
    options,
    ttl: milliseconds(options.ttl, 'ttl'),
    grace: milliseconds(options.grace, 'grace', 0),
    wait: wait === undefined ? {} : { wait },
  };
}

function acquire(
  client: LockClient,
  name: string,
  options: RunOptions,
  acquireOptions: { readonly wait?: number; readonly atLeastFor?: number; readonly signal: AbortSignal },
): Promise<Lock> {
  if (options.permits !== undefined) {
    const permits = wholeNumber(options.permits, 'permits');
    return client.semaphore(name, { ...acquireOptions, permits, weight: wholeNumber(options.weight ?? '1', 'weight') });
  }
  if (options.shared === true) return client.readLock(name, acquireOptions);
  if (options.exclusive === true) return client.writeLock(name, acquireOptions);
  return client.acquire(name, acquireOptions);
}

export function runCommand(): Command {
  return addHoldOptions(new Command('run').description('run a command while holding a lock'))
    .argument('<name>', 'name of the lock')
    .argument('<command...>', 'command to run, after --')
    .addOption(new Option('--shared', 'take a read-write lock for reading').conflicts(['exclusive', 'permits']))
    .addOption(new Option('--exclusive', 'take a read-write lock for writing').conflicts(['permits']))
    .option('--permits <n>', 'take permits of a semaphore that has this many')
    .option('--weight <n>', 'how many permits to take (default: 1)')
    .option('--at-least <time>', 'keep the lock at least this long, such as 30s, even if the command ends sooner')
    .addHelpText('after', RUN_HELP)
    .action(async (name: string, command: readonly string[], options: RunOptions) => {
      await reportFailure(options.json === true, async () => {
        if (options.weight !== undefined && options.permits === undefined)
          throw new InvalidArgumentError('--weight needs --permits, which says how many the semaphore has');
        const { wait, ...holdOptions } = parseHoldOptions(options);
        const atLeast = options.atLeast === undefined ? {} : { atLeastFor: milliseconds(options.atLeast, 'at-least') };
        return runHolding({
          ...holdOptions,
          command,
          acquire: (client, signal) => {
            noteMissingUnits(options);
            return acquire(client, name, options, { ...wait, ...atLeast, signal });
          },
        });
      });
    });
}
