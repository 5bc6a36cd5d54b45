import { createHash, randomBytes } from 'node:crypto';
import type { Environment } from '@lolraft/app/internal';
import type { SqlValue } from '../database.js';
import { Connection } from './binding.js';

/** For each time function: the positions of its time values. Modifiers follow them. */
const TIME_VALUES = {
  date: [0],
  time: [0],
  datetime: [0],
  julianday: [0],
  unixepoch: [0],
  strftime: [1],
  timediff: [0, 1],
};
const CURRENT = { current_date: 'date', current_time: 'time', current_timestamp: 'datetime' };
const LOCAL = [
  'total_changes',
  'sqlite_version',
  'sqlite_source_id',
  'sqlite_compileoption_get',
  'sqlite_compileoption_used',
];
const MAX_RANDOM_BYTES = 4 * 1024 * 1024;

/** By binding: a connection that still has SQLite's own functions. */
const originals = new Map<string, Connection>();

/** An argument as SQLite compares it with a keyword: as text, up to a NUL, in any case. */
function keywordOf(value: SqlValue | undefined): string {
  const text = value instanceof Uint8Array ? Buffer.from(value).toString() : String(value);
  return (text.split('\0', 1)[0] as string).toLowerCase();
}

/** Replaces the time and random functions of a connection. That also reaches defaults, triggers and views. */
export class Functions {
  /** The functions that an index or a generated column calls. The present date would damage such an index. */
  indexed = new Set<string>();
  readonly #original: Connection;
  readonly #refused: (what: string, reason: string) => Error;
  #environment: Environment = { now: 0 };
  #draws = 0;

  /** @param refused makes the error for a call that is not allowed. */
  constructor(module: string, connection: Connection, refused: (what: string, reason: string) => Error) {
    this.#refused = refused;
    this.#original = originals.get(module) ?? new Connection(module, ':memory:');
    originals.set(module, this.#original);
    connection.exec('PRAGMA trusted_schema = ON');
    for (const [name, positions] of Object.entries(TIME_VALUES))
      connection.define(name, true, (...values) => this.#time(name, positions, values));
    for (const [name, original] of Object.entries(CURRENT))
      connection.define(name, false, () => this.#call(original, [this.#now]));
    connection.define('random', false, () => this.#random(8).readBigInt64BE());
    connection.define('randomblob', false, (length) =>
      this.#random(Number(length) >= 1 ? Math.trunc(Number(length)) : 1),
    );
    for (const name of LOCAL)
      connection.define(name, false, () => {
        throw this.#refused(`${name}()`, 'it differs between nodes');
      });
  }

  use(environment: Environment): void {
    this.#environment = environment;
    this.#draws = 0;
  }

  get #now(): string {
    return new Date(this.#environment.now).toISOString();
  }

  #time(name: string, positions: readonly number[], values: SqlValue[]): SqlValue {
    if (positions.length === 1 && values.length === positions[0]) values.push('now');
    for (const [position, keyword] of values.map(keywordOf).entries()) {
      if (position > Math.max(...positions) && (keyword === 'localtime' || keyword === 'utc'))
        throw this.#refused(
          `the modifier ${keyword}`,
          "it depends on the node's time zone. Use an offset, such as '+2 hours'",
        );
      if (!positions.includes(position) || !['now', 'subsec', 'subsecond'].includes(keyword)) continue;
      if (this.indexed.has(name))
        throw this.#refused(
          `${name}('now')`,
          `an index or generated column calls ${name}. Pass CURRENT_TIMESTAMP instead`,
        );
      values[position] = this.#now;
      if (keyword !== 'now' && positions.length === 1) values.push('subsec');
    }
    return this.#call(name, values);
  }

  #call(name: string, values: readonly SqlValue[]): SqlValue {
    return this.#original.all(`SELECT ${name}(${values.map(() => '?').join()})`, ...values)[0]?.[0] ?? null;
  }

  #random(length: number): Buffer {
    if (length > MAX_RANDOM_BYTES) throw this.#refused(`randomblob(${length})`, 'the limit is 4 MiB');
    const { seed, index = 0 } = this.#environment;
    if (seed === undefined) return randomBytes(length);
    return createHash('shake256', { outputLength: length })
      .update(`${seed} ${index} ${this.#draws++}`)
      .digest();
  }
}
