import { KvsClient, KvsError } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import type { Random } from '@lolraft/tool-process-kit';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { LeaseTracker } from './lease-tracker.js';
import type { ObservedChanges } from './observed-changes.js';

/** The prefix of keys that are attached to leases. */
const PREFIX = 'lease-';
/** Milliseconds. */
const TTL = { shortest: 300, longest: 3_000 };
const MAX_HOLD_MS = 4_000;
const TIMEOUT = 4_000;
const PAUSE = 50;

/** A lease, and whether it may have ended by the local clock. */
interface Held {
  readonly id: number;
  readonly isOver: () => boolean;
  /** Undefined for a lease that is left to expire, as if its client had died. */
  readonly revoke: (() => Promise<void>) | undefined;
}

/** Holds one lease after another, each with a few keys, and checks that the keys live as long as their lease. */
export class LeaseHolder implements AsyncDisposable {
  readonly #name: string;
  readonly #client: KvsClient;
  readonly #random: Random;
  readonly #tracker: LeaseTracker;
  readonly #observed: ObservedChanges;
  #count = 0;

  constructor(name: string, cluster: ChaosCluster, random: Random, tracker: LeaseTracker, observed: ObservedChanges) {
    const { transport, addresses } = cluster;
    this.#name = name;
    this.#client = new KvsClient({ transport, endpoints: random.shuffled(addresses), timeout: TIMEOUT });
    this.#random = random;
    this.#tracker = tracker;
    this.#observed = observed;
  }

  /** Leases that were granted. */
  get count(): number {
    return this.#count;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#holdOne(signal);
      } catch (error) {
        // Under faults any call may fail, and a lease may expire because its renewals are lost.
        if (!(error instanceof RaftError || error instanceof KvsError)) throw error;
        await sleep(PAUSE);
      }
    }
  }

  async #holdOne(signal: AbortSignal): Promise<void> {
    const lease = await this.#begin(this.#random.between(TTL.shortest, TTL.longest));
    const name = `lease ${String(++this.#count)} of ${this.#name}`;
    const keys = Array.from(
      { length: this.#random.between(1, 3) },
      (_, i) => `${PREFIX}${this.#name}-${String(this.#count)}-${String(i)}`,
    );
    this.#tracker.attach(name, keys, lease.isOver);
    for (const key of keys) await this.#put(key, name, lease);
    const end = AbortSignal.any([signal, AbortSignal.timeout(this.#random.below(MAX_HOLD_MS))]);
    while (!end.aborted && !lease.isOver()) {
      await this.#checkAlive(name, keys, lease);
      await sleep(PAUSE);
    }
    if (lease.revoke === undefined) return;
    await lease.revoke();
    if (!this.#tracker.isAtomic) return;
    const left = await this.#client.get(this.#random.pick(keys));
    if (left !== undefined) throw new Error(`${name} was revoked, and has a key`);
  }

  async #begin(ttl: number): Promise<Held> {
    if (this.#random.below(2) === 0) {
      const lease = await this.#client.leases.hold(ttl);
      return { id: lease.id, isOver: () => !lease.isAlive, revoke: () => lease.revoke() };
    }
    const requestedAt = performance.now();
    const { id } = await this.#client.leases.grant(ttl);
    return { id, isOver: () => performance.now() >= requestedAt + ttl, revoke: undefined };
  }

  async #put(key: string, value: string, lease: Held): Promise<void> {
    try {
      const { revision } = await this.#client.put(key, value, { lease: lease.id });
      this.#observed.put(revision, key, value);
    } catch (error) {
      if (error instanceof KvsError && !lease.isOver())
        throw new Error(`${value} is alive, and the store says: ${error.message}`, { cause: error });
      throw error;
    }
  }

  async #checkAlive(name: string, keys: readonly string[], lease: Held): Promise<void> {
    const key = this.#random.pick(keys);
    const found = await this.#client.get(key);
    if (found === undefined && !lease.isOver()) throw new Error(`${name} is alive, and ${key} is gone`);
  }

  /**
   * Waits until all keys of leases are deleted. Call once no lease is held.
   * @throws if that takes longer than `bound` milliseconds.
   */
  async expectNone(bound: number): Promise<void> {
    const end = performance.now() + bound;
    for (;;) {
      const left: string[] = [];
      for await (const { key } of this.#client.range({ prefix: PREFIX }, { timeout: bound }))
        left.push(new TextDecoder().decode(key));
      if (left.length === 0) return;
      if (performance.now() > end) throw new Error(`leases have ended, and their keys are left: ${left.join(', ')}`);
      await sleep(PAUSE);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
