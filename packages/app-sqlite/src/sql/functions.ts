import { createHash, randomBytes } from 'node:crypto';
import type { Environment } from '@lolraft/app/internal';
import type { SqlValue } from '../database.js';
import { Connection, type NativeStatement } from './binding.js';
import { calledNames, guardTimeCalls, hasRandom, TIME_VALUES } from './time-calls.js';
import { hasWord } from './tokens.js';

export type AppStatement = Pick<NativeStatement, 'run' | 'get' | 'all' | 'iterate' | 'columns' | 'reader'>;

export const CREATE_RESET_TABLE = 'CREATE TEMP TABLE _lol_reset (id INTEGER PRIMARY KEY)';
/** Gives `last_insert_rowid()` and `changes()` values that do not depend on earlier commands. */
export const RESET_COUNTERS = 'REPLACE INTO _lol_reset VALUES (0)';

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

/** SQLite compares an argument with a keyword as text, up to a NUL, in any case. */
const KEYWORD = /^(now|subsec|subsecond|localtime|utc)(?:\0|$)/i;

function keywordOf(value: SqlValue): string | undefined {
  const text = value instanceof Uint8Array ? Buffer.from(value).toString() : value;
  return typeof text === 'string' ? KEYWORD.exec(text)?.[1]?.toLowerCase() : undefined;
}

/** Makes the time and random functions of a connection deterministic. All of the app's SQL must pass through it. */
export class Functions {
  /** The functions that an index or a generated column calls. The present date would damage such an index. */
  indexed = new Set<string>();
  /** The number of random values since `use`. */
  draws = 0;
  /** Whether a statement has read the clock or a random number since `use`. */
  isTimed = false;
  /** Called before each date and random value. A throw stops the statement. */
  onCall: (() => void) | undefined;
  readonly #connection: Connection;
  readonly #original: Connection;
  /** The time functions that are still SQLite's own. No binding can restore one. */
  readonly #builtIn = new Set(TIME_VALUES.keys());
  /** The statements of `#original`, by function and number of arguments. */
  readonly #calls: Record<string, NativeStatement[]> = {};
  readonly #refused: (what: string, reason: string) => Error;
  #environment: Environment = { now: 0 };

  /** @param refused makes the error for a call that is not allowed. */
  constructor(module: string, connection: Connection, refused: (what: string, reason: string) => Error) {
    this.#connection = connection;
    this.#refused = refused;
    this.#original = originals.get(module) ?? new Connection(module, ':memory:');
    originals.set(module, this.#original);
    connection.exec('PRAGMA trusted_schema = ON');
    for (const name of TIME_VALUES.keys()) this.#defineTime(`_lol_${name}`, name);
    for (const [name, original] of Object.entries(CURRENT))
      connection.define(name, false, () => this.#call(original, [this.#readClock()]));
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
    this.draws = 0;
    this.isTimed = false;
  }

  /** Replaces the time functions in a statement of the schema. No guard reaches a default, a trigger or a view. */
  addSchema(sql: string): void {
    this.#replace(hasWord(sql, 'view') && hasRandom(sql) ? [...this.#builtIn] : calledNames(sql));
  }

  /** Prepares a statement of the app. One that changes the schema needs `addSchema` first. */
  prepare(sql: string): AppStatement {
    const connection = this.#connection;
    const names = calledNames(sql).filter((name) => this.#builtIn.has(name));
    if (names.length === 0) return connection.prepare(sql);
    // The unguarded statement has the errors and the column names of the app's text.
    const original = this.#prepareOriginal(sql, names);
    const guarded = guardTimeCalls(sql, names);
    let statement: NativeStatement;
    try {
      statement = connection.prepare(guarded.sql);
    } catch {
      // A name is no function, as in `WITH time (t) AS`. Any other error occurs again.
      this.#replace(names);
      return connection.prepare(sql);
    }
    const repeated = (values: SqlValue[]): SqlValue[] => guarded.parameters.map((position) => values[position] ?? null);
    return {
      reader: original.reader !== false,
      columns: () => original.columns(),
      run: (...values) => statement.run(...repeated(values)),
      get: (...values) => statement.get(...repeated(values)),
      all: (...values) => statement.all(...repeated(values)),
      iterate: (...values) => statement.iterate(...repeated(values)),
    };
  }

  #prepareOriginal(sql: string, names: readonly string[]): NativeStatement {
    try {
      return this.#connection.prepare(sql);
    } catch (error) {
      if (!names.includes('timediff')) throw error;
      // Another node may have replaced `timediff`, and then counts its arguments only when it is called.
      this.#replace(['timediff']);
      return this.#connection.prepare(sql);
    }
  }

  #replace(names: readonly string[]): void {
    for (const name of names) {
      if (this.#builtIn.has(name)) this.#defineTime(name, name);
      this.#builtIn.delete(name);
    }
  }

  #defineTime(alias: string, name: string): void {
    const positions = TIME_VALUES.get(name) ?? [];
    this.#connection.define(alias, true, (...values) => this.#time(name, positions, values));
  }

  #markTimed(): void {
    this.isTimed = true;
    this.#environment.query?.reads?.now();
  }

  #readClock(): string {
    this.#markTimed();
    return new Date(this.#environment.now).toISOString();
  }

  #time(name: string, positions: readonly number[], values: SqlValue[]): SqlValue {
    if (positions.length === 1 && values.length === positions[0]) values.push('now');
    for (const [position, keyword] of values.map(keywordOf).entries()) {
      if (keyword === undefined) continue;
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
      values[position] = this.#readClock();
      if (keyword !== 'now' && positions.length === 1) values.push('subsec');
    }
    return this.#call(name, values);
  }

  #call(name: string, values: readonly SqlValue[]): SqlValue {
    this.onCall?.();
    const statements = (this.#calls[name] ??= []);
    const statement = (statements[values.length] ??= this.#original.prepare(
      `SELECT ${name}(${values.map(() => '?').join()})`,
    ));
    return statement.get(...values)?.[0] ?? null;
  }

  #random(length: number): Buffer {
    this.onCall?.();
    if (length > MAX_RANDOM_BYTES) throw this.#refused(`randomblob(${length})`, 'the limit is 4 MiB');
    this.#markTimed();
    const { seed, index = 0, seedIndex = index } = this.#environment;
    if (seed === undefined) return randomBytes(length);
    return createHash('shake256', { outputLength: length })
      .update(`${seed} ${seedIndex} ${this.draws++}`)
      .digest();
  }
}
