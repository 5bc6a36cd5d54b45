import type { AppError } from '@lolraft/raft-core';
import type { Connection } from './binding.js';
import { refused } from './errors.js';
import { shadowTablesOf } from './shadow-tables.js';
import { foldCase, quoteName, tableAt, type Token, unquote } from './tokens.js';

/** FTS5 accepts more. But offsets in a page have 16 bits, and an index with 2,000 segments reports a full disk. */
const MAX_OPTIONS = { pgsz: 16_384, crisismerge: 64 };
/** After the columns: one row that starts an action. Repeated negative merges would pile up segments. */
const ACTION = /^values \( ('merge' , \d{1,9}|'integrity-check' , ([^()']|\([^()']*\))*) \)( ;|$)/;

/**
 * Whether a statement or a trigger may set an option of FTS5. The connection keeps some options after a rollback, and
 * a restart drops them. An option needs an insert into two hidden columns: `rank`, and the one with the table's name.
 */
export function setsFullTextOption(connection: Connection, tokens: readonly Token[]): boolean {
  const words = tokens.map(({ text }) => text);
  return words.some((word, start) => {
    if (word !== 'into') return false;
    const table = tableAt(tokens, start + 1);
    const open = words.indexOf('(', start);
    const close = words.indexOf(')', open);
    if (open < 0 || words.slice(start, open).some((each) => each === 'values' || each === 'select')) return false;
    const columns = tokens.slice(open + 1, close).map(unquote);
    if (!columns.includes('rank') || !columns.includes(table)) return false;
    if (columns[0] === table && ACTION.test(words.slice(close + 1).join(' '))) return false;
    const virtual = connection.all<[string]>("SELECT name FROM pragma_table_list WHERE type = 'virtual'");
    return virtual.some(([each]) => foldCase(each) === table);
  });
}

/** Finds the options with which later commands would fail on all nodes. */
export function* checkFullTextOptions(connection: Connection): Generator<AppError, void> {
  for (const table of shadowTablesOf(connection)
    .filter((name) => name.endsWith('_config'))
    .sort())
    for (const [option, max] of Object.entries(MAX_OPTIONS))
      if (connection.all(`SELECT 1 FROM ${quoteName(table)} WHERE lower(k) = ? AND v + 0 > ?`, option, max).length > 0)
        yield refused(`${option} above ${max} in ${table}`, 'the index would stop working. Set a lower value');
}
