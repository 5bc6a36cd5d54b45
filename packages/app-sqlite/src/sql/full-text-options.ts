import type { Connection } from './binding.js';
import { foldCase, tokenize, unquote } from './tokens.js';

/** After the columns: one row that starts an action, and sets no option. */
const ACTION = /^values \( (merge|integrity-check) , [^()]* \)( ;|$)/;

/**
 * Whether a statement or a trigger may set an option of FTS5. The connection keeps some options after a rollback, and
 * a restart drops them. An option needs an insert into two hidden columns: `rank`, and the one with the table's name.
 */
export function setsFullTextOption(connection: Connection, sql: string): boolean {
  const names = tokenize(sql).map(unquote);
  return names.some((name, start) => {
    if (name !== 'into') return false;
    const table = names[names[start + 2] === '.' ? start + 3 : start + 1] ?? '';
    const open = names.indexOf('(', start);
    const close = names.indexOf(')', open);
    if (open < 0 || names.slice(start, open).some((word) => word === 'values' || word === 'select')) return false;
    const columns = names.slice(open + 1, close);
    if (!columns.includes('rank') || !columns.includes(table)) return false;
    if (columns[0] === table && ACTION.test(names.slice(close + 1).join(' '))) return false;
    const virtual = connection.all<[string]>("SELECT name FROM pragma_table_list WHERE type = 'virtual'");
    return virtual.some(([each]) => foldCase(each) === table);
  });
}
