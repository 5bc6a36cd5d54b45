import type { KeyValue } from '@lolraft/kvs-client';
import type { LoggedChange } from '../state/chunk.js';
import type { History } from '../state/history.js';
import { toKeyValue } from '../state/key-value.js';
import type { LeaseAliases } from '../state/lease-aliases.js';
import type { Leases } from '../state/leases.js';
import type { Version } from '../state/version.js';

/** The history that changes are read from. A view of it may replace it, if the store is about to change. */
export interface ChangeSource {
  readonly history: History;
  readonly leases: Leases;
}

/**
 * A change of a key, for all who watch it: what one of them has made of it is there for the others. Valid during the
 * call that brings it.
 */
export class WatchedChange {
  readonly #source: ChangeSource;
  readonly #change: LoggedChange;
  /** What the key was before; it need not have been there. */
  readonly #replaced: Version;
  #made: Version | undefined;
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

  /** The key as it is from then on; undefined if it was deleted. */
  get kv(): KeyValue | undefined {
    const made = this.#version;
    return made === undefined ? undefined : toKeyValue(made);
  }

  /** As it was before, also where that revision is compacted; undefined if it was not there. */
  get previous(): KeyValue | undefined {
    return this.#replaced.exists ? toKeyValue(this.#replaced) : undefined;
  }

  /** Those of the leases that `kv` and `previous` name. */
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
    return (this.#made ??= this.#source.history.madeBy(this.#change));
  }

  /** What `make` makes of the change, which it does once, whoever asks. */
  once<T>(make: (change: WatchedChange) => T): T {
    if (!this.#results.has(make)) this.#results.set(make, make(this));
    return this.#results.get(make) as T;
  }
}
