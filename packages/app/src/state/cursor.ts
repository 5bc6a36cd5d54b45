import type { OptionNames } from '@lolraft/raft-core/internal';
import { checkOptionNames, InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { encodeKey, type Key, prefixEnd } from './keys.js';
import type { KeyRange } from './read-set.js';
import type { Rows } from './rows.js';
import type { Row } from './tree.js';

/** The beginning of a string key, or the first parts of a tuple key. */
export type KeyPrefix<K extends Key> = K extends string ? string : K extends number ? never : Readonly<Partial<K>>;

/** Selects rows of a table. All bounds that are given apply. */
export interface Range<K extends Key> {
  /** The lower bound, inclusive. */
  readonly from?: K | KeyPrefix<K> | undefined;
  /** The upper bound, exclusive. */
  readonly to?: K | KeyPrefix<K> | undefined;
  /** Only keys that come after this one in the direction of the scan: the last key of the previous page. */
  readonly after?: K | undefined;
  readonly prefix?: KeyPrefix<K> | undefined;
  /** Begins at the largest key. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of rows. */
  readonly limit?: number | undefined;
}

const RANGE: OptionNames<Range<Key>> = { from: true, to: true, after: true, prefix: true, reverse: true, limit: true };

/** A scan of a table. It searches the tree again only if the app has added or deleted rows. */
export class Cursor {
  /** The encoded key of the present row. */
  key = '';
  #row: Row | undefined;
  readonly #rows: Rows;
  readonly #bounds: ReturnType<typeof boundsOf>;
  /** For a watched query: the keys that the scan has covered. */
  readonly #covered: KeyRange | undefined;
  #pairs: Iterator<[string, Row], undefined> | undefined;
  #version = -1;

  constructor(rows: Rows, range: Range<Key> = {}) {
    this.#rows = rows;
    this.#bounds = boundsOf(range);
    rows.checkShard(typeof range.prefix === 'object' ? (range.prefix as Key) : undefined);
    this.#covered = rows.readsRange(this.#bounds);
  }

  get value(): unknown {
    return this.#rows.decode(this.key, this.#row);
  }

  /** Moves to the next row. Returns false at the end. */
  advance(): boolean {
    const { low, high, reverse } = this.#bounds;
    const { tree, version } = this.#rows;
    if (this.#bounds.limit-- <= 0) return false;
    if (version !== this.#version) {
      const isFirst = this.#pairs === undefined;
      this.#version = version;
      this.#pairs = reverse
        ? tree.entriesReversed(isFirst ? high : this.key, undefined, true)
        : tree.entries(isFirst ? low : `${this.key}\0`);
    }
    const pair = this.#pairs?.next().value;
    const isFound = pair !== undefined && (reverse ? pair[0] >= low : high === undefined || pair[0] < high);
    if (isFound) {
      this.key = pair[0];
      this.#row = pair[1];
    }
    if (this.#covered === undefined) return isFound;
    if (reverse) this.#covered.low = isFound ? this.key : low;
    else this.#covered.high = isFound ? `${this.key}\0` : high;
    return isFound;
  }
}

/** Encoded bounds: `low` is included, `high` is excluded. */
function boundsOf(range: Range<Key>): { low: string; high: string | undefined; reverse: boolean; limit: number } {
  checkOptionNames('a range', range, RANGE, { only: true });
  const { reverse = false, limit = Infinity } = range;
  if (!(limit === Infinity || (Number.isInteger(limit) && limit >= 0)))
    throw new InvalidArgumentError(`limit must be an integer from 0 on, not ${limit}`);
  const [from, to, after, prefix] = [range.from, range.to, range.after, range.prefix].map((key) =>
    key === undefined ? undefined : encodeKey(key as Key),
  );
  const lows = [from ?? '', after === undefined || reverse ? '' : `${after}\0`, prefix ?? ''];
  const highs = [to, reverse ? after : undefined, prefixEnd(prefix ?? '')].filter((bound) => bound !== undefined);
  return { low: lows.sort().at(-1) as string, high: highs.sort()[0], reverse, limit };
}
