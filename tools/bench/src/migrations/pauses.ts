// Measures for how long each kind of migration pauses the calls of a cluster.
import { logProgress } from '../modes/output.js';
import type { BenchOptions } from '../options.js';
import type { ComparisonRow, Titles } from '../report/comparison.js';
import { median } from '../report/summary.js';
import { significant } from '../report/table.js';
import { Deployment } from './deployment.js';
import { PlainDatabase } from './plain-database.js';
import type { Pause } from './probe.js';

/** The smaller database, and the state in memory, have this share of the rows. */
const SMALL_SHARE = 1 / 10;
const MEMORY_SHARE = 1 / 4;

type Options = Pick<BenchOptions, 'data' | 'rounds'>;

/** A figure that is compared with nothing. */
export interface Figure {
  readonly what: string;
  readonly lol: number;
}

export interface Pauses {
  readonly comparisons: ComparisonRow[];
  readonly figures: Figure[];
}

/** The medians of the rounds. */
function compare(titles: Titles, what: string, lol: readonly number[], other: readonly number[]): ComparisonRow {
  const ratios = lol.map((value, round) => value / (other[round] ?? NaN));
  return { titles, what, lol: median(lol), other: median(other), ratios };
}

function valuesOf(pauses: readonly Pause[], field: keyof Pause): number[] {
  return pauses.map((pause) => pause[field]);
}

function logged(what: string, pause: Pause): Pause {
  logProgress(`${what}: commands wait ${significant(pause.commands)} ms, queries ${significant(pause.queries)} ms`);
  return pause;
}

/** A new column of an empty table, a statement that rewrites all rows, and a new index. */
export async function sqlitePauses(options: Options, rows: number): Promise<Pauses> {
  const { data, rounds } = options;
  await using large = await Deployment.start(data, []);
  await large.fill(rows);
  const applied: string[] = [];
  const comparisons = await columnPauses(options, large, rows, applied);
  using plain = new PlainDatabase(data, rows);
  const titles = [`ms with ${significant(rows)} rows`, 'lol', 'its SQL on plain SQLite'] as const;
  const measure = async (what: string, sqlOf: (round: number) => string): Promise<Pause[]> => {
    const pauses: Pause[] = [];
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      times.push(plain.time(sqlOf(round)));
      applied.push(sqlOf(round));
      pauses.push(logged(what, await large.deploy(applied)));
    }
    for (const calls of ['queries', 'commands'] as const)
      comparisons.push(compare(titles, `${what}: ${calls} wait`, valuesOf(pauses, calls), times));
    return pauses;
  };
  await measure('all rows rewritten', () => 'UPDATE comments SET likes = likes + 1');
  const indexes = await measure('new index', (round) => `CREATE INDEX by_body_${round} ON comments (body)`);
  const served = median(valuesOf(indexes, 'served'));
  return { comparisons, figures: [{ what: 'new index: queries served while commands wait', lol: served }] };
}

/** Deploys to a smaller cluster and to `large` in turn. Adds the migrations to `applied`. */
async function columnPauses(
  { data, rounds }: Options,
  large: Deployment,
  rows: number,
  applied: string[],
): Promise<ComparisonRow[]> {
  const fewRows = Math.round(rows * SMALL_SHARE);
  await using small = await Deployment.start(data, []);
  await small.fill(fewRows);
  for (const each of [small, large]) await each.untilIdle();
  const [beside, besideFew]: [Pause[], Pause[]] = [[], []];
  const sides = [[small, fewRows, besideFew] as const, [large, rows, beside] as const];
  for (let round = 0; round < rounds; round++) {
    applied.push(`ALTER TABLE settings ADD value${round} TEXT`);
    for (const [deployment, count, pauses] of sides)
      pauses.push(logged(`new column beside ${count} rows`, await deployment.deploy(applied)));
    // Neither side is always the second.
    sides.reverse();
  }
  const titles = ['ms', `beside ${significant(rows)} rows`, `beside ${significant(fewRows)} rows`] as const;
  return (['queries', 'commands'] as const).map((calls) =>
    compare(titles, `new column: ${calls} wait`, valuesOf(beside, calls), valuesOf(besideFew, calls)),
  );
}

/** A migration with `rows` that changes each row of a state in memory. */
export async function memoryPauses({ data, rounds }: Options, sqliteRows: number): Promise<Figure[]> {
  const rows = Math.round(sqliteRows * MEMORY_SHARE);
  const what = `${significant(rows)} rows in memory`;
  await using deployment = await Deployment.start(data, 0);
  await deployment.fill(rows);
  await deployment.untilIdle();
  const pauses: Pause[] = [];
  for (let round = 1; round <= rounds; round++) pauses.push(logged(what, await deployment.deploy(round)));
  const commands = median(valuesOf(pauses, 'commands'));
  return [
    { what: `${what}: ms that queries wait`, lol: median(valuesOf(pauses, 'queries')) },
    { what: `${what}: ms that commands wait`, lol: commands },
    { what: `${what}: rows/s`, lol: (1_000 * rows) / commands },
  ];
}
