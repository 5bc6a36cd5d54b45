import type { TimeSlicer } from '@lolraft/app/parts';
import { MAX_KEY_BYTES } from '@lolraft/kvs-client';
import type { LoggedChange } from '../history/chunk.js';
import { setChangeNumber } from '../tree/encode-version.js';
import type { History } from '../history/history.js';
import { Version } from '../tree/version.js';
import type { VersionTree } from '../tree/version-tree.js';
import type { Walk } from '../tree/walk.js';
import { check } from './check.js';
import type { Head } from './format.js';
import type { ItemReader } from './item-reader.js';
import { KeyNumbers } from './key-numbers.js';

/**
 * Rebuilds the history change by change, after the live keys are loaded. The result of a change is not stored: it is
 * the version that the key's next change replaced, or the key's live version.
 */
export class HistoryBuilder {
  readonly #live: VersionTree;
  readonly #history: History;
  readonly #head: Head;
  /** Whether keys have moved between shards, so that the history does not explain all of the state. */
  readonly #hasMoved: boolean;
  /** The number of each key's last change. It is negated once the change is linked to the live version. */
  readonly #last = new KeyNumbers((number, key) => this.#changeOf(number).replaced.compareWith(key) === 0);
  /** The number of live keys that are linked to a change. */
  #linked = 0;
  /** Revision of the last change. */
  #newest: number | undefined;

  constructor(live: VersionTree, history: History, head: Head, hasMoved: boolean) {
    this.#live = live;
    this.#history = history;
    this.#head = head;
    this.#hasMoved = hasMoved;
  }

  #changeOf(number: number): LoggedChange {
    return this.#history.logged(Math.abs(number)) as LoggedChange;
  }

  add(reader: ItemReader, readVersion: (exists: boolean) => Version): void {
    const revision = reader.varint();
    const kind = reader.byte();
    check(kind <= (this.#hasMoved ? 3 : 1), 'a change has an unknown kind');
    const isMove = kind >= 2;
    const replaced = readVersion(kind % 2 === 1);
    this.#checkOrder(revision);
    const changeNumber = this.#last.seek(replaced);
    const before = changeNumber === 0 ? undefined : this.#changeOf(changeNumber);
    check(
      before === undefined || before.revision < revision || (isMove && before.revision === revision),
      'a key has changed twice at one revision',
    );
    check(
      replaced.exists
        ? isRecord(replaced) && replaced.modRevision <= (before?.revision ?? this.#maxPriorRevision(revision))
        : hasKey(replaced),
      'a change is invalid',
    );
    if (before !== undefined) this.#settle(changeNumber, before, replaced.exists ? replaced : undefined);
    setChangeNumber(replaced, changeNumber);
    this.#last.set(this.#history.load(revision, new Version(replaced.bytes, replaced.start, replaced.end), isMove));
    this.#newest = revision;
  }

  /** The highest revision that a key can have before its first change in the history. */
  #maxPriorRevision(revision: number): number {
    return this.#hasMoved ? revision : this.#head.compactRevision;
  }

  /** Revisions must ascend. Unless keys have moved, none may be skipped. */
  #checkOrder(revision: number): void {
    const { revision: newest, compactRevision } = this.#head;
    const before = this.#newest;
    if (this.#hasMoved) {
      check(
        revision > compactRevision && revision >= (before ?? 0) && revision <= newest,
        'the history is out of order',
      );
      return;
    }
    // The first revision is that of the empty store.
    const inOrder =
      before === undefined
        ? revision === Math.max(compactRevision, 1) + 1
        : revision === before || revision === before + 1;
    check(inOrder && revision <= newest, 'the history is out of order');
  }

  /** Checks and records the result of a change, once that is known. */
  #settle(number: number, change: LoggedChange, record: Version | undefined): void {
    checkChange(change, record);
    this.#history.settle(number, record !== undefined);
  }

  /** Call it after the last change. */
  async finish(slicer: TimeSlicer): Promise<void> {
    const newest = this.#newest ?? Math.max(this.#head.compactRevision, 1);
    check(newest === this.#head.revision || this.#hasMoved, 'the history does not lead to its revision');
    await this.#linkKeys(slicer);
    await this.#linkDeletions(slicer);
    check(this.#history.bytes === this.#head.historyBytes, 'the size of the history does not match the header');
  }

  /** Links each live key to the change that wrote it. */
  async #linkKeys(slicer: TimeSlicer): Promise<void> {
    const walk = this.#live.walk();
    while (!this.#linkSlice(walk, slicer)) await slicer.pause();
  }

  /** @returns whether the walk is complete. */
  #linkSlice(walk: Walk, slicer: TimeSlicer): boolean {
    while (!slicer.areDue()) {
      const found = walk.next();
      if (found === undefined) return true;
      if (found.modRevision <= this.#head.compactRevision && !this.#hasMoved) continue;
      const changeNumber = this.#last.seek(found);
      check(changeNumber !== 0 || this.#hasMoved, 'a change of a key is missing from the history');
      if (changeNumber === 0) continue;
      this.#settle(changeNumber, this.#changeOf(changeNumber), found);
      setChangeNumber(found, changeNumber);
      this.#last.set(-changeNumber);
      this.#linked++;
    }
    return false;
  }

  /** If the last change of a key has no live version, it is a deletion. */
  async #linkDeletions(slicer: TimeSlicer): Promise<void> {
    if (this.#last.size === this.#linked) return;
    for (const number of this.#last.values()) {
      if (slicer.areDue()) await slicer.pause();
      if (number < 0) continue;
      const change = this.#changeOf(number);
      const key = change.replaced.keyBytes;
      check(this.#live.get(key) === undefined, WRONG_CHANGE);
      this.#settle(number, change, undefined);
      this.#history.loadDeletion(number, key);
    }
  }
}

const WRONG_CHANGE = 'a change does not match the state of its key';

/** The result of a change must follow from the version that it replaced. */
function checkChange({ revision, replaced, isMove }: LoggedChange, record: Version | undefined): void {
  if (isMove) {
    check(replaced.exists !== (record !== undefined), 'a moved key was neither added nor removed');
    return;
  }
  check(
    record === undefined
      ? replaced.exists
      : record.modRevision === revision &&
          record.version === replaced.version + 1 &&
          record.createRevision === (replaced.exists ? replaced.createRevision : revision),
    WRONG_CHANGE,
  );
}

function hasKey({ keyLength }: Version): boolean {
  return keyLength > 0 && keyLength <= MAX_KEY_BYTES;
}

export function isRecord(record: Version): boolean {
  const { createRevision, modRevision, version } = record;
  return (
    hasKey(record) &&
    createRevision > 1 &&
    version > 0 &&
    (version === 1 ? modRevision === createRevision : modRevision - createRevision >= version - 1)
  );
}
