import { refused } from './errors.js';
import { refuseReplacingUpdate } from './replacing-updates.js';
import { nameOf, splitTokens, tokenize, unquote } from './tokens.js';

export interface StatementInfo {
  readonly kind: 'read' | 'write' | 'schema';
  /** The statement with `?` for each parameter, because bindings treat names differently. */
  readonly sql: string;
  /** The name of each parameter; empty for `?`. */
  readonly parameters: readonly string[];
  /** A part of the statement whose result depends on the file, so that only a query may use it. */
  readonly queryOnly: string | undefined;
}

const ATOMIC = 'each command is a transaction already. Throw to undo it, or use db.transaction() for a part of it';
const NESTED =
  "it would not undo timers and effects. Use db.transaction(), also in place of Drizzle's tx.transaction()";
const ONE_FILE = 'only the main database is replicated';
const REFUSED = new Map([
  ['begin', ATOMIC],
  ['commit', ATOMIC],
  ['end', ATOMIC],
  ['rollback', ATOMIC],
  ['savepoint', NESTED],
  ['release', NESTED],
  ['attach', ONE_FILE],
  ['detach', ONE_FILE],
  ['pragma', 'it concerns only one connection of one node. Foreign keys are on, and off during a migration'],
  ['analyze', 'statistics change the order of rows, and differ between builds. Use INDEXED BY to choose a plan'],
  ['vacuum', 'it renumbers rows. Each node gives free space back without it'],
]);

/** FTS3 and FTS4 can write from a query, and can fail a COMMIT after all statements have succeeded. */
const MODULES = ['fts5', 'fts5vocab', 'rtree', 'rtree_i32'];

/** Tables, columns and functions that depend on the file or the connection. */
const LOCAL_NAME =
  /^(_lol_.*|pragma_(?!table_x?info$|index_x?info$|index_list$|foreign_key_list$).*|dbstat|fts3_tokenizer|fts5_source_id|rootpage|sqlite_(dbpage|stmt|offset|temp_.*))$/;

/** A snapshot rebuilds these tables, with other rowids and texts. */
const SYSTEM_TABLE = /^sqlite_(master|schema|sequence)$/;
/** After these tokens, SQLite takes a string for the name of a table. */
const BEFORE_TABLE = new Set(['from', 'join', 'into', 'update', 'table', '.']);

/** Tools write these around a table's rebuild. A schema or migration ignores them: foreign keys are off there. */
export function isKeyPragma(sql: string): boolean {
  const words = tokenize(sql).map(nameOf).join(' ');
  return /^pragma (main \. )?(defer_)?foreign_keys (= \S+|\( \S+ \))( ;)?$/.test(words);
}

/** These tune or check a file or a connection, and change neither the schema nor a row. */
const TUNING_PRAGMAS = `analysis_limit application_id auto_vacuum busy_timeout cache_size cache_spill encoding
  foreign_key_check foreign_key_list foreign_keys incremental_vacuum index_list integrity_check journal_mode
  journal_size_limit locking_mode mmap_size optimize page_size quick_check secure_delete synchronous table_info
  temp_store user_version wal_autocheckpoint wal_checkpoint`.split(/\s+/);
/** Each matches a complete statement, so that a missing semicolon cannot hide the next one. */
const WITHOUT_EFFECT = [
  new RegExp(String.raw`^pragma (main \. )?(${TUNING_PRAGMAS.join('|')})( = (- )?\S+| \( (- )?\S+ \))?$`),
  /^(begin( deferred| immediate| exclusive)?|commit|end)( transaction)?$/,
  /^(savepoint|release( savepoint)?) \S+$/,
  /^(vacuum|analyze)( (main \. )?\S+)?$/,
];

/**
 * Whether a named migration ignores this statement, because lol manages the file and the transaction. Stored checksums
 * leave it out, so this may only grow, and only by statements that were refused.
 */
export function hasNoEffect(sql: string): boolean {
  const words = tokenize(sql).map(nameOf).join(' ');
  return isKeyPragma(sql) || WITHOUT_EFFECT.some((pattern) => pattern.test(words));
}

