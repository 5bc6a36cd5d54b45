import { WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { PAGE_BYTES } from '@lolraft/kvs-client';
import { responseBytes, toKeyValue, viewOf } from '../../../machine/state/key-value.js';
import { type Batches, KeyView, type Segment } from '../../../machine/history/key-view.js';
import type { Version } from '../../../machine/tree/version.js';
import { keyValueOf, type RangeBody } from '../methods/responses.js';
import { TopK } from './top-k.js';
import { ValueOrder } from './value-order.js';
import { etcdError } from '../errors.js';
import { Pages } from './pages.js';
import type { EtcdRange } from '../methods/range.js';
import type { View } from '../../views.js';
import type { proto } from '../wire.js';

/** A result of up to this many keys is kept from the first walk, so that a filter does not walk the range again. */
const FEW_KEYS = 256;
/** A page ends after this many bytes, which take a few milliseconds to encode as JSON. */
const SENT_PAGE_BYTES = 64 * 1024;

/** The keys of a response, in their order. */
interface Selection {
  readonly more: boolean;
  /** Undefined if they are too many to keep: then they are read again from the view. */
  readonly kept: readonly Version[] | undefined;
}

/** A range whose response needs more than the first page. It is evaluated on a view of the store. */
export class LongRange {
  readonly #view: View;
  readonly #wanted: EtcdRange;
  readonly #keys: KeyView;

  /** @throws {EtcdError} if the view does not have the revision of a segment. */
  constructor(view: View, wanted: EtcdRange, segments: readonly Segment[]) {
    for (const { revision } of segments) {
      if (revision < view.store.oldestRevision) throw etcdError('compacted');
      if (revision > view.store.revision) throw etcdError('futureRevision');
    }
    this.#view = view;
    this.#wanted = wanted;
    this.#keys = new KeyView(view.store, segments);
  }

  /**
   * @param count of the keys in the range, as its first page says.
   * @param mayCopy Whether a small result is copied, so that it does not need the view any more.
   * @throws {EtcdError}
   */
  async evaluate(count: number, mayCopy: boolean): Promise<RangeBody> {
    const { isByKey, keysOnly } = this.#wanted;
    const { more, kept } = await this.#view.complete(isByKey ? this.#inKeyOrder(count) : this.#sorted());
    if (kept !== undefined && (kept.length === 0 || (mayCopy && isSmall(kept, keysOnly))))
      return { kvs: kept.map((found) => keyValueOf(toKeyValue(found, keysOnly))), more, count };
    return { kvs: new Pages(() => this.#pages(kept === undefined ? this.#matches() : [kept])), more, count };
  }

  /** The keys that pass the filters, in the wanted order if that is by key. */
  *#matches(): Batches {
    const wanted = this.#wanted;
    for (const batch of this.#keys.batches(wanted.isByKey && wanted.isDescending))
      yield batch?.filter((found) => wanted.accepts(found));
  }

  *#inKeyOrder(count: number): Stepwise<Selection> {
    const { maxKeys, isFiltered } = this.#wanted;
    const kept: Version[] = [];
    let matches = 0;
    for (const batch of this.#matches()) {
      matches += batch?.length ?? 0;
      if (kept.length <= FEW_KEYS) kept.push(...(batch ?? []));
      if (matches > maxKeys) break;
      // Only a filter with a limit needs the rest of the walk, to know whether there are more keys.
      if (matches > FEW_KEYS && (!isFiltered || maxKeys >= count)) return { more: count > maxKeys, kept: undefined };
      yield;
    }
    const length = Math.min(matches, maxKeys);
    if (length > FEW_KEYS) return { more: matches > maxKeys, kept: undefined };
    this.#view.hold(length);
    return { more: matches > maxKeys, kept: kept.slice(0, length) };
  }

  *#sorted(): Stepwise<Selection> {
    const wanted = this.#wanted;
    const values = new ValueOrder(wanted.isDescending);
    const order = wanted.isByValue ? values : wanted;
    const best = new TopK<Version>(wanted.maxKeys, (a, b) => order.compare(a, b) || a.compareWith(b));
    const budget = new WorkBudget();
    let matches = 0;
    for (const batch of this.#matches()) {
      for (const found of batch ?? []) {
        if (++matches <= wanted.maxKeys) this.#view.hold(1);
        best.add(found);
        if (budget.spend(found.size + values.takeReadBytes())) yield;
      }
      yield;
    }
    const kept: Version[] = [];
    for (let last = best.pop(); last !== undefined; last = best.pop()) {
      kept.push(last);
      if (budget.spend(last.size + values.takeReadBytes())) yield;
    }
    return { more: matches > kept.length, kept: kept.reverse() };
  }

  async *#pages(batches: Iterable<readonly Version[] | undefined>): AsyncGenerator<proto.KeyValue.$Properties[]> {
    const { keysOnly, maxKeys } = this.#wanted;
    let page: proto.KeyValue.$Properties[] = [];
    let bytes = 0;
    let left = maxKeys;
    for (const batch of batches) {
      for (const found of batch ?? []) {
        page.push(keyValueOf(viewOf(found, found.keyBytes, keysOnly)));
        bytes += responseBytes(found, keysOnly);
        if (--left === 0) break;
        if (bytes < SENT_PAGE_BYTES) continue;
        yield page;
        page = [];
        bytes = 0;
        await this.#view.pause();
      }
      if (left === 0) break;
      await this.#view.pause();
    }
    if (page.length > 0) yield page;
  }
}

/** One key is always small: a first page has it too. */
function isSmall(kept: readonly Version[], keysOnly: boolean): boolean {
  if (kept.length > FEW_KEYS) return false;
  return kept.length === 1 || kept.reduce((bytes, found) => bytes + responseBytes(found, keysOnly), 0) <= PAGE_BYTES;
}
