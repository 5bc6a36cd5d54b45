import { warnIfUnhandled } from '@lolraft/app/internal';
import { intercept, type InterceptedStatement } from './sql/app-database.js';
import { refused } from './sql/errors.js';

/**
 * Runs a select or a relational query of Drizzle in a worker thread, by the rules of `allInWorker`. Return the promise
 * from a query. It resolves with what `all()` or `sync()` would return.
 *
 * That method is called twice: for its statement, and later to map the rows on the main thread.
 * @throws {AppError} `SQL_REFUSED` in a command, or unless the method runs one statement. `OUTSIDE_COMMAND` for a
 * statement that writes.
 */
export function inWorker<T>(query: { all(): T } | { sync(): T }): Promise<T> {
  const method = methodOf(query);
  const statement = statementOf(method);
  return statement.readInWorker('inWorker').then((rows) =>
    intercept(({ sql }) => {
      // Drizzle's builders are mutable, and another statement may have other columns.
      if (sql !== statement.sql)
        throw refusal('a change of the argument of inWorker', 'build a new query for each call');
      return rows;
    }, method),
  );
}

function methodOf<T>(query: { all?: () => T; sync?: () => T } | null | undefined): () => T {
  const method = query?.all ?? query?.sync;
  if (typeof method !== 'function')
    throw refusal('this argument of inWorker', 'pass a select or a relational query, without all(), get() or sync()');
  return () => method.call(query);
}

/** Calls the method without the database: its statement gives no rows. */
function statementOf(method: () => unknown): InterceptedStatement {
  const statements: InterceptedStatement[] = [];
  intercept((each) => {
    statements.push(each);
    return [];
  }, method);
  const [statement] = statements;
  if (statement === undefined || statements.length > 1)
    throw refusal(`inWorker with ${statements.length} statements`, "pass one SELECT on the query's database");
  return statement;
}

function refusal(what: string, reason: string): unknown {
  return warnIfUnhandled(refused(what, reason));
}
