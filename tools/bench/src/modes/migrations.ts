import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { memoryPauses, sqlitePauses } from '../migrations/pauses.js';
import type { BenchOptions } from '../options.js';
import { comparisonTables } from '../report/comparison.js';
import { machine } from '../report/report.js';
import { markdownTable, significant } from '../report/table.js';
import { print, printTables } from './output.js';

/** Prints for how long migrations pause commands and queries, with this many rows in SQLite. */
export async function migrations(options: BenchOptions, rows: number): Promise<void> {
  const on = machine(undefined);
  const { comparisons, figures } = await sqlitePauses(options, rows);
  figures.push(...(await memoryPauses(options, rows)));
  const lines = figures.map(({ what, lol }) => [what, Number.isInteger(lol) ? String(lol) : significant(lol)]);
  if (options.json) print(JSON.stringify({ machine: on, comparisons, figures }, undefined, 2));
  else printTables([...comparisonTables(comparisons), markdownTable(['', 'lol'], lines)], on, [SQLITE_BINDING]);
}
