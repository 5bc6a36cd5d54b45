import { tableAt, tokenize, unquote } from '../sql/tokens.js';

const CREATE = /^create (?:temp(?:orary)? (table|view) (?:if not exists )?|(table|view) (?:if not exists )?temp \. )/;

/**
 * Makes each temporary table or view an ordinary one, if a later statement drops it. Nothing outside the migration can
 * see it then. Others stay as they are, and are refused.
 */
export function withOrdinaryTables(statements: readonly string[]): string[] {
  const result = [...statements];
  for (const [start, sql] of statements.entries()) {
    const tokens = /temp/i.test(sql) ? tokenize(sql) : [];
    const match = CREATE.exec(tokens.slice(0, 8).map(unquote).join(' '));
    if (match === null) continue;
    const position = match[0].split(' ').length - 1;
    const name = tableAt(tokens, position);
    const end = statements.findIndex((each, at) => at > start && droppedBy(each) === name);
    if (end < 0) continue;
    // Without IF NOT EXISTS, it fails if the app has a table of this name, which would otherwise be dropped.
    result[start] = `CREATE ${match[1] ?? match[2]} ${(result[start] as string).slice(tokens[position]?.start)}`;
    for (let at = start; at <= end; at++) result[at] = inMainDatabase(result[at] as string, name);
  }
  return result;
}

function droppedBy(sql: string): string | undefined {
  const words = tokenize(sql).map(unquote);
  return words[0] === 'drop' && (words[1] === 'table' || words[1] === 'view') ? words.at(-1) : undefined;
}

function inMainDatabase(sql: string, table: string): string {
  const tokens = tokenize(sql);
  return tokens.reduceRight((text, token, position) => {
    const isPrefix = unquote(token) === 'temp' && tokens[position + 1]?.text === '.';
    if (!isPrefix || tableAt(tokens, position) !== table) return text;
    return `${text.slice(0, token.start)}main${text.slice(token.end)}`;
  }, sql);
}
