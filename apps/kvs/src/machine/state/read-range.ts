import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import { type KeyValue, PAGE_BYTES, PAGE_KEYS, type RangeRequest, type RangeResult } from '@lolraft/kvs-client';
import type { ResponseKeys } from './response-keys.js';
import { boundsOf } from '../tree/keys.js';
import { RevisionView } from '../history/revision-view.js';
import { viewOf } from './key-value.js';
import { Refusal } from './refusal.js';
import type { Store } from './store.js';
import type { Version } from '../tree/version.js';

/**
 * Reads a range at the current or an earlier revision. In a transaction, the current one includes its writes so far.
 * @throws {Refusal}
 */
export function* readRange(
  store: Store,
  request: RangeRequest,
  response: ResponseKeys,
  budget: WorkBudget,
): Stepwise<RangeResult> {
  const revision = request.shardRevision ?? request.revision;
  checkRevision(store, revision);
  const bounds = boundsOf(request);
  const page = new Page(request, response);
  const isHistorical = revision !== 0 && revision < store.visibleRevision;
  const source = isHistorical ? yield* RevisionView.at(store, revision, budget) : store;
  if (request.countOnly) return page.result(source.count(bounds));
  yield* source.visit(bounds, budget, (found) => page.add(found));
  return page.result(page.more ? source.count(bounds) : page.length);
}

/**
 * The fast path for the most common read: one key at the current revision.
 * @returns a result that is valid until the store changes; undefined if the read needs `readRange`.
 */
export function readKey(store: Store, request: RangeRequest): RangeResult | undefined {
  const { key, rangeEnd, revision, shardRevision, countOnly, keysOnly } = request;
  if (rangeEnd.length > 0 || revision !== 0 || shardRevision !== undefined || countOnly) return undefined;
  const found = store.live.get(key);
  if (found === undefined) return { type: 'range', kvs: [], more: false, count: 0 };
  if (found.size > PAGE_BYTES) return undefined;
  return { type: 'range', kvs: [viewOf(found, key, keysOnly)], more: false, count: 1 };
}

/** @throws {Refusal} unless `revision` can be read. 0 is the current revision. */
function checkRevision(store: Store, revision: number): void {
  if (revision > store.revision) {
    throw new Refusal('FUTURE_REVISION', `revision ${revision} is in the future: the store is at ${store.revision}`);
  }
  if (revision !== 0 && revision < store.moveRevision) {
    throw new Refusal(
      'MOVED',
      `revision ${revision} is from before keys of this shard have moved: ` +
        `the oldest one that can be read is ${store.oldestRevision}`,
    );
  }
  if (revision !== 0 && revision < store.compactRevision) {
    throw new Refusal(
      'COMPACTED',
      `revision ${revision} is compacted: the oldest one kept is ${store.compactRevision}`,
    );
  }
}

/** Collects keys up to the limit or the page size. */
class Page {
  readonly #kvs: KeyValue[] = [];
  readonly #limit: number;
  readonly #keysOnly: boolean;
  readonly #response: ResponseKeys;
  #more = false;

  constructor({ limit, keysOnly }: RangeRequest, response: ResponseKeys) {
    this.#limit = limit === 0 ? PAGE_KEYS : Math.min(limit, PAGE_KEYS);
    this.#keysOnly = keysOnly;
    this.#response = response;
  }

  get length(): number {
    return this.#kvs.length;
  }

  /** Whether a key did not fit. */
  get more(): boolean {
    return this.#more;
  }

  /** @returns false if the key does not fit. */
  add(found: Version): boolean {
    if (this.#kvs.length >= this.#limit || (this.#kvs.length > 0 && this.#response.pageIsFull)) {
      this.#more = true;
      return false;
    }
    this.#kvs.push(this.#response.add(found, this.#keysOnly));
    return true;
  }

  result(count: number): RangeResult {
    return { type: 'range', kvs: this.#kvs, more: this.#more, count };
  }
}
