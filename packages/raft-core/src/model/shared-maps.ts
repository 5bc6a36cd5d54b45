interface Step<K, V> {
  readonly key: K;
  /** Undefined if the key was deleted. */
  readonly value: V | undefined;
  readonly map: ReadonlyMap<K, V>;
}

/** A step is forgotten once it has been unused during one or two times this many other steps. */
const GENERATION_STEPS = 64;

/**
 * Small immutable maps with memoized updates. Thousands of groups on a host make the same updates, so they share the
 * results. A private `Map` would cost each group 184 bytes even when empty.
 */
export class SharedMaps<K, V> {
  readonly empty: ReadonlyMap<K, V> = new Map();
  /** The last change of each map. A `WeakMap` would let one old map, such as `empty`, keep all later ones alive. */
  #steps = new Map<ReadonlyMap<K, V>, Step<K, V>>();
  #olderSteps = new Map<ReadonlyMap<K, V>, Step<K, V>>();

  /** Like `Map.set`: a new key goes at the end. */
  with(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
    return map.get(key) === value ? map : this.#changed(map, key, value);
  }

  /** Like `Map.delete`. */
  without(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
    return map.has(key) ? this.#changed(map, key, undefined) : map;
  }

  #changed(map: ReadonlyMap<K, V>, key: K, value: V | undefined): ReadonlyMap<K, V> {
    const last = this.#steps.get(map) ?? this.#olderSteps.get(map);
    if (last?.key === key && last.value === value) return this.#remember(map, last);
    const changed = new Map(map);
    if (value === undefined) changed.delete(key);
    else changed.set(key, value);
    const next = changed.size === 0 ? this.empty : changed;
    return this.#remember(map, { key, value, map: next });
  }

  #remember(map: ReadonlyMap<K, V>, step: Step<K, V>): ReadonlyMap<K, V> {
    this.#steps.set(map, step);
    if (this.#steps.size >= GENERATION_STEPS) {
      this.#olderSteps = this.#steps;
      this.#steps = new Map();
    }
    return step.map;
  }
}
