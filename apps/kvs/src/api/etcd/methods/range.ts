import type { KeyValue, RangeRequest, RangeResult } from '@lolraft/kvs-client';
import { type Scalars, scalars } from '@lolraft/proto-kit/internal';
import { etcdError } from '../errors.js';
import { proto } from '../wire.js';

const { SortOrder, SortTarget } = proto.RangeRequest;

/** The result of a range, before it is encoded. */
export interface FoundKeys {
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  /** Keys in the range, whatever the limit and the filters. */
  readonly count: number;
}

const FIELD_OF = {
  [SortTarget.VERSION]: 'version',
  [SortTarget.CREATE]: 'createRevision',
  [SortTarget.MOD]: 'modRevision',
} as const;

/** The fields that filters and sorting use, of a `KeyValue` or a `Version`. */
type Sortable = Pick<KeyValue, 'version' | 'createRevision' | 'modRevision' | 'value'>;

/** A range as etcd has it. The state machine has no orders or filters, so the serving node applies them. */
export class EtcdRange {
  readonly #wanted: Scalars<proto.RangeRequest.$Properties>;
  readonly #order: proto.RangeRequest.SortOrder;

  /** @throws {EtcdError} */
  constructor(input: proto.RangeRequest.$Properties) {
    this.#wanted = scalars(input);
    const { key, sort_order, sort_target } = this.#wanted;
    if (key.length === 0) throw etcdError('emptyKey');
    if (!(sort_order in SortOrder) || !(sort_target in SortTarget)) throw etcdError('invalidSortOption');
    const isByKey = sort_target === SortTarget.KEY;
    this.#order = sort_order === SortOrder.NONE && !isByKey ? SortOrder.ASCEND : sort_order;
  }

  get isSerializable(): boolean {
    return this.#wanted.serializable;
  }

  get keysOnly(): boolean {
    return this.#wanted.keys_only;
  }

  get isByKey(): boolean {
    return this.#wanted.sort_target === SortTarget.KEY;
  }

  get isByValue(): boolean {
    return this.#wanted.sort_target === SortTarget.VALUE;
  }

  get isDescending(): boolean {
    return this.#order === SortOrder.DESCEND;
  }

  /** Whether a revision filter is set. Every key passes a negative minimum, and no key passes a negative maximum. */
  get isFiltered(): boolean {
    const { min_mod_revision, max_mod_revision, min_create_revision, max_create_revision } = this.#wanted;
    return min_mod_revision > 0 || min_create_revision > 0 || max_mod_revision !== 0 || max_create_revision !== 0;
  }

  /** Whether the range is sorted or filtered, so that the response depends on all its keys. */
  get needsAll(): boolean {
    return this.isDescending || !this.isByKey || this.isFiltered;
  }

  /** How many keys the response may have. */
  get maxKeys(): number {
    return this.#wanted.limit > 0 ? this.#wanted.limit : Infinity;
  }

  /** How many keys are wanted from the store; 0: all. */
  get limit(): number {
    return this.needsAll ? 0 : Math.max(0, this.#wanted.limit);
  }

  /** The query for the store. For a long range, it returns the first page. */
  get request(): RangeRequest {
    const { key, range_end, revision, keys_only, count_only, sort_target } = this.#wanted;
    return {
      type: 'range',
      key,
      rangeEnd: range_end,
      limit: this.limit,
      revision: Math.max(0, revision),
      keysOnly: keys_only && sort_target !== SortTarget.VALUE,
      countOnly: count_only,
    };
  }

  /** Whether the first page has all keys that the response depends on. */
  isCoveredBy({ more, kvs }: RangeResult): boolean {
    return !more || (!this.needsAll && kvs.length >= this.maxKeys);
  }

  /** @param all a page for which `isCoveredBy` holds. */
  select(all: RangeResult): FoundKeys {
    const { limit, keys_only } = this.#wanted;
    if (!this.needsAll) return all;
    const kvs = this.#sorted(all.kvs.filter((kv) => this.accepts(kv)));
    const isCut = limit > 0 && kvs.length > limit;
    const shown = isCut ? kvs.slice(0, limit) : kvs;
    return {
      kvs: keys_only ? shown.map((kv) => ({ ...kv, value: NO_VALUE })) : shown,
      more: isCut,
      count: all.count,
    };
  }

  /** Whether a key passes the filters. */
  accepts({ modRevision, createRevision }: Sortable): boolean {
    const { min_mod_revision, max_mod_revision, min_create_revision, max_create_revision } = this.#wanted;
    return (
      modRevision >= min_mod_revision &&
      createRevision >= min_create_revision &&
      (max_mod_revision === 0 || modRevision <= max_mod_revision) &&
      (max_create_revision === 0 || createRevision <= max_create_revision)
    );
  }

  /** The order of two keys by a target other than the key. */
  compare(a: Sortable, b: Sortable): number {
    const { sort_target } = this.#wanted;
    const sign = this.isDescending ? -1 : 1;
    if (sort_target === SortTarget.KEY) return 0;
    if (sort_target === SortTarget.VALUE) return sign * Buffer.compare(a.value, b.value);
    const field = FIELD_OF[sort_target];
    return sign * (a[field] - b[field]);
  }

  #sorted(kvs: KeyValue[]): KeyValue[] {
    if (this.isByKey) return this.isDescending ? kvs.reverse() : kvs;
    return kvs.sort((a, b) => this.compare(a, b));
  }
}

const NO_VALUE = new Uint8Array(0);
