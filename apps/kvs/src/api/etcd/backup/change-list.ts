import { WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { invariant } from '@lolraft/raft-core/internal';
import { RevisionView } from '../../../machine/history/revision-view.js';
import type { Store } from '../../../machine/state/store.js';
import type { Version } from '../../../machine/tree/version.js';
import type { BoltEntry } from './bolt/page-builder.js';
import { keyValueLength, writeKeyValue } from './key-value-message.js';
import { sortedIndexes } from './radix-sort.js';
import { RevisionName } from './revision-name.js';
import { VersionLocations } from './version-locations.js';

/** The cost of visiting a version, as the bytes that can be copied in the same time. */
const VERSION_BYTES = 512;
const ALL = { from: '', to: undefined };

/**
 * The changes of a store in revision order, as in etcd's bucket `key`: first the versions that were live at the
 * compacted revision, then all later changes.
 *
 * The store keeps versions in key order, or with the change that replaced them. So one scan records their locations.
 * That takes about 30 bytes for each version, and copies no keys or values.
 */
export class ChangeList {
  readonly #store: Store;
  /** Number of the first change after the compacted revision. */
  readonly #first: number;
  /** The version that each later change created, followed by the older versions in key order. */
  readonly #locations: VersionLocations;
  /** The revisions of the older versions. `#order` sorts them. */
  readonly #revisions: Float64Array;
  readonly #order: Uint32Array;

  private constructor(
    store: Store,
    first: number,
    locations: VersionLocations,
    revisions: Float64Array,
    order: Uint32Array,
  ) {
    this.#store = store;
    this.#first = first;
    this.#locations = locations;
    this.#revisions = revisions;
    this.#order = order;
  }

  /** @param store must not change as long as the list is used. */
  static *of(store: Store): Stepwise<ChangeList> {
    const { compactRevision, history, revision } = store;
    const budget = new WorkBudget();
    const first = history.firstAfter(compactRevision);
    const changes = history.firstAfter(revision) - first;
    const view = yield* RevisionView.at(store, compactRevision, budget);
    const revisions = new Float64Array(view.count(ALL));
    const locations = new VersionLocations(changes + revisions.length, store.leases.aliases);
    let before = 0;
    const add = (version: Version): void => {
      if (!version.exists) return;
      if (version.change >= first) {
        locations.set(version.change - first, version);
        return;
      }
      locations.set(changes + before, version);
      revisions[before++] = version.modRevision;
    };
    const walk = store.walk();
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      add(found);
      if (budget.spend(VERSION_BYTES)) yield;
    }
    let number = first;
    for (let change = history.logged(number); change !== undefined; change = history.logged(++number)) {
      add(change.replaced);
      if (budget.spend(VERSION_BYTES)) yield;
    }
    invariant(before === revisions.length, 'versions that are not in the count of keys');
    return new ChangeList(store, first, locations, revisions, yield* sortedIndexes(revisions, compactRevision));
  }

  *entries(): Generator<BoltEntry, void, undefined> {
    const { history } = this.#store;
    const changes = history.firstAfter(this.#store.revision) - this.#first;
    const entry = new ChangeEntry(this.#locations);
    for (const index of this.#order) yield entry.put(this.#revisions[index] as number, changes + index);
    for (let i = 0; i < changes; i++) {
      const change = history.logged(this.#first + i);
      if (change?.exists === true) yield entry.put(change.revision, i);
      else if (change !== undefined) yield entry.deletion(change.revision, change.replaced);
    }
  }
}

/** A change as an entry of the bucket `key`. One object is reused for all changes, since there can be millions. */
class ChangeEntry implements BoltEntry {
  readonly #locations: VersionLocations;
  readonly #name = new RevisionName();
  #revision = 0;
  /** The position of the change within its revision. */
  #ordinal = 0;
  #index = 0;
  #deleted: Version | undefined;
  key = this.#name.of(0);
  valueLength = 0;

  constructor(locations: VersionLocations) {
    this.#locations = locations;
  }

  put(revision: number, index: number): this {
    this.#index = index;
    this.#deleted = undefined;
    this.valueLength = this.#locations.lengthAt(index);
    return this.#setKey(revision);
  }

  deletion(revision: number, deleted: Version): this {
    this.#deleted = deleted;
    this.valueLength = keyValueLength(deleted, this.#locations.aliases, true);
    return this.#setKey(revision);
  }

  #setKey(revision: number): this {
    this.#ordinal = revision === this.#revision ? this.#ordinal + 1 : 0;
    this.#revision = revision;
    this.key = this.#name.of(revision, this.#ordinal, this.#deleted !== undefined);
    return this;
  }

  writeValue(target: Buffer, at: number): void {
    const { aliases } = this.#locations;
    if (this.#deleted === undefined) writeKeyValue(target, at, this.#locations.at(this.#index), aliases);
    else writeKeyValue(target, at, this.#deleted, aliases, true);
  }
}
