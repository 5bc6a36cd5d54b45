import {
  bugError,
  checkDeadline,
  columnErrors,
  type Environment,
  hasDeadline,
  lateUse,
  type RunningQuery,
  synchronous,
  warnIfUnhandled,
} from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import type { Database, SqlParameters, SqlValue, Statement } from '../database.js';
import { cached, type Connection, type NativeStatement } from './binding.js';
import { asAppError, isColumnError, refused } from './errors.js';
import { withRankErrorCode } from './rank-errors.js';
import { setsFullTextOption } from './full-text-options.js';
import type { AppStatement, Functions } from './functions.js';
import { refuseInheritedReplace } from './replacing-updates.js';
import { indexedFunctions } from './schema.js';
import { changeSchema, refuseShadowWrites } from './shadow-tables.js';
import { checkStatement, isKeyPragma, type StatementInfo } from './statement-rules.js';
import { splitStatements, tokenize } from './tokens.js';
import { bind, fromSql, toRow } from './values.js';
import { toCell } from './cells.js';
import type { Recording, RecordingSize } from './recording.js';

/** A running command, query or migration. */
export interface Call {
  readonly mode: 'read' | 'write' | 'schema';
  readonly environment: Environment;
  /** Records the call's writes. Set while the leader evaluates a command. */
  readonly recording: Recording | undefined;
  /** Measures the call's writes. Set for a command of a log of calls. */
  readonly size?: RecordingSize | undefined;
  /** The problem of each write of Drizzle that has not run, if the call tracks them. See `unrun-writes.ts`. */
  readonly unrunWrites?: Map<unknown, string> | undefined;
  /** A failure of this node, or an `AppError` that has ended the transaction. It counts even if the app catches it. */
  failure?: Error;
  hasWritten?: boolean;
  hasFailedStatement?: boolean;
  /** Whether a statement has run on this thread. */
  hasRead?: boolean;
}

export type WorkerRead = (
  sql: string,
  values: SqlValue[],
  now: number,
  query: RunningQuery,
  call?: Pick<Call, 'hasRead'>,
  shape?: (row: SqlValue[]) => unknown,
) => Promise<unknown[]>;

interface Prepared extends StatementInfo {
  readonly native: AppStatement;
  readonly columns: readonly string[];
}

/**
 * Calls are synchronous, so at most one runs. Every statement uses the database of that call: an app may keep a
 * statement in a variable, while a snapshot replaces the database on only one node.
 */
let running: { readonly database: AppDatabase; readonly call: Call } | undefined;

export function runningCall(): Call | undefined {
  return running?.call;
}

/** A call of a statement's `run`, `get` or `all` that `intercept` has kept from running. */
export interface InterceptedStatement {
  readonly sql: string;
  /** Runs the statement as `allInWorker` does. @param caller names the app's call in a refusal. */
  readInWorker(caller: string): Promise<unknown[]>;
}

/** Returns the rows that the statement's caller gets. */
type Interceptor = (statement: InterceptedStatement) => unknown[];

let interceptor: Interceptor | undefined;

/** During `work`, statements go to `replacement` instead of the database. That needs no running call. */
export function intercept<T>(replacement: Interceptor, work: () => T): T {
  const outer = interceptor;
  interceptor = replacement;
  try {
    return work();
  } finally {
    interceptor = outer;
  }
}

const NO_OPERATION = 'SELECT 1 WHERE 0';

/** The database that the app's code gets. It enforces the rules of the running call. */
export class AppDatabase implements Database {
  /** The digest of the rows that the call has changed. A failed statement or `transaction` does not count. */
  rowDigest = 0;
  readonly #connection: Connection;
  readonly #functions: Functions;
  readonly #readInWorker: WorkerRead | undefined;
  readonly #statements = new Map<string, Prepared>();

  constructor(connection: Connection, functions: Functions, readInWorker: WorkerRead | undefined) {
    this.#connection = connection;
    this.#functions = functions;
    this.#readInWorker = readInWorker;
    functions.onCall = checkDeadline;
  }

  enter(call: Call): Call {
    running = { database: this, call };
    // A time limit may have interrupted `intercept` before it could reset the interceptor.
    interceptor = undefined;
    this.rowDigest = 0;
    return call;
  }

  leave(): void {
    running = undefined;
  }

