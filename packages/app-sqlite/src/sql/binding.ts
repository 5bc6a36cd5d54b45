import type { SqlValue } from '../database.js';
import { nodeRequire } from '../installed.js';

/** A statement of either binding. Rows are arrays. An integer is a `bigint`, and a real is a `number`. */
export interface NativeStatement {
  run(...values: SqlValue[]): { readonly changes: number | bigint; readonly lastInsertRowid: bigint };
  get(...values: SqlValue[]): SqlValue[] | undefined;
  all(...values: SqlValue[]): SqlValue[][];
  iterate(...values: SqlValue[]): IterableIterator<SqlValue[]>;
  columns(): readonly { readonly name: string }[];
  // better-sqlite3
  readonly reader?: boolean;
  safeIntegers?(on: boolean): void;
  raw?(on: boolean): void;
  // node:sqlite
  setReadBigInts?(on: boolean): void;
  setReturnArrays?(on: boolean): void;
}

interface NativeDatabase {
  prepare(sql: string): NativeStatement;
  exec(sql: string): void;
  function(name: string, options: object, run: (...values: SqlValue[]) => SqlValue): void;
  close(): void;
  // better-sqlite3
  readonly inTransaction?: boolean;
  backup?(file: string): Promise<unknown>;
  unsafeMode?(on: boolean): void;
  enableDefensive?(isOn: boolean): void;
  // node:sqlite
  readonly isTransaction?: boolean;
}

/** What node:sqlite has beside its class. */
interface NativeModule {
  backup(source: NativeDatabase, file: string): Promise<unknown>;
}

type NativeClass = new (file: string, options: object) => NativeDatabase;

/** Milliseconds for which a statement waits for a lock. */
export const BUSY_TIMEOUT = 5_000;
/** The pragmas for each connection that writes the rows of a replica. */
export const WRITER_SETTINGS = 'PRAGMA wal_autocheckpoint = 0; PRAGMA cache_size = -16000; PRAGMA cell_size_check = ON';
const MAX_STATEMENTS = 500;
/** Characters of all cached statements. A compiled statement takes about 50 bytes for each. */
const MAX_CACHED_LENGTH = 512 * 1024;

/** Returns a cached value. A full cache drops its oldest ones. */
export function cached<T>(cache: Map<string, T>, sql: string, create: (sql: string) => T): T {
  let value = cache.get(sql);
  if (value !== undefined) return value;
  value = create(sql);
  let length = sql.length;
  for (const each of cache.keys()) length += each.length;
  for (const oldest of cache.keys()) {
    if (cache.size < MAX_STATEMENTS && length <= MAX_CACHED_LENGTH) break;
    cache.delete(oldest);
    length -= oldest.length;
  }
  cache.set(sql, value);
  return value;
}

/** A connection of either binding. */
export class Connection {
  /** Called after each successful `run` and `exec`. */
  onRun: ((sql: string, values: readonly SqlValue[]) => void) | undefined;
  readonly #native: NativeDatabase;
  readonly #statements = new Map<string, NativeStatement>();
  #isDefensive = true;

  /** @param access `load` may also write the tables in which a virtual table keeps its data. */
  constructor(module: string, file: string, access: 'read' | 'write' | 'load' = 'write') {
    const loaded = nodeRequire()(module) as NativeClass | { readonly DatabaseSync: NativeClass };
    this.#native =
      typeof loaded === 'function'
        ? new loaded(file, { readonly: access === 'read', timeout: BUSY_TIMEOUT })
        : new loaded.DatabaseSync(file, {
            readOnly: access === 'read',
            defensive: true,
            timeout: BUSY_TIMEOUT,
          });
    if (access === 'load') this.#setDefensive(false);
  }

  #setDefensive(isOn: boolean): void {
    this.#isDefensive = isOn;
    this.#native.unsafeMode?.(!isOn);
    this.#native.enableDefensive?.(isOn);
  }

  /** Runs checked statements outside of SQLite's defensive mode, in which 3.55 refuses an index on a shadow table. */
  withoutDefense(run: () => void): void {
    const wasDefensive = this.#isDefensive;
    this.#setDefensive(false);
    try {
      run();
    } finally {
      this.#setDefensive(wasDefensive);
    }
  }

  /** Changes the access from `load` to `write`. */
  endLoad(): void {
    // Virtual tables have cached their empty shadow tables.
    this.exec('PRAGMA writable_schema = RESET');
    this.#setDefensive(true);
  }

  get inTransaction(): boolean {
    return (this.#native.inTransaction ?? this.#native.isTransaction) === true;
  }

  readonly prepare = (sql: string): NativeStatement => {
    const statement = this.#native.prepare(sql);
    statement.safeIntegers?.(true);
    if (statement.reader === true) statement.raw?.(true);
    statement.setReadBigInts?.(true);
    statement.setReturnArrays?.(true);
    return statement;
  };

  run(sql: string, ...values: SqlValue[]): void {
    cached(this.#statements, sql, this.prepare).run(...values);
    this.onRun?.(sql, values);
  }

  all<Row extends SqlValue[]>(sql: string, ...values: SqlValue[]): Row[] {
    return cached(this.#statements, sql, this.prepare).all(...values) as Row[];
  }

  exec(sql: string): void {
    this.#native.exec(sql);
    this.onRun?.(sql, []);
  }

  define(name: string, deterministic: boolean, run: (...values: SqlValue[]) => SqlValue): void {
    this.#native.function(name, { deterministic, varargs: true, safeIntegers: true, useBigIntArguments: true }, run);
  }

  /** Replaces all pages of another database by those of this one, in one transaction. */
  async copyOver(module: string, file: string): Promise<void> {
    await (this.#native.backup?.(file) ?? (nodeRequire()(module) as NativeModule).backup(this.#native, file));
  }

  close(): void {
    this.#native.close();
  }
}
