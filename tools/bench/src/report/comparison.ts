import type { Comparison, Pair } from '../load/pairs.js';
import { markdownTable, significant } from './table.js';

/** The first three column titles of a table: the figure, and the two sides. */
export type Titles = readonly [string, string, string];

export interface ComparisonRow extends Comparison {
  readonly titles: Titles;
  readonly what: string;
  readonly p99?: Pair | undefined;
  readonly snapshots?: Pair | undefined;
}

const DETAILS = [
  { field: 'p99', title: 'p99 ms', format: significant },
  { field: 'snapshots', title: 'snapshots', format: (count: number) => (Number.isNaN(count) ? '-' : String(count)) },
] as const;

/** The ratio over all rounds, with the lowest and the highest of a round. */
export function ratioText({ lol, other, ratios }: Comparison): string {
  const range = [Math.min(...ratios), Math.max(...ratios)].map(significant).join(' to ');
  return significant(lol / other) + (ratios.length > 1 ? ` (${range})` : '');
}

export function pairText(pair: Pair | undefined, format: (value: number) => string = significant): string {
  return pair === undefined ? '' : `${format(pair.lol)} / ${format(pair.other)}`;
}

/** One Markdown table for the rows with the same titles. */
export function comparisonTables(all: readonly ComparisonRow[]): string[] {
  return [...new Map(all.map(({ titles }) => [titles.join(), titles]))].map(([key, titles]) => {
    const rows = all.filter((row) => row.titles.join() === key);
    const details = DETAILS.filter(({ field }) => rows.some((row) => row[field] !== undefined));
    return markdownTable(
      [...titles, 'ratio', ...details.map(({ title }) => title)],
      rows.map((row) => [
        row.what,
        significant(row.lol),
        significant(row.other),
        ratioText(row),
        ...details.map(({ field, format }) => pairText(row[field], format)),
      ]),
    );
  });
}
