import { checkInput, decode, encode, migrationsText, taskError } from '@lolraft/app/internal';
import { show } from '../difference.js';
import { AppTestError } from '../errors.js';
import { type Loss, memoryProbe } from './memory-probe.js';
import { functionOf } from './probe.js';
import { sqlProbe } from './sql-probe.js';
import type { StateCopy } from './state-copy.js';
import { type Call, UsedCalls } from './used-calls.js';

export const REMOVE_LATER =
  'It runs on that data during a deploy and after a rollback: add now, and remove in a later deploy';

/** The calls that need no input from a test: those of functions without one, and of waiting timers. */
export function impliedCalls({ app, machine }: StateCopy): Call[] {
  const calls = new UsedCalls();
  for (const [kind, functions] of [
    ['command', app.commands],
    ['query', app.queries],
  ] as const)
    for (const [name, { length }] of Object.entries(functions))
      if (length === 1) calls.add({ kind, name, input: '', after: 0 });
  for (const task of machine.tasks.values()) {
    if (task.kind !== 'timer' || taskError(app, task) !== undefined) continue;
    const input = encode(checkInput(app.input, task.name, decode(task.input)), () => `the timer for ${task.name}`);
    calls.add({ kind: 'command', name: task.name, input, after: 0 });
  }
  return calls.list();
}

/**
 * Runs calls with the build of `before` on `after`, which is the same state after more migrations.
 * @param known see `memoryProbe`.
 * @throws {AppTestError} `MIGRATION_FAILED`, with one problem for each function that does not fit.
 */
export async function checkOldCode(
  before: StateCopy,
  after: StateCopy,
  calls: readonly Call[],
  advice: string,
  known: Loss[] = [],
): Promise<void> {
  const probe = before.machine.usesEngine ? sqlProbe(before, after) : memoryProbe(before, after, known);
  const problems = new Map<string, string>();
  for (const call of new Map(calls.map((each) => [`${each.name} ${each.input}`, each])).values()) {
    const { kind, name, input } = call;
    const problem = problems.has(name) || functionOf(before.app, call) === undefined ? undefined : await probe(call);
    if (problem !== undefined)
      problems.set(name, `\n  the ${kind} ${name}(${input === '' ? '' : show(decode(input))}) ${problem}`);
  }
  if (problems.size === 0) return;
  const added = after.machine.meta.migrations?.slice(before.machine.meta.migrations?.length) ?? [];
  throw new AppTestError(
    'MIGRATION_FAILED',
    `the older build does not fit the data after ${migrationsText(added)}:` +
      `${[...problems.values()].join('')}\n${advice}`,
  );
}
