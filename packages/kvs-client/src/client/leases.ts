import { KeepAlive } from '@lolraft/raft-client/leases';
import { LeaseTime as ClientTime } from '@lolraft/raft-client/leases/internal';
import type { CallerOptions, RaftClient, ReadOptions, WriteOptions } from '@lolraft/raft-client';
import { type Clock, ClosedError } from '@lolraft/raft-core';
import {
  CALLER_OPTIONS,
  forwarded,
  READ_OPTIONS,
  warnOfUnknownOptions,
  WRITE_OPTIONS,
} from '@lolraft/raft-core/internal';
import { decodeLeaseTimes, decodeTtls, encodeNamedLeases, type LeaseTime } from '../codec/lessor-codec.js';
import { type LESSOR_METHODS, LESSOR_SERVICE } from '../model/lessor.js';
import { MAX_KEPT_LEASES, PAGE_KEYS } from '../model/limits.js';
import type { LeaseRequest } from '../model/requests.js';
import type { LeaseInfo, LeaseResult, LeasesResult } from '../model/responses.js';
import { KvsError, LeaseLostError } from './kvs-error.js';
import { HeldLease, type Lease, type LeaseDeps } from './lease.js';
import type { StoreCalls } from './store-calls.js';

/** Timeout of a revocation when the client closes, in milliseconds. Leases that are not revoked expire. */
const CLOSE_TIMEOUT = 2_000;
/** Leases that are revoked at once when a client closes. */
const REVOKE_CONCURRENCY = 128;

export interface GrantOptions extends WriteOptions {
  /** The id of the lease, a positive integer. Default: a random one. */
  readonly id?: number;
}

const GRANT_OPTIONS = { ...WRITE_OPTIONS, id: true };

/**
 * The leases of a store. A key that is put with a lease is deleted when the lease expires or is revoked. Times are in
 * milliseconds.
 */
export class Leases {
  readonly #calls: StoreCalls;
  readonly #group: string;
  readonly #clock: Clock;
  readonly #leaseDeps: LeaseDeps;
  readonly #held = new Set<HeldLease>();
  #isClosed = false;

