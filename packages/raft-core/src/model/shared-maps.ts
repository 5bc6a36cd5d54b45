interface Step<K, V> {
  readonly key: K;
  /** Undefined if the key was deleted. */
  readonly value: V | undefined;
  readonly map: ReadonlyMap<K, V>;
}

/**
 * Small immutable maps with memoized updates. Thousands of groups on a host make the same updates, so they share the
 * results. A private `Map` would cost each group 184 bytes even when empty.
 */
export class SharedMaps<K, V> {
  readonly empty: ReadonlyMap<K, V> = new Map();
  /** The last change of each map. */
  readonly #steps = new WeakMap<ReadonlyMap<K, V>, Step<K, V>>();

  /** Like `Map.set`: a new key goes at the end. */
  with(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
    return map.get(key) === value ? map : this.#changed(map, key, value);
  }

  /** Like `Map.delete`. */
  without(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
    return map.has(key) ? this.#changed(map, key, undefined) : map;
  }

  #changed(map: ReadonlyMap<K, V>, key: K, value: V | undefined): ReadonlyMap<K, V> {
    const last = this.#steps.get(map);
    if (last?.key === key && last.value === value) return last.map;
    const changed = new Map(map);
    if (value === undefined) changed.delete(key);
    else changed.set(key, value);
    const next = changed.size === 0 ? this.empty : changed;
    this.#steps.set(map, { key, value, map: next });
    return next;
  }
}
