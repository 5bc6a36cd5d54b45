import { setImmediate as nextTurn } from 'node:timers/promises';
import { MAX_KEPT_LEASES } from '@lolraft/kvs-client';
import { RaftError, UnavailableError } from '@lolraft/raft-core';
import type { LocalStore } from '../../../service/local-store.js';
import type { EtcdStreamHandler, EtcdSink } from '../contract.js';
import { etcdError } from '../errors.js';
import { type LeaseIds, mayCollide, nativeId } from './lease-ids.js';
import { withRelay } from './lease-relay.js';
import type { Int64, proto } from '../wire.js';

/**
 * @limit Renewals that wait on one keep-alive stream of etcd's API. With more, it ends with "too many requests". Their
 * ids take up to 8 MiB.
 */
export const MAX_QUEUED_RENEWALS = 2 ** 18;
const SECOND = 1_000;
const NO_TTLS: ReadonlyMap<Int64, number> = new Map();

/** A way to the leader. */
interface RenewalRoute extends Pick<LeaseIds, 'colliding'> {
  readonly store: Pick<LocalStore, 'renewLeases'>;
}

export interface LeaseRenewalsDeps {
  readonly direct: RenewalRoute;
  /** Through the other voters: see `withRelay`. */
  readonly relayed: RenewalRoute;
  /** Throws unless the caller may still renew: its token may have been revoked since the last batch. */
  readonly authorize: () => void;
  readonly header: () => proto.ResponseHeader.$Properties;
  /** Repeats an attempt for a while if it fails because there is no leader. */
  readonly retryWithoutLeader: <T>(attempt: () => Promise<T>) => Promise<T>;
}

/**
 * A keep-alive stream: one response for each request, in order. It renews the queued leases in batches, with one batch
 * in flight, so that a burst neither overloads the lessor nor blocks the event loop.
 */
export class LeaseRenewals implements EtcdStreamHandler {
  readonly #sink: EtcdSink;
  readonly #deps: LeaseRenewalsDeps;
  #queue: Int64[] = [];
  #isRunning = false;
  #hasAllRequests = false;
  #hasEnded = false;
  /** Set while the client's backpressure holds the responses. */
  #resume: (() => void) | undefined;

  constructor(sink: EtcdSink, deps: LeaseRenewalsDeps) {
    this.#sink = sink;
    this.#deps = deps;
  }

  receive({ ID }: proto.LeaseKeepAliveRequest.$Properties): void {
    if (this.#hasEnded) return;
    if (this.#queue.length >= MAX_QUEUED_RENEWALS) {
      this.#fail(etcdError('tooManyRequests'));
      return;
    }
    this.#queue.push(ID ?? 0);
    this.#start();
  }

  inputEnded(): void {
    this.#hasAllRequests = true;
    this.#start();
  }

  drained(): void {
    this.#resume?.();
    this.#resume = undefined;
  }

  end(): void {
    this.#hasEnded = true;
    this.#queue = [];
    this.drained();
  }

  #start(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#run().catch((error: unknown) => this.#fail(error instanceof Error ? error : new Error(String(error))));
  }

  async #run(): Promise<void> {
    while (this.#queue.length > 0) {
      // The other requests of this turn join the batch, and other clients are served between two batches.
      await nextTurn();
      const ids = this.#queue.splice(0, MAX_KEPT_LEASES);
      const { direct, relayed, retryWithoutLeader } = this.#deps;
      const ttls = await withRelay(
        (isDone) => retryWithoutLeader(async () => (isDone() ? NO_TTLS : this.#renew(ids, direct))),
        () => this.#renew(ids, relayed),
      );
      await this.#respond(ids, ttls);
    }
    this.#isRunning = false;
    if (!this.#hasAllRequests || this.#hasEnded) return;
    this.end();
    this.#sink.end();
  }

  /** @returns the milliseconds that each lease lives from now on, by its id. */
  async #renew(ids: readonly Int64[], route: RenewalRoute): Promise<ReadonlyMap<Int64, number>> {
    this.#deps.authorize();
    try {
      // An id that collides with that of another lease names no lease.
      const colliding = ids.some(mayCollide) ? await route.colliding(ids) : undefined;
      const leases = [...new Set(ids)].filter((id) => id !== 0 && colliding?.has(id) !== true);
      if (leases.length === 0 || this.#hasEnded) return NO_TTLS;
      const ttls = await route.store.renewLeases(leases.map(nativeId));
      return new Map(leases.map((id, at) => [id, ttls[at] ?? 0]));
    } catch (error) {
      // A second renewal does no harm, so a call that was lost with the leader counts as not made.
      if (error instanceof RaftError && (error.code === 'UNAVAILABLE' || error.code === 'LEADERSHIP_LOST'))
        throw new UnavailableError(error.message, 'not_applied', error);
      throw error;
    }
  }

  async #respond(ids: readonly Int64[], ttls: ReadonlyMap<Int64, number>): Promise<void> {
    const header = this.#deps.header();
    for (const id of ids) {
      if (this.#hasEnded) return;
      if (this.#sink.send({ header, ID: id, TTL: Math.floor((ttls.get(id) ?? 0) / SECOND) })) continue;
      await this.#drain();
    }
  }

  /** Resolves when the client has capacity again, or the stream has ended. */
  async #drain(): Promise<void> {
    if (this.#hasEnded) return;
    await new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
  }

  #fail(error: Error): void {
    if (this.#hasEnded) return;
    this.end();
    this.#sink.fail(error);
  }
}
