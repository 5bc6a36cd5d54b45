import { compareWith } from '../tree/bytes.js';
import { type Bounds, compareKeys, type Key, keyBytes } from '../tree/keys.js';

/** The net effect of some changes on the number of keys. Binary search finds it for any key range. */
export class NetChanges {
  /**
   * The created and deleted keys: sorted, unique and concatenated. As bytes they cost the garbage collector nothing,
   * however long the history is.
   */
  readonly #bytes: Buffer;
  /** Where each key begins, and where the last one ends. */
  readonly #starts: Uint32Array;
  /** Prefix sums: the net change of all keys before each key, and finally the total. */
  readonly #sums: Int32Array;

  /** @param nets The net change for each key. */
  private constructor(nets: ReadonlyMap<Key, number>) {
    const keys = [...nets.keys()].sort(compareKeys);
    this.#bytes = Buffer.allocUnsafeSlow(keys.reduce((size, key) => size + key.length, 0));
    this.#starts = new Uint32Array(keys.length + 1);
    this.#sums = new Int32Array(keys.length + 1);
    let at = 0;
    let sum = 0;
    for (const [i, key] of keys.entries()) {
      at += this.#bytes.write(key, at, 'latin1');
      this.#starts[i + 1] = at;
      this.#sums[i + 1] = sum += nets.get(key) ?? 0;
    }
  }

  /** @param changes Each creation (1) or deletion (-1) of a key. */
  static of(changes: Iterable<readonly [Key, number]>): NetChanges {
    const nets = new Map<Key, number>();
    for (const [key, net] of changes) add(nets, key, net);
    return nets.size === 0 ? NONE : new NetChanges(nets);
  }

  static merged(parts: readonly NetChanges[]): NetChanges {
    const nets = new Map<Key, number>();
    for (const part of parts) for (const [key, net] of part.#nets()) add(nets, key, net);
    return nets.size === 0 ? NONE : new NetChanges(nets);
  }

  static nothing(): NetChanges {
    return new NetChanges(new Map());
  }

  *#nets(): Generator<readonly [Key, number], void, undefined> {
    for (let i = 0; i < this.size; i++) {
      const key = this.#bytes.toString('latin1', this.#startOf(i), this.#startOf(i + 1));
      yield [key, this.#sumBefore(i + 1) - this.#sumBefore(i)];
    }
  }

  /** The number of keys with a net change. */
  get size(): number {
    return this.#starts.length - 1;
  }

  within({ from, to }: Bounds): number {
    if (this.size === 0) return 0;
    const start = this.#rank(keyBytes(from));
    const end = to === undefined ? this.size : this.#rank(keyBytes(to));
    return end <= start ? 0 : this.#sumBefore(end) - this.#sumBefore(start);
  }

  /** How many of the keys come before this one. */
  #rank(key: Uint8Array): number {
    let low = 0;
    let high = this.size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const start = this.#startOf(middle);
      if (compareWith(this.#bytes, start, this.#startOf(middle + 1) - start, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #startOf(index: number): number {
    return this.#starts[index] as number;
  }

  #sumBefore(index: number): number {
    return this.#sums[index] as number;
  }
}

/** Most changes only update values, so most summaries are empty. */
const NONE = NetChanges.nothing();

/** A creation and a deletion of a key cancel out. */
function add(nets: Map<Key, number>, key: Key, net: number): void {
  const sum = (nets.get(key) ?? 0) + net;
  if (sum === 0) nets.delete(key);
  else nets.set(key, sum);
}