  #current(): AppDatabase {
    return running?.database ?? this;
  }

  /** Drizzle 1.0 reads the `db` of `drizzle(db)` as options. Without `client`, it opens a database of its own. */
  get client(): Database {
    return this;
  }

  prepare<Row>(sql: string): Statement<Row> {
    if (typeof sql !== 'string') throw new TypeError('prepare needs the text of a statement');
    return this.#statement(running?.call.mode === 'schema' && isKeyPragma(sql) ? NO_OPERATION : sql, false);
  }

  exec(sql: string): void {
    // The file of a migration may be checked out with CRLF on only some nodes.
    const text = running?.call.mode === 'schema' ? sql.replaceAll('\r\n', '\n') : sql;
    for (const statement of splitStatements(text)) this.prepare(statement).run();
  }

  transaction<P extends unknown[], R>(work: (...parameters: P) => R): (...parameters: P) => R {
    const control = (sql: string): void =>
      this.#attempt(({ recording, size }) => {
        size?.add(sql, []);
        const step = (): void => this.#current().#connection.run(sql);
        if (recording === undefined) step();
        else recording.run(sql, [], step);
      });
    const run = (...parameters: P): R => {
      control('SAVEPOINT _lol_part');
      const { rowDigest } = this.#current();
      const undoTasks = running?.call.environment.savepoint?.();
      const writes = running?.call.unrunWrites;
      const earlierWrites = new Set(writes?.keys());
      try {
        return synchronous(work(...parameters), 'the function', 'of a transaction');
      } catch (error) {
        undoTasks?.();
        for (const write of writes?.keys() ?? []) if (!earlierWrites.has(write)) writes?.delete(write);
        this.#current().rowDigest = rowDigest;
        control('ROLLBACK TO _lol_part');
        throw error;
      } finally {
        control('RELEASE _lol_part');
      }
    };
    // Drizzle calls these variants of better-sqlite3.
    return Object.assign(run, { deferred: run, immediate: run, exclusive: run });
  }

  /** Drops the cached statements, whose column names may be wrong after a change of the schema. */
  schemaChanged(): void {
    this.#statements.clear();
  }

  #statement<Row>(text: string, isRaw: boolean): Statement<Row> {
    const shape = (row: readonly SqlValue[], { columns }: Prepared): Row =>
      toRow(row, isRaw ? undefined : columns) as Row;
    const readInWorker = (parameters: SqlParameters, caller: string): Promise<Row[]> =>
      this.#execute(
        text,
        parameters,
        (prepared, values, call) => {
          const { now, query } = call.environment;
          if (query === undefined || prepared.kind !== 'read')
            throw refused(caller, 'it is only for a SELECT of a query');
          const reading =
            this.#current().#readInWorker?.(prepared.sql, values, now, query, call, (row) => shape(row, prepared)) ??
            Promise.resolve(allRows(prepared, values, shape));
          return HandledPromise.resolve(reading).then((rows) => rows as Row[]);
        },
        true,
      );
    const intercepted = (parameters: SqlParameters): Row[] | undefined =>
      interceptor?.({ sql: text, readInWorker: (caller) => readInWorker(parameters, caller) }) as Row[] | undefined;
    const statement: Statement<Row> & { safeIntegers(): Statement<Row> } = {
      run: (...parameters) => {
        if (intercepted(parameters) !== undefined) return { changes: 0, lastInsertRowid: 0 };
        return this.#execute(text, parameters, (prepared, values) => {
          const { native, columns, kind } = prepared;
          // A binding's `run` may stop at the first row.
          if (columns.length > 0) allRows(prepared, values, () => undefined);
          const { changes, lastInsertRowid } = columns.length > 0 ? this.#current().#counters() : native.run(...values);
          return {
            changes: kind === 'write' ? Number(changes) : 0,
            lastInsertRowid: fromSql(lastInsertRowid) as number | bigint,
          };
        });
      },
      get: (...parameters) => {
        const rows = intercepted(parameters);
        if (rows !== undefined) return rows[0];
        return this.#execute(text, parameters, (prepared, values) => {
          // A write may report a violated constraint only after its last row.
          if (prepared.kind !== 'read') return allRows(prepared, values, shape)[0];
          const row = prepared.native.get(...values);
          return row && shape(row, prepared);
        });
      },
      all: (...parameters) =>
        intercepted(parameters) ??
        this.#execute(text, parameters, (prepared, values) => allRows(prepared, values, shape)),
      allInWorker: (...parameters) => readInWorker(parameters, 'allInWorker'),
      raw: () => this.#statement(text, true),
      // Drizzle 1.0 calls this method of better-sqlite3. Integers are exact without it.
      safeIntegers: () => statement,
    };
    return statement;
  }

  #counters(): ReturnType<NativeStatement['run']> {
    const [changes, lastInsertRowid] = this.#connection.all('SELECT changes(), last_insert_rowid()')[0] as [
      bigint,
      bigint,
    ];
    return { changes, lastInsertRowid };
  }

  readonly #compile = (text: string): Prepared => {
    const tokens = tokenize(text);
    const info = checkStatement(text, tokens);
    refuseInheritedReplace(this.#connection, tokens);
    refuseShadowWrites(this.#connection, tokens);
    if (info.kind === 'schema') this.#functions.addSchema(info.sql);
    const native = this.#functions.prepare(info.sql);
    const kind = info.kind === 'write' && setsFullTextOption(this.#connection, tokens) ? 'schema' : info.kind;
    return { ...info, kind, native, columns: native.reader === false ? [] : native.columns().map(({ name }) => name) };
  };

  #execute<T>(
    text: string,
    parameters: readonly unknown[],
    run: (prepared: Prepared, values: SqlValue[], call: Call) => T,
    isInWorker = false,
  ): T {
    const prepared = this.#attempt(() => cached(this.#current().#statements, text, this.#current().#compile));
    const { kind, queryOnly } = prepared;
    // Values are bound outside of `#attempt`, because a getter of the app may throw.
    const values = bindForApp(prepared.parameters, parameters);
    const recording = kind === 'read' || isInWorker ? undefined : running?.call.recording;
    const cells = recording === undefined ? [] : values.map(toCell);
    const result = this.#attempt((call) => {
      if (kind === 'write' && call.mode === 'read')
        throw bugError('OUTSIDE_COMMAND', 'a query cannot change the state: use a command');
      if (queryOnly !== undefined && call.mode !== 'read')
        throw refused(`${queryOnly} outside a query`, 'it can differ between nodes after a snapshot');
      if (kind === 'schema') {
        if (call.mode !== 'schema')
          throw refused(
            'a change of the schema',
            recording ? 'add a migration' : 'declare a new version, and change it in migrate',
          );
        for (const name of indexedFunctions(text)) this.#current().#functions.indexed.add(name);
        this.#current().schemaChanged();
      }
      if (kind !== 'read') call.size?.add(prepared.sql, values.map(toCell));
      if (kind !== 'read') call.hasWritten = true;
      else if (!isInWorker) call.hasRead = true;
      const connection = this.#current().#connection;
      const execute = (): T => run(prepared, values, call);
      const step = recording === undefined ? execute : (): T => recording.run(prepared.sql, cells, execute);
      return withRankErrorCode(
        connection,
        prepared.sql,
        kind === 'schema' ? () => changeSchema(connection, step) : step,
      );
    });
    // The deadline is checked here, so that the stack of its error names the slow statement.
    checkDeadline();
    return result;
  }

  #attempt<T>(run: (call: Call) => T): T {
    const call = running?.call;
    if (call === undefined) throw lateUse('the database was used after its command or query had ended');
    if (call.failure !== undefined) throw call.failure;
    checkDeadline();
    const { rowDigest } = this.#current();
    try {
      if (call.hasFailedStatement === true) checkStack();
      return run(call);
    } catch (thrown) {
      call.hasFailedStatement = true;
      this.#current().rowDigest = rowDigest;
      const error = asAppError(thrown, call.mode !== 'read') ?? (thrown as Error);
      if (isColumnError(thrown)) columnErrors.add(error);
      if (!(error instanceof AppError) || (call.mode !== 'read' && !this.#current().#connection.inTransaction))
        call.failure = error;
      throw warnIfUnhandled(error);
    }
  }
}

