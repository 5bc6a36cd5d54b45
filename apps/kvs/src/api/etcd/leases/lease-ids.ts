import { GrpcStatus } from '../../grpc/status.js';
import type { LocalStore } from '../../../service/local-store.js';
import { FIRST_ALIASED_ID, leaseIdOf } from '../../../machine/leases/lease-aliases.js';
import type { Store } from '../../../machine/state/store.js';
import { EtcdError, unsupported } from '../errors.js';
import { type Int64, proto } from '../wire.js';

const { CompareResult, CompareTarget } = proto.Compare;

/** The id that a lease of etcd's API has in the state. */
export function nativeId(id: Int64): number {
  return typeof id === 'number' && id >= 0 ? id : leaseIdOf(BigInt(id));
}

/** Whether the native id of this lease can also be that of another id. */
export function mayCollide(id: Int64): boolean {
  return id < 0 || id >= FIRST_ALIASED_ID;
}

/** Checks that the lease ids of a request do not name another lease, which has the same native id. */
export class LeaseIds {
  readonly #state: () => Store;
  readonly #store: Pick<LocalStore, 'read'>;

  constructor(state: () => Store, store: Pick<LocalStore, 'read'>) {
    this.#state = state;
    this.#store = store;
  }

  /** The id that clients know a lease by. Undefined if it has ended, and its alias may be gone. */
  listed(native: number): Int64 | undefined {
    const { leases } = this.#state();
    return mayCollide(native) && !leases.has(native) ? undefined : (leases.aliases.get(native) ?? native);
  }

  /** The ids whose native id belongs to another lease. @throws {RaftError} as all methods. */
  async colliding(ids: readonly Int64[]): Promise<ReadonlySet<Int64>> {
    const unknown = ids.filter((id) => mayCollide(id) && !this.#isLive(id));
    if (unknown.length > 0) await this.#catchUp();
    return this.collidingLocally(unknown);
  }

  /** Like `colliding`, by the leases that this node has applied. */
  collidingLocally(ids: readonly Int64[]): ReadonlySet<Int64> {
    return new Set(ids.filter((id) => mayCollide(id) && (this.#ownerOf(nativeId(id)) ?? BigInt(id)) !== BigInt(id)));
  }

  /** @throws {EtcdError} if an id collides. */
  async check(ids: readonly Int64[]): Promise<void> {
    const [id] = await this.colliding(ids);
    if (id === undefined) return;
    const text = `the lease id ${id} collides with the id of another lease: use a different id`;
    throw new EtcdError(GrpcStatus.INVALID_ARGUMENT, text);
  }

  /** @throws {EtcdError} as `check`, and if native ids would give a comparison by order another result. */
  async checkTxn({ named, bounds }: TxnLeases): Promise<void> {
    await this.check(named);
    if (bounds.length === 0) return;
    await this.#catchUp();
    // Positive aliases and their native ids are both above all smaller bounds.
    const { aliases } = this.#state().leases;
    if (aliases.hasNegative || (aliases.size > 0 && bounds.some((bound) => bound >= FIRST_ALIASED_ID)))
      throw unsupported('the ids of these leases cannot be compared by order: compare with = or !=');
  }

  #isLive(id: Int64): boolean {
    const native = nativeId(id);
    return this.#state().leases.has(native) && this.#ownerOf(native) === BigInt(id);
  }

  #ownerOf(native: number): bigint | undefined {
    const { leases } = this.#state();
    return leases.aliases.get(native) ?? (leases.has(native) ? BigInt(native) : undefined);
  }

  /** A follower may not have applied a grant that another node has acknowledged. */
  async #catchUp(): Promise<void> {
    await this.#store.read({ type: 'stats' });
  }
}

export interface TxnLeases {
  /** The ids in puts and in comparisons for equality that may collide. */
  readonly named: Int64[];
  /** The ids in comparisons by order. */
  readonly bounds: Int64[];
}

/** Collects the lease references in all branches of a transaction, for `LeaseIds.checkTxn`. */
export function leasesOf(txn: proto.TxnRequest.$Properties, found: TxnLeases = { named: [], bounds: [] }): TxnLeases {
  for (const compare of txn.compare ?? []) addCompared(compare, found);
  for (const branch of [txn.success, txn.failure])
    for (const { request_put, request_txn } of branch ?? []) {
      const lease = request_put?.lease ?? 0;
      if (mayCollide(lease)) found.named.push(lease);
      if (request_txn) leasesOf(request_txn, found);
    }
  return found;
}

function addCompared({ target, result, lease }: proto.Compare.$Properties, found: TxnLeases): void {
  if (target !== CompareTarget.LEASE) return;
  const id = lease ?? 0;
  if (result === CompareResult.LESS || result === CompareResult.GREATER) found.bounds.push(id);
  else if (mayCollide(id)) found.named.push(id);
}
