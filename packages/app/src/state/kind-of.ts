import { typeName } from '@lolraft/raft-core/internal';
import { Table } from './table.js';

/** The kind of a value in a state, such as `Object`, `Null` or `Table`. */
export function kindOf(value: unknown): string {
  return value instanceof Table ? 'Table' : typeName(value);
}