/** The value that `PRAGMA legacy_alter_table` sets. Undefined for another statement. */
export function legacyRenameOf(sql: string): boolean | undefined {
  const words = tokenize(sql).map(unquote).join(' ');
  const match = /^pragma legacy_alter_table [=(] (?:(on|true|yes|1)|off|false|no|0)(?: \))?$/.exec(words);
  return match === null ? undefined : match[1] !== undefined;
}

/** Like `checkStatement`, for a named migration. @throws {AppError} `SQL_REFUSED` */
export function checkMigrationStatement(sql: string): void {
  if (legacyRenameOf(sql) !== undefined) return;
  const [verb, noun = ''] = tokenize(sql).map(nameOf);
  if (verb === 'pragma' || verb === 'rollback')
    throw refused(sql.slice(0, 80), 'write statements that give the same schema and rows without it');
  if (verb === 'create' && /^temp(orary)?$/.test(noun))
    throw refused('a temporary object', 'use only a table or a view, and drop it in the same migration');
  checkStatement(sql);
}

/**
 * Classifies one statement. better-sqlite3 has no authorizer, so this reads the tokens. It finds mistakes, and is no
 * barrier against hostile SQL.
 * @throws {AppError} `SQL_REFUSED`
 */
export function checkStatement(text: string, allTokens = tokenize(text)): StatementInfo {
  if (text.includes('\0')) throw refused('the character NUL', 'SQLite would ignore the rest of the statement');
  const [tokens, second] = splitTokens(allTokens);
  if (tokens === undefined || second !== undefined)
    throw refused('this text', 'prepare takes one statement. Use exec for several');
  const words = tokens.map((token) => token.text);
  const names = tokens.map((token, position) =>
    BEFORE_TABLE.has(words[position - 1] ?? '') ? unquote(token) : nameOf(token),
  );
  const kind = kindOf(words);
  const local = names.find((name) => LOCAL_NAME.test(name));
  if (local !== undefined) throw refused(local, 'it differs between nodes');
  if (kind !== 'read' && names.includes('sqlite_sequence'))
    throw refused('a write with sqlite_sequence', 'insert a row with the id instead');
  // The name of a new object is at most the seventh token: CREATE VIRTUAL TABLE IF NOT EXISTS temp.name
  if (kind === 'schema' && /^create temp(orary)? | '?temp'? \./.test(names.slice(0, 8).join(' ')))
    throw refused('a temporary object', ONE_FILE);
  const module = words[1] === 'virtual' && kind === 'schema' ? tokens[words.indexOf('using') + 1] : undefined;
  if (module !== undefined && !MODULES.includes(unquote(module)))
    throw refused(`a virtual table of ${module.text}`, `use one of ${MODULES.join(', ')}`);
  refuseReplacingUpdate(tokens);
  const parameters: string[] = [];
  let sql = '';
  let copied = tokens[0]?.start;
  for (const token of tokens.filter((each) => /^[?:@$#]/.test(each.text))) {
    if (/^(\?\d|#)/.test(token.text)) throw refused(token.text, 'use ? or :name');
    parameters.push(token.text.slice(1));
    sql += `${text.slice(copied, token.start)}?`;
    copied = token.end;
  }
  if (new Set(parameters.map((name) => name === '')).size > 1) throw refused('a mix of ? and names', 'use one of them');
  const queryOnly = words[0] === 'explain' ? 'EXPLAIN' : names.find((name) => SYSTEM_TABLE.test(name));
  return { kind, sql: sql + text.slice(copied, tokens.at(-1)?.end), parameters, queryOnly };
}

function kindOf(words: readonly string[]): StatementInfo['kind'] {
  const [first = ''] = words;
  const reason = REFUSED.get(first);
  if (reason !== undefined) throw refused(first.toUpperCase(), reason);
  // Some pragmas take effect when they are prepared.
  if (first === 'explain') kindOf(words.slice(words[1] === 'query' ? 3 : 1));
  if (['create', 'alter', 'drop', 'reindex'].includes(first)) return 'schema';
  // These words are reserved, so they are never bare names.
  return first !== 'explain' && words.some((word) => ['into', 'update', 'delete'].includes(word)) ? 'write' : 'read';
}
