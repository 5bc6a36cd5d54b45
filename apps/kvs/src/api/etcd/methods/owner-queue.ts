import { prefixEnd, type TxnRequest } from '@lolraft/kvs-client';
import { scalars } from '@lolraft/proto-kit/internal';
import { GrpcStatus } from '../../grpc/status.js';
import { boundsOf } from '../../../machine/tree/keys.js';
import type { Call } from '../../call.js';
import type { WatchFilter } from '../../../service/watch/watch-sink.js';
import { etcdError } from '../errors.js';
import { asEtcdError } from '../failures.js';
import * as kv from './kv.js';
import { type LeaseIds, nativeId } from '../leases/lease-ids.js';
import { grant } from '../leases/leases.js';
import { type Int64, proto } from '../wire.js';

const { SortOrder, SortTarget } = proto.RangeRequest;
const ONE_KEY = new Uint8Array(0);
/** The TTL of the lease that is granted if the caller has none (seconds). */
const DEFAULT_TTL = 60;

/** A waiter in a queue, or its owner. */
export interface QueueEntry {
  readonly key: Uint8Array;
  /** The revision at which the key was created. */
  readonly since: number;
  readonly lease: Int64;
}

export interface QueueDeps extends kv.ReadDeps, Call {
  readonly ids: LeaseIds;
  /** Waits until this node has applied a matching change. */
  readonly changed: (filter: WatchFilter, gone: AbortSignal) => Promise<void>;
  /** Aborts when the waiter gives up. */
  readonly gone: AbortSignal;
}

/**
 * The keys under a name; the oldest key is the owner. etcd's client libraries build locks and elections from the same
 * keys, so both kinds of clients exclude each other.
 */
export class OwnerQueue {
  readonly #deps: QueueDeps;
  readonly #range: { readonly key: Uint8Array; readonly range_end: Uint8Array };

  constructor(deps: QueueDeps, name: Uint8Array | null | undefined) {
    this.#deps = deps;
    const key = Buffer.concat([name ?? ONE_KEY, Buffer.from('/')]);
    this.#range = { key, range_end: prefixEnd(key) };
  }

  /**
   * Creates the entry of a lease, or finds the existing one.
   * @param leaseId The lease; 0 grants a new one.
   * @throws {EtcdError | KvsError | RaftError} as all methods.
   */
  async enter(leaseId: Int64, value: Uint8Array): Promise<QueueEntry> {
    const { store, ids } = this.#deps;
    await ids.check([leaseId]);
    const lease = leaseId !== 0 ? leaseId : ((await grant(store, { TTL: DEFAULT_TTL })).body.ID ?? 0);
    const key = Buffer.concat([this.#range.key, Buffer.from(lease.toString(16))]);
    const { revision, result } = await store.change(
      {
        ...ifCreatedAt(key, 0),
        success: [{ type: 'put', key, value, prevKv: false, lease: nativeId(lease) }],
        failure: [{ type: 'range', key, rangeEnd: ONE_KEY, limit: 1, revision: 0, keysOnly: false, countOnly: false }],
      },
      kv.NO_OPTIONS,
    );
    const [found] = result.results;
    const existing = found?.type === 'range' ? found.kvs[0] : undefined;
    const entry = { key, lease, since: existing?.createRevision ?? revision };
    if (existing !== undefined && Buffer.compare(existing.value, value) !== 0) await this.change(entry, value);
    return entry;
  }

  /** Waits until the entry is the first. If the caller gives up, the entry is removed. */
  async wait(entry: QueueEntry): Promise<void> {
    const { store, changed, gone } = this.#deps;
    try {
      for (;;) {
        const { revision, first } = await this.#find({
          sort_order: SortOrder.DESCEND,
          max_create_revision: entry.since - 1,
        });
        if (first === undefined) return;
        const bounds = boundsOf({ key: scalars(first).key, rangeEnd: ONE_KEY });
        await changed({ bounds, from: revision + 1, only: 'deletions' }, gone);
      }
    } catch (error) {
      // A rejected caller does not retry, so its key would hold the lock without an owner.
      if (gone.aborted || asEtcdError(error).code === GrpcStatus.RESOURCE_EXHAUSTED)
        await store.change(removalOf(entry), kv.NO_OPTIONS);
      throw error;
    }
  }

  #find(
    options: proto.RangeRequest.$Properties,
  ): Promise<{ readonly revision: number; readonly first: proto.KeyValue.$Properties | undefined }> {
    return kv.first(this.#deps, { ...this.#range, sort_target: SortTarget.CREATE, ...options });
  }

  /** The oldest key. */
  first(): Promise<{ readonly revision: number; readonly first: proto.KeyValue.$Properties | undefined }> {
    return this.#find({ sort_order: SortOrder.ASCEND });
  }

  /** Whether an entry still exists. It is deleted with its lease. */
  async check({ key, since }: QueueEntry): Promise<{ readonly revision: number; readonly exists: boolean }> {
    const { revision, first } = await kv.first(this.#deps, { key });
    return { revision, exists: first?.create_revision === since };
  }

  /** Waits until something in the queue has changed since a revision. */
  changed(revision: number): Promise<void> {
    const { key, range_end: rangeEnd } = this.#range;
    return this.#deps.changed({ bounds: boundsOf({ key, rangeEnd }), from: revision + 1 }, this.#deps.gone);
  }

  /** Sets the value of an entry. @throws {EtcdError} if the entry no longer exists. @returns the revision. */
  async change({ key, since, lease }: QueueEntry, value: Uint8Array): Promise<number> {
    await this.#deps.ids.check([lease]);
    const put = { type: 'put', key, value, prevKv: false, lease: nativeId(lease) } as const;
    const txn = { ...ifCreatedAt(key, since), success: [put], failure: [] };
    const { revision, result } = await this.#deps.store.change(txn, kv.NO_OPTIONS);
    if (!result.succeeded) throw etcdError('notElected');
    return revision;
  }

  /** Removes an entry, if it still exists. @returns the revision. */
  async leave(entry: QueueEntry): Promise<number> {
    return (await this.#deps.store.change(removalOf(entry), kv.NO_OPTIONS)).revision;
  }
}

function removalOf({ key, since }: QueueEntry): TxnRequest {
  return {
    ...ifCreatedAt(key, since),
    success: [{ type: 'deleteRange', key, rangeEnd: ONE_KEY, prevKv: false }],
    failure: [],
  };
}

/** @param since 0 requires that the key does not exist. */
function ifCreatedAt(key: Uint8Array, since: number): Pick<TxnRequest, 'type' | 'compare'> {
  const target = { field: 'createRevision', number: since } as const;
  return { type: 'txn', compare: [{ key, rangeEnd: ONE_KEY, relation: '=', target }] };
}
