// The state of a program in memory, and its model on plain objects.
import type { Key } from '@lolraft/app';
import type { Model } from './program.js';

export type Row = Record<string, unknown>;
type Range = { readonly from?: Key; readonly reverse?: boolean; readonly limit?: number };

/** What the programs use of a `Table`. */
export interface Rows {
  readonly size: number;
  get(key: Key): Row | undefined;
  set(key: Key, row: Row): unknown;
  delete(key: Key): boolean;
  clear(): void;
  entries(range?: Range): Iterable<[Key, Row]>;
}

export interface State {
  [field: string]: unknown;
  [table: `table${number}`]: Rows;
  price: number;
  list: unknown[];
}

/** The keys of a table have one type, and its tuples one length. */
function compareKeys(a: Key, b: Key): number {
  if (typeof a !== 'object' || typeof b !== 'object') return Number(a > b) - Number(a < b);
  return a.map((part, position) => compareKeys(part, b[position] as Key)).find((order) => order !== 0) ?? 0;
}

export class PlainTable implements Rows {
  readonly #rows = new Map<string, [Key, Row]>();

  constructor(entries: Iterable<[Key, Row]>) {
    for (const [key, row] of entries) this.set(key, row);
  }

  get size(): number {
    return this.#rows.size;
  }

  get(key: Key): Row | undefined {
    return this.#rows.get(String(key))?.[1];
  }

  set(key: Key, row: Row): void {
    this.#rows.set(String(key), [key, row]);
  }

  delete(key: Key): boolean {
    return this.#rows.delete(String(key));
  }

  clear(): void {
    this.#rows.clear();
  }

  entries({ from, reverse = false, limit }: Range = {}): [Key, Row][] {
    const rows = [...this.#rows.values()].filter(([key]) => from === undefined || compareKeys(key, from) >= 0);
    return rows.sort(([a], [b]) => (reverse ? compareKeys(b, a) : compareKeys(a, b))).slice(0, limit);
  }
}

export function plainModel(initial: State): Model<State> {
  let state = initial;
  const copyOf = (value: unknown): unknown =>
    value instanceof PlainTable ? new PlainTable(structuredClone(value.entries())) : structuredClone(value);
  const command: Model<State>['command'] = (work, mayThrow) => {
    const draft = mayThrow
      ? (Object.fromEntries(Object.entries(state).map(([name, value]) => [name, copyOf(value)])) as State)
      : state;
    const result = work(draft);
    state = draft;
    return result;
  };
  return {
    get state() {
      return state;
    },
    command,
    migrate: (migrations) => void command((draft) => migrations.map(({ intent }) => intent(draft)), true),
  };
}
