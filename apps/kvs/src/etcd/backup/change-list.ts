import { Effort, type Stepwise } from '@lolraft/app-kit';
import { invariant } from '@lolraft/raft-core';
import { Past } from '../../state/past.js';
import type { Store } from '../../state/store.js';
import type { Version } from '../../state/version.js';
import type { BoltEntry } from '../bolt/open-page.js';
import { keyValueLength, writeKeyValue } from './key-value-message.js';
import { orderOf } from './order.js';
import { RevisionName } from './revision-name.js';
import { VersionPlaces } from './version-places.js';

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
  readonly #places: VersionPlaces;
  /** The revisions of the older versions. `#order` sorts them. */
  readonly #revisions: Float64Array;
  readonly #order: Uint32Array;

  private constructor(store: Store, first: number, places: VersionPlaces, revisions: Float64Array, order: Uint32Array) {
    this.#store = store;
    this.#first = first;
    this.#places = places;
    this.#revisions = revisions;
    this.#order = order;
  }

  /** @param store must not change as long as the list is used. */
  static *of(store: Store): Stepwise<ChangeList> {
    const { compactRevision, history, revision } = store;
    const effort = new Effort();
    const first = history.firstAfter(compactRevision);
    const changes = history.firstAfter(revision) - first;
    const past = yield* Past.at(store, compactRevision, effort);
    const revisions = new Float64Array(past.count(ALL));
    const places = new VersionPlaces(changes + revisions.length, store.leases.aliases);
    let before = 0;
    const add = (version: Version): void => {
      if (!version.exists) return;
      if (version.change >= first) {
        places.set(version.change - first, version);
        return;
      }
      places.set(changes + before, version);
      revisions[before++] = version.modRevision;
    };
    const walk = store.walk();
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      add(found);
      if (effort.spend(VERSION_BYTES)) yield;
    }
    let number = first;
    for (let change = history.logged(number); change !== undefined; change = history.logged(++number)) {
      add(change.replaced);
      if (effort.spend(VERSION_BYTES)) yield;
    }
    invariant(before === revisions.length, 'versions that are not in the count of keys');
    return new ChangeList(store, first, places, revisions, yield* orderOf(revisions, compactRevision));
  }

  *entries(): Generator<BoltEntry, void, undefined> {
    const { history } = this.#store;
    const changes = history.firstAfter(this.#store.revision) - this.#first;
    const entry = new ChangeEntry(this.#places);
    for (const place of this.#order) yield entry.put(this.#revisions[place] as number, changes + place);
    for (let i = 0; i < changes; i++) {
      const change = history.logged(this.#first + i);
      if (change?.exists === true) yield entry.put(change.revision, i);
      else if (change !== undefined) yield entry.deletion(change.revision, change.replaced);
    }
  }
}

/** One object is reused for all changes, since there can be millions. */
class ChangeEntry implements BoltEntry {
  readonly #places: VersionPlaces;
  readonly #name = new RevisionName();
  #revision = 0;
  /** The position of the change within its revision. */
  #ordinal = 0;
  #place = 0;
  #deleted: Version | undefined;
  key = this.#name.of(0);
  valueLength = 0;

  constructor(places: VersionPlaces) {
    this.#places = places;
  }

  put(revision: number, place: number): this {
    this.#place = place;
    this.#deleted = undefined;
    this.valueLength = this.#places.lengthAt(place);
    return this.#named(revision);
  }

  deletion(revision: number, deleted: Version): this {
    this.#deleted = deleted;
    this.valueLength = keyValueLength(deleted, this.#places.aliases, true);
    return this.#named(revision);
  }

  #named(revision: number): this {
    this.#ordinal = revision === this.#revision ? this.#ordinal + 1 : 0;
    this.#revision = revision;
    this.key = this.#name.of(revision, this.#ordinal, this.#deleted !== undefined);
    return this;
  }

  writeValue(target: Buffer, at: number): void {
    const { aliases } = this.#places;
    if (this.#deleted === undefined) writeKeyValue(target, at, this.#places.at(this.#place), aliases);
    else writeKeyValue(target, at, this.#deleted, aliases, true);
  }
}
