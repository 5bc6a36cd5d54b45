/** Encoded keys from `low` (inclusive) to `high` (exclusive). Without `high`, the range is unbounded. */
export interface KeyRange {
  low: string;
  high: string | undefined;
}

/** If a query reads more rows and ranges of one table, one range around them takes their place. That bounds memory. */
const MAX_RANGES = 1_000;

/** What one run of a query has read. */
export class ReadSet {
  readonly fields = new Set<string>();
  readonly tables = new Map<string, KeyRange[]>();
  usesNow = false;

  field(name: string): void {
    this.fields.add(name);
  }

  row(table: string, key: string): void {
    this.range(table, { low: key, high: `${key}\0` });
  }

  range(table: string, range: KeyRange): void {
    const ranges = this.tables.get(table);
    if (ranges === undefined) this.tables.set(table, [range]);
    else ranges.push(range);
  }

  now(): void {
    this.usesNow = true;
  }

  /** Call after the query, because a scan extends its range as it advances. */
  compact(): void {
    for (const [table, ranges] of this.tables)
      if (ranges.length > MAX_RANGES) this.tables.set(table, [ranges.reduce(span)]);
  }
}

function span(a: KeyRange, b: KeyRange): KeyRange {
  const endsLater = a.high === undefined || (b.high !== undefined && a.high > b.high);
  return { low: a.low < b.low ? a.low : b.low, high: endsLater ? a.high : b.high };
}