function bindForApp(names: readonly string[], parameters: readonly unknown[]): SqlValue[] {
  try {
    return bind(names, parameters);
  } catch (error) {
    throw warnIfUnhandled(error);
  }
}

/** Dummy arguments that take 64 KiB of the stack. */
const STACK_MARGIN = Array<number>(8 * 1024).fill(0);

/**
 * better-sqlite3 aborts the process if the stack is too full to create an error. An app gets there by retrying a failed
 * statement recursively.
 * @throws {RangeError} before the stack is that full.
 */
function checkStack(): void {
  Reflect.apply(Number, undefined, STACK_MARGIN);
}

/** A call with a deadline reads row by row, which is slower, so that a large result can stop between two rows. */
function allRows<T>(prepared: Prepared, values: readonly SqlValue[], shape: (row: SqlValue[], of: Prepared) => T): T[] {
  const { native, columns } = prepared;
  if (columns.length === 0) {
    native.run(...values);
    return [];
  }
  if (!hasDeadline() || prepared.kind !== 'read') return native.all(...values).map((row) => shape(row, prepared));
  const rows: T[] = [];
  const source = native.iterate(...values);
  try {
    for (let row = source.next(); row.done !== true; row = source.next()) {
      checkDeadline();
      rows.push(shape(row.value, prepared));
    }
    return rows;
  } finally {
    // `for of` omits `return` if `next` throws. node:sqlite would then give that error to the statement's next use.
    source.return?.();
  }
}

/**
 * A query may await a statement late, or fail before it does. An unhandled rejection would end the process, so each
 * result of `then`, `catch` and `finally` counts as handled.
 */
class HandledPromise<T> extends Promise<T> {
  override then<A = T, B = never>(
    fulfilled?: ((value: T) => A | PromiseLike<A>) | null,
    rejected?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    const next = super.then(fulfilled, rejected);
    void Promise.prototype.then.call(next, undefined, () => undefined);
    return next;
  }
}
