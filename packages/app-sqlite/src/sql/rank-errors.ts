import type { Connection } from './binding.js';
import { tokenize, unquote } from './tokens.js';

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
