import { machine, machineLine } from '../report/report.js';
import { markdownTable } from '../report/table.js';

/** Writes progress to standard error. Only results go to standard output. */
export function logProgress(line: string): void {
  process.stderr.write(`${line}\n`);
}

export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Prints Markdown tables as the benchmark's page shows them, followed by what they were measured with. */
export function printTables(
  tables: readonly string[],
  on = machine(undefined),
  programs: readonly string[] = [],
): void {
  print(`${[...tables, machineLine(on, programs)].join('\n\n')}\n`);
}

export function printTable(header: readonly string[], rows: readonly (readonly string[])[]): void {
  printTables([markdownTable(header, rows)]);
}
