import type { SqlValue } from '../database.js';
import type { Connection } from './binding.js';
import { quoteName, tokenize, unquote } from './tokens.js';

const ERROR = 1;
const CORRUPT = 11;
const CORRUPT_VTAB = 267;

/**
 * Runs a statement of the app. FTS5 runs `ORDER BY rank` as a nested statement, whose extended error code node:sqlite
 * loses. A wrong use of FTS5 would then look like a damaged file, and stop all nodes.
 */
export function withRankErrorCode<T>(connection: Connection, sql: string, run: () => T): T {
  try {
    return run();
  } catch (thrown) {
    const error = thrown as Error & { errcode?: number };
    if (error.errcode === CORRUPT && isCausedByRank(connection, sql)) {
      error.errcode = CORRUPT_VTAB;
      // After the plain code, SQLite refuses all further writes of the transaction.
      if (connection.inTransaction) connection.run('ROLLBACK');
    }
    throw error;
  }
}

/** Whether the statement may sort by rank, and the ordinary tables that it uses are not the cause. */
function isCausedByRank(connection: Connection, sql: string): boolean {
  const texts = [
    sql,
    ...connection.all<[string]>("SELECT sql FROM sqlite_schema WHERE type IN ('view', 'trigger')").flat(),
  ];
  if (!texts.some((text) => tokenize(text).map(unquote).includes('rank'))) return false;
  const program = connection.prepare(`EXPLAIN ${sql}`).all();
  if (!program.some(([, opcode]) => opcode === 'VOpen')) return false;
  program.push(...contentLookups(connection));
  const opens = program.filter(([, opcode]) => ['OpenRead', 'OpenWrite', 'ReopenIdx'].includes(opcode as string));
  const tables = connection
    .all<[string, string, bigint]>('SELECT tbl_name, type, rootpage FROM sqlite_schema')
    .filter(([, , root]) => opens.some(([, , , page]) => page === root))
    // A check reads the whole table. A query can leave the rows to the comparison of replicas, which reads no index.
    .filter(([, type]) => type === 'index' || connection.inTransaction)
    .map(([table]) => table);
  // An old row may violate a constraint that depends on the date.
  connection.exec('PRAGMA ignore_check_constraints = ON');
  try {
    return [...new Set(tables)].every(
      (table) => connection.all('SELECT * FROM pragma_quick_check(?)', table)[0]?.[0] === 'ok',
    );
  } finally {
    connection.exec('PRAGMA ignore_check_constraints = OFF');
  }
}

/** The programs by which FTS5 finds a row of external content. They may use an index of the app. */
function contentLookups(connection: Connection): SqlValue[][] {
  const tables = connection.all<[string]>("SELECT sql FROM sqlite_schema WHERE sql GLOB 'CREATE VIRTUAL *'");
  return tables.flatMap(([sql]) => {
    const words = tokenize(sql).map(unquote);
    const [table, key] = ['content', 'content_rowid'].map((option) =>
      words.find((_, i) => words[i - 2] === option && words[i - 1] === '='),
    );
    if (table === undefined || key === undefined) return [];
    try {
      return connection.prepare(`EXPLAIN SELECT * FROM ${quoteName(table)} WHERE ${quoteName(key)} = 0`).all();
    } catch (error) {
      // A contentless index names no table.
      if ((error as { readonly errcode?: number }).errcode === ERROR) return [];
      throw error;
    }
  });
}
