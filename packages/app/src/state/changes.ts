import type { Fields } from './fields.js';
import type { Row } from './tree.js';

/** An encoded key, with its new row or undefined for a deleted one. The old row, if known, saves a lookup. */
export type RowChange = readonly [key: string, row: Row | undefined, old?: Row | undefined];

export interface TableChanges {
  readonly name: string;
  /** The stored table to which `rows` apply: usually `name`. Null is an empty table. */
  readonly source: string | null;
  readonly rows: readonly RowChange[];
}

/** What a command, or one step of a migration, has changed in a state in memory. See `storeChanges`. */
export interface StateChanges {
  /** Undefined keeps the fields. */
  readonly fields?: Fields | undefined;
  readonly tables: readonly TableChanges[];
  /** Whether `tables` lists all tables in their order, so that the others are deleted. */
  readonly isComplete?: boolean | undefined;
}
