import { prefixEnd, type TxnRequest } from '@lolraft/kvs-client';
import { scalars } from '@lolraft/proto-kit';
import { GrpcStatus } from '../grpc/status.js';
import { boundsOf } from '../state/keys.js';
import type { Call } from '../api/call.js';
import type { WatchTerms } from '../watch/watch-sink.js';
import { refusal } from './errors.js';
import { asEtcdError } from './failures.js';
import * as kv from './kv.js';
import { type LeaseIds, nativeId } from './lease-ids.js';
import { grant } from './leases.js';
import { type Int64, proto } from './wire.js';

const { SortOrder, SortTarget } = proto.RangeRequest;
const ONE_KEY = new Uint8Array(0);
/** The TTL of the lease that is granted if the caller has none (seconds). */
const TTL = 60;

/** A waiter in a queue, or its owner. */
export interface Place {
  readonly key: Uint8Array;
  /** The revision at which the key was created. */
  readonly since: number;
  readonly lease: Int64;
}

export interface QueueSite extends kv.ReadSite, Call {
  readonly ids: LeaseIds;
  /** Waits until this node has applied a matching change. */
  readonly changed: (terms: WatchTerms, gone: AbortSignal) => Promise<void>;
  /** Aborts when the waiter gives up. */
  readonly gone: AbortSignal;
}

/**
 * The keys under a name; the oldest key is the owner. etcd's client libraries build locks and elections from the same
 * keys, so both kinds of clients exclude each other.
 */
export class Queue {
  readonly #site: QueueSite;
  readonly #range: { readonly key: Uint8Array; readonly range_end: Uint8Array };

  constructor(site: QueueSite, name: Uint8Array | null | undefined) {
    this.#site = site;
    const key = Buffer.concat([name ?? ONE_KEY, Buffer.from('/')]);
    this.#range = { key, range_end: prefixEnd(key) };
  }

  /**
   * Creates the entry of a lease, or finds the existing one.
   * @param given The lease; 0 grants a new one.
   * @throws {EtcdError | KvsError | RaftError} as all methods.
   */
  async enter(given: Int64, value: Uint8Array): Promise<Place> {
    const { store, ids } = this.#site;
    await ids.check([given]);
    const lease = given !== 0 ? given : ((await grant(store, { TTL })).answer.ID ?? 0);
    const key = Buffer.concat([this.#range.key, Buffer.from(lease.toString(16))]);
    const { revision, result } = await store.change(
      {
        ...ifSince(key, 0),
        success: [{ type: 'put', key, value, prevKv: false, lease: nativeId(lease) }],
        failure: [{ type: 'range', key, rangeEnd: ONE_KEY, limit: 1, revision: 0, keysOnly: false, countOnly: false }],
      },
      kv.NO_TERMS,
    );
    const [found] = result.results;
    const there = found?.type === 'range' ? found.kvs[0] : undefined;
    const place = { key, lease, since: there?.createRevision ?? revision };
    if (there !== undefined && Buffer.compare(there.value, value) !== 0) await this.change(place, value);
    return place;
  }

  /** Waits until the entry is the first. If the caller gives up, the entry is removed. */
  async wait(place: Place): Promise<void> {
    const { store, changed, gone } = this.#site;
    try {
      for (;;) {
        const { revision, first } = await this.#find({
          sort_order: SortOrder.DESCEND,
          max_create_revision: place.since - 1,
        });
        if (first === undefined) return;
        const bounds = boundsOf({ key: scalars(first).key, rangeEnd: ONE_KEY });
        await changed({ bounds, from: revision + 1, only: 'deletions' }, gone);
      }
    } catch (error) {
      // A rejected caller does not retry, so its key would hold the lock without an owner.
      if (gone.aborted || asEtcdError(error).code === GrpcStatus.RESOURCE_EXHAUSTED)
        await store.change(leaving(place), kv.NO_TERMS);
      throw error;
    }
  }

  #find(
    terms: proto.RangeRequest.$Properties,
  ): Promise<{ readonly revision: number; readonly first: proto.KeyValue.$Properties | undefined }> {
    return kv.first(this.#site, { ...this.#range, sort_target: SortTarget.CREATE, ...terms });
  }

  /** The oldest key. */
  first(): Promise<{ readonly revision: number; readonly first: proto.KeyValue.$Properties | undefined }> {
    return this.#find({ sort_order: SortOrder.ASCEND });
  }

  /** Whether an entry still exists. It is deleted with its lease. */
  async look({ key, since }: Place): Promise<{ readonly revision: number; readonly isThere: boolean }> {
    const { revision, first } = await kv.first(this.#site, { key });
    return { revision, isThere: first?.create_revision === since };
  }

  /** Waits until something in the queue has changed since a revision. */
  changed(revision: number): Promise<void> {
    const { key, range_end: rangeEnd } = this.#range;
    return this.#site.changed({ bounds: boundsOf({ key, rangeEnd }), from: revision + 1 }, this.#site.gone);
  }

  /** Sets the value of an entry. @throws {EtcdError} if the entry no longer exists. @returns the revision. */
  async change({ key, since, lease }: Place, value: Uint8Array): Promise<number> {
    await this.#site.ids.check([lease]);
    const put = { type: 'put', key, value, prevKv: false, lease: nativeId(lease) } as const;
    const terms = { ...ifSince(key, since), success: [put], failure: [] };
    const { revision, result } = await this.#site.store.change(terms, kv.NO_TERMS);
    if (!result.succeeded) throw refusal('notElected');
    return revision;
  }

  /** Removes an entry, if it still exists. @returns the revision. */
  async leave(place: Place): Promise<number> {
    return (await this.#site.store.change(leaving(place), kv.NO_TERMS)).revision;
  }
}

function leaving({ key, since }: Place): TxnRequest {
  return {
    ...ifSince(key, since),
    success: [{ type: 'deleteRange', key, rangeEnd: ONE_KEY, prevKv: false }],
    failure: [],
  };
}

/** @param since 0 requires that the key does not exist. */
function ifSince(key: Uint8Array, since: number): Pick<TxnRequest, 'type' | 'compare'> {
  const target = { field: 'createRevision', number: since } as const;
  return { type: 'txn', compare: [{ key, rangeEnd: ONE_KEY, relation: '=', target }] };
}
