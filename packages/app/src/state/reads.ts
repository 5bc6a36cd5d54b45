/** Encoded keys from `low` (inclusive) to `high` (exclusive). Without `high`, the range is unbounded. */
export interface KeyRange {
  low: string;
  high: string | undefined;
}

/** Is notified of all that the result of a query may depend on. */
export interface ReadObserver {
  /** A field that is no table. */
  field(name: string): void;
  /** The row may be missing. */
  row(table: string, key: string): void;
  /** A scan extends its range as it advances. */
  range(table: string, range: KeyRange): void;
  now(): void;
}
