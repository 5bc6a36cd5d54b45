import { checkOptionNames, InvalidArgumentError, toMilliseconds } from '@lolraft/raft-core/client/internal';
import type { ReplicationOptions, TimeLimits } from './declaration.js';

export type CheckedTimeLimits = Readonly<Record<keyof TimeLimits, number>>;

/** The default limits. A command that outlasts the election timeout could never commit, nor could its failure. */
const WITH_CHANGES: CheckedTimeLimits = { command: 300, query: 1_000, worker: 60_000 };
const WITH_CALLS: CheckedTimeLimits = { command: Infinity, query: Infinity, worker: Infinity };
/** The range of a limit. The watchdog cannot measure less, and a timer of Node no more. */
const [MIN_LIMIT, MAX_LIMIT] = [50, 2 ** 31 - 1];

/** @throws {InvalidArgumentError} */
export function readTimeLimits(
  mode: 'calls' | 'changes',
  options: ReplicationOptions<never>['timeLimits'] = {},
): CheckedTimeLimits {
  if (Object(options) !== options)
    throw new InvalidArgumentError('timeLimits must be an object, such as { query: 1_000 }');
  checkOptionNames('timeLimits', options, { command: true, query: true, worker: true }, { only: true });
  const defaults = mode === 'changes' ? WITH_CHANGES : WITH_CALLS;
  const read = (name: keyof TimeLimits, value = options[name]): number =>
    value === undefined ? defaults[name] : toMilliseconds(value, `timeLimits.${name}`);
  const limits = { command: read('command'), query: read('query'), worker: read('worker') };
  for (const [name, value] of Object.entries(limits))
    if (value !== Infinity && !(typeof value === 'number' && value >= MIN_LIMIT && value <= MAX_LIMIT))
      throw new InvalidArgumentError(
        `timeLimits.${name} must be Infinity, or ${MIN_LIMIT} to ${MAX_LIMIT} milliseconds, not ${String(value)}`,
      );
  // Every node runs a logged call, and nodes differ in their speed.
  return mode === 'calls' ? { ...limits, command: Infinity } : limits;
}
