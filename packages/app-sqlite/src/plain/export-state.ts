import { type Contents, decodeRow, decodeKey, textsOf } from '@lolraft/app/internal';
import type { SqlValue } from '../database.js';
import type { Connection } from '../sql/binding.js';
import { quoteName } from '../sql/tokens.js';
import { EXPORT_TABLE } from './export-table.js';

/** The JSON text of a value of an app. */
export type ToJson = (value: unknown) => string;

const FIELDS = '_fields';

/** Writes a state in memory as a table for each `Table`, and one for the other fields. */
export function exportState({ fields, tables }: Contents['state'], connection: Connection, toJson: ToJson): void {
  const taken = new Set([EXPORT_TABLE]);
  const create = (name: string): ((key: SqlValue, value: unknown) => void) => {
    const table = quoteName(freeName(name, taken));
    // A tuple has the same text as some string, so the key is not unique.
    connection.exec(`CREATE TABLE ${table} (key, value TEXT)`);
    const insert = connection.prepare(`INSERT INTO ${table} VALUES (?, ?)`);
    return (key, value) => void insert.run(key, toJson(value));
  };
  connection.exec('BEGIN');
  const addField = create(FIELDS);
  const values = fields.decode();
  for (const name of fields.names) if (!tables.has(name)) addField(name, values[name]);
  for (const [name, rows] of tables) {
    const addRow = create(name);
    for (const [key, text] of textsOf(rows)) addRow(keyValue(decodeKey(key), toJson), decodeRow(text));
  }
  connection.exec('COMMIT');
}

/** Picks an unused table name. SQLite ignores the case of a name, ends it at a NUL, and reserves a prefix. */
function freeName(wanted: string, taken: Set<string>): string {
  let name = wanted.replaceAll('\0', '_');
  while (taken.has(name.toLowerCase()) || /^sqlite_/i.test(name)) name = `_${name}`;
  taken.add(name.toLowerCase());
  return name;
}

function keyValue(key: ReturnType<typeof decodeKey>, toJson: ToJson): SqlValue {
  if (typeof key === 'object') return toJson(key);
  return Number.isSafeInteger(key) ? BigInt(key) : key;
}
