import type { MigrationReport, ReportedChange } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { warnOnConsole } from '../../open-client.js';

/** The option `print` of `deploy` and `replay`. @throws {InvalidArgumentError} */
export function readPrint(print: unknown = false): boolean {
  if (typeof print !== 'boolean') throw new InvalidArgumentError('print must be true or false');
  return print;
}

/** A test may ignore the reports and drop the log, so the warnings always go to the console. */
export function showReports(reports: readonly MigrationReport[], print: boolean): void {
  for (const { name, milliseconds, changes, warnings } of reports) {
    const lines = changes.length === 0 ? ['no changes'] : changes.map(describeChange);
    if (print) console.log([`migration ${name}: ${formatCount(Math.ceil(milliseconds))} ms`, ...lines].join('\n  '));
    for (const warning of warnings) warnOnConsole(`check the migration ${name}: ${warning}`);
  }
}

/** Such as `table users changed (rows: 2 added, 1 removed)` or `column users.email added in 3 rows`. */
function describeChange({ kind, name, change, rows }: ReportedChange): string {
  const counts = Object.entries(rows ?? {}).filter(([, count]) => count > 0);
  if (counts.length === 0) return `${kind} ${name} ${change}`;
  const totals = counts.map(([how, count]) => `${formatCount(count)} ${how}`);
  if (kind === 'table') return `${kind} ${name} ${change} (rows: ${totals.join(', ')})`;
  const parts = counts.map(([how, count]) => `${how} in ${formatCount(count)} ${count === 1 ? 'row' : 'rows'}`);
  return `${kind} ${name} ${parts.join(', ')}`;
}

function formatCount(count: number): string {
  return count.toLocaleString('en-US');
}
