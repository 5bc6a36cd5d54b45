// Fingerprints of schemas and checksums of migrations are in logs and backups, so these hashes never change.
import { createHash, type Hash } from 'node:crypto';
import type { SqlStep } from '@lolraft/app/internal';
import { tokenize } from '../sql/tokens.js';

/** `addedSince` tries each combination of this many newest migrations, and each older one alone. */
const MAX_COMBINED = 10;

/** The name of a column may follow these tokens. */
const BEFORE_COLUMN = new Set(['(', ',', 'as', 'add', 'column', 'to']);
const RESERVED = new Set(['check', 'constraint', 'foreign', 'primary', 'select', 'unique']);

/** SQLite ignores the case of a column's name, but that name is also the key in each row that the app reads. */
function significantTokens(sql: string): string[] {
  return tokenize(sql).map(({ text, start, end }, position, all) =>
    BEFORE_COLUMN.has(all[position - 1]?.text ?? '') && !RESERVED.has(text) ? sql.slice(start, end) : text,
  );
}

function encode(statement: string): string {
  return JSON.stringify(significantTokens(statement));
}

function digestOf(hash: Hash): string {
  return hash.update(']').digest('hex').slice(0, 12);
}

/** The fingerprint before the first statement, and after each. */
export function fingerprintsOf(statements: readonly string[]): string[] {
  const hash = createHash('sha256').update('[');
  const parts = statements.map((sql, position) => (position > 0 ? ',' : '') + encode(sql));
  return ['', ...parts].map((part) => digestOf(hash.update(part).copy()));
}

/** The names of the steps without which the others have this fingerprint. A log of calls records no names. */
export function addedSince(fingerprint: string, steps: readonly SqlStep[]): string[] | undefined {
  const all = steps
    .filter(({ statements }) => statements.length > 0)
    .map(({ name, statements }) => ({ name, text: statements.map(encode).join() }));
  const combinations = all
    .slice(-MAX_COMBINED)
    .reduce<(typeof all)[]>((found, step) => [...found, ...found.map((others) => [...others, step])], [[]]);
  const added = [...all.map((step) => [step]), ...combinations].find((candidate) => {
    const rest = all.filter((step) => !candidate.includes(step)).map(({ text }) => text);
    return digestOf(createHash('sha256').update(`[${rest.join()}`)) === fingerprint;
  });
  return added?.map(({ name }) => name);
}