  /** @param group The Raft group, or '' for the default group. */
  constructor(calls: StoreCalls, group: string, clock: Clock) {
    this.#calls = calls;
    this.#group = group;
    this.#clock = clock;
    calls.checkLeases = (ids, options) => this.#check(ids, options);
    this.#leaseDeps = {
      clock,
      keepAlive: new KeepAlive<HeldLease>(clock, {
        most: MAX_KEPT_LEASES,
        send: (leases, timeout) =>
          this.#renew(
            leases.map(({ id }) => id),
            { timeout },
          ),
      }),
      revoke: (id, timeout) => this.#revokeIfExists(id, timeout === undefined ? {} : { timeout }),
      onEnd: (lease) => this.#held.delete(lease),
    };
  }

  /**
   * Begins a lease, which this client renews until you revoke it or close the client.
   * @throws {KvsError} `LEASE_EXISTS` if the id that you chose is taken.
   */
  async hold(ttl: number, options: GrantOptions = {}): Promise<Lease> {
    const clock = this.#clock;
    let sentAt = clock.now();
    const { id } = await this.grant(ttl, options);
    // If the response took the entire TTL, renew to find out whether the lease is still alive.
    while (new ClientTime(sentAt, ttl).isOver(clock.now())) {
      sentAt = clock.now();
      if ((await this.renew(id, forwarded(options))) === 0)
        throw new LeaseLostError(id, 'it ended before the response to its grant arrived');
    }
    if (this.#isClosed) {
      await this.#revokeIfExists(id, { timeout: CLOSE_TIMEOUT }).catch(() => undefined);
      throw new ClosedError('the client', 'unknown');
    }
    const lease = new HeldLease(id, ttl, this.#leaseDeps, sentAt);
    this.#held.add(lease);
    this.#leaseDeps.keepAlive.add(lease, sentAt);
    return lease;
  }

  /**
   * Grants a lease, which you must renew yourself.
   * @throws {KvsError} as `hold`.
   */
  async grant(ttl: number, options: GrantOptions = {}): Promise<{ id: number; ttl: number }> {
    warnOfUnknownOptions('Leases.grant', options, GRANT_OPTIONS);
    const { id: chosen, ...rest } = options;
    for (;;) {
      const id = chosen ?? randomId();
      try {
        await this.#calls.write({ type: 'leaseGrant', id, ttl }, rest);
        return { id, ttl };
      } catch (error) {
        if (chosen !== undefined || !(error instanceof KvsError) || error.code !== 'LEASE_EXISTS') throw error;
      }
    }
  }

  /**
   * Ends a lease, and deletes its keys. If the store has shards, these are deleted a moment later, and not counted:
   * `deleted` is 0 then, however many there are.
   * @throws {KvsError} `LEASE_NOT_FOUND`
   */
  async revoke(id: number, options?: WriteOptions): Promise<{ revision: number; deleted: number }> {
    warnOfUnknownOptions('Leases.revoke', options, WRITE_OPTIONS);
    const { revision, result } = await this.#calls.write({ type: 'leaseRevoke', id }, options);
    return { revision, deleted: result.deleted };
  }

  async #revokeIfExists(id: number, options: WriteOptions): Promise<void> {
    try {
      await this.revoke(id, options);
    } catch (error) {
      if (!(error instanceof KvsError) || error.code !== 'LEASE_NOT_FOUND') throw error;
    }
  }

  /** Renews a lease. Returns its minimum lifetime, counted from before this call, or 0 if it does not exist. */
  async renew(id: number, options?: CallerOptions): Promise<number> {
    warnOfUnknownOptions('Leases.renew', options, CALLER_OPTIONS);
    const [ttl = 0] = await this.#renew([id], options);
    return ttl;
  }

  #renew(leases: readonly number[], options?: CallerOptions): Promise<readonly number[]> {
    return this.#callLessor('KeepAlive', leases, decodeTtls, options);
  }

  /** The remaining time of a lease. Undefined if it does not exist. */
  async timeToLive(id: number, options?: CallerOptions): Promise<LeaseTime | undefined> {
    const [time] = await this.timesToLive([id], options);
    return time;
  }

  /** Like `timeToLive`, for up to 1,024 leases. The results are in the order of `ids`. */
  timesToLive(ids: readonly number[], options?: CallerOptions): Promise<readonly (LeaseTime | undefined)[]> {
    warnOfUnknownOptions('Leases.timesToLive', options, CALLER_OPTIONS);
    return this.#callLessor('TimeToLive', ids, decodeLeaseTimes, options);
  }

  #callLessor<T>(
    method: keyof typeof LESSOR_METHODS,
    leases: readonly number[],
    decode: (response: Uint8Array) => readonly T[],
    options?: CallerOptions,
  ): Promise<readonly T[]> {
    const send = async (
      client: RaftClient,
      ids: readonly number[],
      group: string | undefined,
      rest: CallerOptions,
    ): Promise<readonly T[]> => {
      const request = encodeNamedLeases({ group: group ?? this.#group, leases: ids });
      return decode(await client.call(LESSOR_SERVICE, method, request, { ...rest, idempotent: true }));
    };
    return this.#calls.aboutLeases(leases, send, options);
  }

  /** @throws {KvsError} `LEASE_NOT_FOUND` */
  async #check(ids: readonly number[], options: CallerOptions | undefined): Promise<void> {
    const unverified = ids.filter((id) => ![...this.#held].some((lease) => lease.id === id && lease.isAlive));
    if (unverified.length === 0) return;
    const times = await this.timesToLive(unverified, options);
    const gone = unverified.find((_, i) => times[i] === undefined);
    if (gone !== undefined) throw new KvsError('LEASE_NOT_FOUND', `there is no lease ${gone}, or not any more`);
  }

  /** The keys of a lease, in order. Keys that are attached or detached meanwhile may or may not appear. */
  async *keys(id: number, options?: ReadOptions): AsyncGenerator<Uint8Array, void, undefined> {
    warnOfUnknownOptions('Leases.keys', options, READ_OPTIONS);
    for (let after: Uint8Array | undefined = new Uint8Array(0); after !== undefined; ) {
      const request: LeaseRequest = { type: 'lease', id, limit: PAGE_KEYS, after };
      const { keys, more }: LeaseResult = (await this.#calls.read(request, options)).result;
      yield* keys;
      after = more ? keys.at(-1) : undefined;
    }
  }

  /** All leases, in the order of their ids. */
  async *list(options?: ReadOptions): AsyncGenerator<LeaseInfo, void, undefined> {
    warnOfUnknownOptions('Leases.list', options, READ_OPTIONS);
    for (let after: number | undefined = 0; after !== undefined; ) {
      const { leases, more }: LeasesResult = (await this.#calls.read({ type: 'leases', after, limit: 0 }, options))
        .result;
      yield* leases;
      after = more ? leases.at(-1)?.id : undefined;
    }
  }

  /** Revokes the leases that this client holds. Gives up after the first failure. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const pending = [...this.#held].map((lease) => lease.end());
    const revokePending = async (): Promise<void> => {
      for (let next = pending.pop(); next !== undefined; next = pending.pop())
        await next(CLOSE_TIMEOUT).catch(() => (pending.length = 0));
    };
    await Promise.all(Array.from({ length: Math.min(REVOKE_CONCURRENCY, pending.length) }, revokePending));
  }
}

/** 53 random bits, so that the id of an earlier lease is practically never reused. */
function randomId(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (high % 2 ** 21) * 2 ** 32 + low || 1;
}
