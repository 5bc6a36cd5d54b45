export interface Token {
  /** A bare word is in lower case. Quotes are kept. */
  readonly text: string;
  /** Offsets in the SQL text. */
  readonly start: number;
  readonly end: number;
}

/** White space and comments, or else one token. */
const TOKEN =
  /\s+|--[^\n]*|\/\*[^]*?(?:\*\/|$)|((?:'[^']*')+|(?:"[^"]*")+|(?:`[^`]*`)+|\[[^\]]*\]|\?\d*|[:@]?[\w$\u0080-\uffff]+|[^])/g;

/** SQLite ignores the case of ASCII letters only. */
export function foldCase(name: string): string {
  return name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

/** @param limit the rest of the text is not read once there are more tokens. */
export function tokenize(sql: string, limit = Infinity): Token[] {
  const tokens: Token[] = [];
  for (const { 1: text, index } of sql.matchAll(TOKEN))
    if (tokens.length > limit) break;
    else if (text !== undefined)
      tokens.push({
        text: /^[\w\u0080-\uffff]/.test(text) ? foldCase(text) : text,
        start: index,
        end: index + text.length,
      });
  return tokens;
}

/** A token without the quotes of an identifier, in lower case. */
export function nameOf({ text }: Token): string {
  return /^["`[]/.test(text) ? withoutQuotes(text) : text;
}

/** Like `nameOf`, and also for a string. */
export function unquote(token: Token): string {
  return token.text.startsWith("'") ? withoutQuotes(token.text) : nameOf(token);
}

function withoutQuotes(text: string): string {
  const quote = text.slice(-1);
  return foldCase(text.slice(1, -1).replaceAll(quote + quote, quote));
}

/** The name of the table that begins at `position`, without its database. */
export function tableAt(tokens: readonly Token[], position: number): string {
  const token = tokens[tokens[position + 1]?.text === '.' ? position + 2 : position];
  return token === undefined ? '' : unquote(token);
}

/** The targets of each INSERT, REPLACE, UPDATE and DELETE. The update of an upsert has none of its own. */
export function writtenTables(tokens: readonly Token[]): string[] {
  return tokens.flatMap(({ text }, position) => {
    const [previous, next] = [tokens[position - 1]?.text, tokens[position + 1]?.text];
    const isWrite =
      text === 'into' || (text === 'update' && next !== 'set') || (text === 'from' && previous === 'delete');
    return isWrite ? tableAt(tokens, position + (next === 'or' ? 3 : 1)) : [];
  });
}

export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

export function hasWord(sql: string, word: string): boolean {
  return tokenize(sql).some(({ text }) => text === word);
}

/** The statements of a text, without their semicolons. */
export function splitStatements(sql: string): string[] {
  return splitTokens(tokenize(sql)).map((tokens) => sql.slice(tokens[0]?.start, tokens.at(-1)?.end));
}

/** The tokens of each statement. A trigger ends only after `; END`. */
export function splitTokens(tokens: readonly Token[]): Token[][] {
  const statements: Token[][] = [];
  let current: Token[] = [];
  for (const token of tokens) {
    const isTrigger = current[0]?.text === 'create' && current[1]?.text === 'trigger';
    if (token.text === ';' && (!isTrigger || (current.at(-1)?.text === 'end' && current.at(-2)?.text === ';')))
      current = [];
    else if (current.push(token) === 1) statements.push(current);
  }
  return statements;
}
