import type { KeyValue } from '@lolraft/kvs-client';
import type { LoggedChange } from '../../machine/history/chunk.js';
import type { History } from '../../machine/history/history.js';
import { toKeyValue } from '../../machine/state/key-value.js';
import type { LeaseAliases } from '../../machine/leases/lease-aliases.js';
import type { Leases } from '../../machine/leases/leases.js';
import type { Version } from '../../machine/tree/version.js';

/** The history that changes are read from. A view of it may replace it, if the store is about to change. */
export interface ChangeSource {
  readonly history: History;
  readonly leases: Leases;
}

/**
 * A change of a key. All its watches share it, and its cached encodings. It is valid only during the call that
 * delivers it.
 */
export class WatchedChange {
  readonly #source: ChangeSource;
  readonly #change: LoggedChange;
  /** The previous version, which may be a tombstone. */
  readonly #replaced: Version;
  #written: Version | undefined;
  readonly #results = new Map<(change: WatchedChange) => unknown, unknown>();

  constructor(source: ChangeSource, change: LoggedChange, replaced: Version) {
    this.#source = source;
    this.#change = change;
    this.#replaced = replaced;
  }

  /** False: the key was deleted. */
  get isPut(): boolean {
    return this.#change.exists;
  }

  get revision(): number {
    return this.#change.revision;
  }

  get key(): Uint8Array {
    return this.#replaced.keyBytes;
  }

  /** The new version; undefined for a deletion. */
  get kv(): KeyValue | undefined {
    const written = this.#version;
    return written === undefined ? undefined : toKeyValue(written);
  }

  /** The previous version, even if its revision is compacted; undefined if the key did not exist. */
  get previous(): KeyValue | undefined {
    return this.#replaced.exists ? toKeyValue(this.#replaced) : undefined;
  }

  /** The aliases for the leases of `kv` and `previous`. */
  get aliases(): LeaseAliases {
    return this.#source.leases.aliases;
  }

  get keyLength(): number {
    return this.#replaced.keyLength;
  }

  get valueLength(): number {
    return this.#version?.valueLength ?? 0;
  }

  get previousLength(): number {
    return this.#replaced.exists ? this.#replaced.valueLength : 0;
  }

  get #version(): Version | undefined {
    return (this.#written ??= this.#source.history.madeBy(this.#change));
  }

  /** Returns `make(this)`, which is computed only once for each function. */
  once<T>(make: (change: WatchedChange) => T): T {
    if (!this.#results.has(make)) this.#results.set(make, make(this));
    return this.#results.get(make) as T;
  }
}
