import { UsageError } from '@lolraft/tool-process-kit';
import { failureText } from '../errors.js';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import { type Figures, PARTS, resultOf } from '../links/parts.js';
import type { BenchOptions, LinkSide, LinksPart } from '../options.js';
import { machine } from '../report/report.js';
import { markdownTable, significant } from '../report/table.js';
import { logProgress, print, printTables } from './output.js';

interface MeasuredRow {
  readonly what: string;
  readonly figures: Figures;
  readonly goal: string;
  readonly result: string;
}

function cell(figure = NaN): string {
  if (Number.isNaN(figure)) return 'fails';
  return Number.isInteger(figure) ? String(figure) : significant(figure);
}

/** A failed measurement sets the exit code, and the others still run. */
async function measurePart(part: LinksPart, sides: readonly LinkSide[], options: BenchOptions): Promise<MeasuredRow[]> {
  // No other mode loads gRPC.
  const { SIDES } = await import('../links/sides.js');
  const { measure, rows } = PARTS[part];
  const measured = new Map<LinkSide, number[]>();
  for (const side of sides) {
    try {
      const figures = await measure(SIDES[side], options);
      measured.set(side, figures);
      logProgress(`${part}, ${side}: ${figures.map(cell).join(', ')}`);
    } catch (error) {
      logProgress(`${part}, ${side}: ${failureText(error)}`);
      process.exitCode = 1;
    }
  }
  return rows.map((row, i) => {
    const figures = Object.fromEntries(sides.map((side) => [side, measured.get(side)?.[i] ?? NaN]));
    return { what: row.what, figures, goal: row.goal, result: resultOf(row, figures) };
  });
}

/** Prints how kvs and etcd do on long and slow links, as a Markdown table for each part. */
export async function links(options: BenchOptions, parts: readonly LinksPart[]): Promise<void> {
  const version = etcdVersion();
  const sides = options.sides.filter((side) => side !== 'etcd' || version !== undefined);
  if (sides.length < options.sides.length) logProgress('etcd is not installed here (in Debian: etcd-server)');
  if (sides.length === 0) throw new UsageError('nothing is left to measure');
  const on = machine(version);
  const rows: MeasuredRow[] = [];
  for (const part of parts) {
    const own = await measurePart(part, sides, options);
    rows.push(...own);
    const lines = own.map((row) => [row.what, ...sides.map((side) => cell(row.figures[side])), row.goal, row.result]);
    if (!options.json) printTables([markdownTable(['', ...sides, 'goal', 'result'], lines)], on);
  }
  if (options.json) print(JSON.stringify({ machine: on, rows }, undefined, 2));
}
