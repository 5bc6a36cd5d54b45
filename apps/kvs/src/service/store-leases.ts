import { type KeeperOptions, LeaseKeeper } from '@lolraft/app/parts';
import { NO_FORWARDING } from '@lolraft/app/parts/internal';
import {
  type LeaseCheckpointRequest,
  type LeaseExpireRequest,
  type LeaseTime,
  MAX_KEPT_LEASES,
} from '@lolraft/kvs-client';
import { decodeResponse } from '@lolraft/kvs-client/internal';
import { AppError, InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { NOT_HERE } from '@lolraft/sharding/client/internal';
import type { LeaseListener } from '../machine/app.js';
import { decodeUserResponse } from '../machine/users/envelope.js';
import type { StoreDeps } from './store-deps.js';

/** Keeps the leases of one store while this node leads: see `LeaseKeeper` for what it promises, and why that holds. */
export class StoreLeases implements LeaseListener {
  readonly #deps: StoreDeps;
  readonly #keeper: LeaseKeeper<number>;

  constructor(deps: StoreDeps, options: Partial<KeeperOptions> = {}) {
    const { app, clock, leadership } = deps;
    this.#deps = deps;
    this.#keeper = new LeaseKeeper(
      {
        clock,
        // A lease that is moving here is still renewed in its former shard. A deadline here would be too early.
        terms: (id) => (app.isHomeOf(id) ? app.store.leases.get(id) : undefined),
        ids: () => idsOf(deps),
        term: () => leadership.term,
        confirm: () => leadership.confirm(),
        notLeader: () => leadership.notLeader(),
        expire: (expiry) => this.#write({ type: 'leaseExpire', ...expiry }),
        checkpoints: {
          isRenewedHere: (id, epoch) => app.store.leases.get(id)?.epoch === epoch && app.isHomeOf(id),
          isEmpty: () => app.store.leases.checkpoints.size === 0,
          clock: () => app.store.leases.checkpoints.clock,
          deadline: (id) => app.store.leases.checkpoints.get(id),
          write: (checkpoints) => this.#write({ type: 'leaseCheckpoint', ...checkpoints }),
        },
      },
      options,
    );
  }

  async #write(request: LeaseExpireRequest | LeaseCheckpointRequest): Promise<void> {
    const command = this.#deps.app.ownCommand(request);
    const { value } = await this.#deps.group.write(command, { acknowledge: 'apply' }, NO_FORWARDING);
    const response = value ?? new Uint8Array();
    // Some of the leases have moved to another shard. The keeper continues with the others.
    if (isNotHere(response)) return;
    if (decodeUserResponse(response) !== undefined || decodeResponse(response).result.type === 'failure')
      throw new UnavailableError(`users were changed while a ${request.type} was written: try again`, 'not_applied');
  }

  /** See `LeaseKeeper.checkpoint`. */
  checkpoint(): Promise<void> {
    return this.#keeper.checkpoint();
  }

  /** Called at each change of role, term or leader. */
  stateChanged(): void {
    this.#keeper.stateChanged();
  }

  granted(id: number): void {
    this.#keeper.begun(id);
  }

  ended(id: number): void {
    this.#keeper.ended(id);
  }

  replaced(): void {
    this.#keeper.replaced();
  }

  /**
   * Renews leases.
   * @returns each lease's minimum lifetime in milliseconds, counted from when the request was sent; 0 if the lease
   * does not exist.
   * @throws {NotLeaderError} if this node does not lead, or cannot confirm that it does.
   */
  async keepAlive(ids: readonly number[]): Promise<readonly number[]> {
    checkCount(ids);
    return this.#keeper.keepAlive(ids);
  }

  /**
   * The remaining time of each lease without a renewal; undefined if the lease does not exist.
   * @throws {NotLeaderError} as `keepAlive`.
   */
  async timeToLive(ids: readonly number[]): Promise<readonly (LeaseTime | undefined)[]> {
    checkCount(ids);
    const left = await this.#keeper.timeLeft(ids);
    return ids.map((id, at) => {
      const ttl = this.#deps.app.store.leases.get(id)?.ttl;
      const remaining = left[at];
      return ttl === undefined || remaining === undefined ? undefined : { id, left: Math.floor(remaining), ttl };
    });
  }

  close(): void {
    this.#keeper.close();
  }
}

function isNotHere(response: Uint8Array): boolean {
  try {
    unwrapResponse(response);
    return false;
  } catch (error) {
    if (error instanceof AppError && error.appCode === NOT_HERE) return true;
    throw error;
  }
}

function* idsOf({ app }: StoreDeps): Generator<number, void, undefined> {
  for (const [id] of app.store.leases.clone().after(0)) yield id;
}

function checkCount(ids: readonly number[]): void {
  if (ids.length === 0 || ids.length > MAX_KEPT_LEASES)
    throw new InvalidArgumentError(`name 1 to ${MAX_KEPT_LEASES} leases, not ${ids.length}`);
}
