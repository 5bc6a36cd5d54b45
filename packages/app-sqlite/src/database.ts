/** An integer is read as a `number` if that is exact, and otherwise as a `bigint`. */
export type SqlValue = null | number | bigint | string | Uint8Array;

/** A value for each `?`, or one object for named parameters. A whole number is an integer, and a boolean is 0 or 1. */
export type SqlParameters = readonly (SqlValue | boolean)[] | readonly [named: object];

export interface RunResult {
  /** The rows that the statement itself has inserted, updated or deleted. */
  readonly changes: number;
  /** The rowid of the last insert of this command, or 0. */
  readonly lastInsertRowid: number | bigint;
}

/** One SQL statement. Its methods throw an `AppError`, such as `SQLITE_CONSTRAINT` or `SQL_REFUSED`. */
export interface Statement<Row = Record<string, SqlValue>> {
  run(...parameters: SqlParameters): RunResult;
  /** The first row. */
  get(...parameters: SqlParameters): Row | undefined;
  all(...parameters: SqlParameters): Row[];
  /**
   * Like `all`, but in a worker thread, so that a slow statement delays neither heartbeats nor commands. Only for a
   * query, which returns the promise. All statements of the query see one state. For that, a query that also has
   * synchronous statements runs again when the thread is free. With Drizzle, use `inWorker`.
   */
  allInWorker(...parameters: SqlParameters): Promise<Row[]>;
  /** The same statement with arrays as rows. */
  raw(): Statement<SqlValue[]>;
}

/** The database of a command, query or migration. It behaves the same with each binding. */
export interface Database {
  /** Statements are cached by their text, so call this where you need one. */
  prepare<Row = Record<string, SqlValue>>(sql: string): Statement<Row>;
  /** Runs statements without parameters. */
  exec(sql: string): void;
  /** Returns a function that runs `work`, and undoes its changes if it throws. The command may then continue. */
  transaction<P extends unknown[], R>(work: (...parameters: P) => R): (...parameters: P) => R;
}
