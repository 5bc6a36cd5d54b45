/** The bytes that each shard key takes of one limit. It is derived from the state, and is not replicated. */
export class KeySizes {
  readonly #limit: number;
  readonly #bytes = new Map<string, number>();
  /** Few keys can take half of the limit, so `largest` looks only at those. */
  readonly #large = new Set<string>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** 0 if no key takes half of the limit. */
  get largest(): number {
    let largest = 0;
    for (const key of this.#large) largest = Math.max(largest, this.get(key) ?? 0);
    return largest;
  }

  get(key: string): number | undefined {
    return this.#bytes.get(key);
  }

  /** 0 forgets the key. */
  set(key: string, bytes: number): void {
    if (bytes === 0) this.#bytes.delete(key);
    else this.#bytes.set(key, bytes);
    if (2 * bytes >= this.#limit) this.#large.add(key);
    else this.#large.delete(key);
  }

  add(key: string, change: number): void {
    this.set(key, (this.get(key) ?? 0) + change);
  }

  clear(): void {
    this.#bytes.clear();
    this.#large.clear();
  }
}
