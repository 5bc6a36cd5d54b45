import { Leadership } from '@lolraft/app/parts';
import type { KvsClient } from '@lolraft/kvs-client';
import { SHARD_METHODS, SHARD_SERVICE } from '@lolraft/kvs-client/internal';
import {
  AppError,
  type Clock,
  type GroupId,
  groupId,
  GroupNotFoundError,
  type MountedService,
  systemClock,
} from '@lolraft/raft-core';
import { NOT_HERE } from '@lolraft/sharding/internal';
import type { QuotaUse } from '../machine/quota-use.js';
import { lessorService } from '../service/lessor.js';
import { compactForQuota, stepBytes } from '../service/quota-compaction.js';
import type { ServedGroup } from '../service/store-deps.js';
import type { StoreLeases } from '../service/store-leases.js';
import { StoreServices } from '../service/store-services.js';
import { EndedLeases } from './leases/ended-leases.js';
import { LeaseEndFeed } from './leases/lease-end-feed.js';
import { LeaseSweeper } from './leases/lease-sweeper.js';
import { explicitRetention } from './retention.js';
import type { ShardedKvsApp } from './sharded-app.js';

interface RunningShard {
  readonly group: ServedGroup;
  readonly app: ShardedKvsApp;
  readonly services: StoreServices;
  readonly sweeper: LeaseSweeper;
  readonly leadership: Leadership;
  readonly ends: EndedLeases;
}

export interface ShardServiceDeps {
  /** A client of the entire store. */
  readonly client: () => KvsClient;
  /** A cheap query that succeeds in every state. */
  readonly query: Uint8Array;
  /** Called for each lease that is renewed or queried, so that a shard under such load can be split between leases. */
  readonly onLeaseCall: (group: GroupId, id: number) => void;
  /** The quota use of all shards on this node. */
  readonly quotaUse: () => QuotaUse;
  readonly onError: (what: string, error: unknown) => void;
  /** Maximum age of a shard's history, in milliseconds. Undefined: only its size is limited. */
  readonly historyTime?: number | undefined;
  /** Whether shards of a backup are still missing. The owners of leases come last, so no sweep would succeed. */
  readonly isRestoring?: () => boolean;
}

/**
 * The work of a shard's leader outside the state machine: lease expiry and history compaction.
 *
 * Each lease id maps to a routing key. The shard with that key owns the lease, and alone renews and expires it.
 * Attached keys may be in any shard, which checks whether the lease is alive: see `LeaseSweeper`.
 */
export class ShardService {
  readonly mounted: readonly MountedService[];
  readonly #shards = new Map<GroupId, RunningShard>();
  readonly #deps: ShardServiceDeps;
  readonly #clock: Clock;
  readonly #feed: LeaseEndFeed;
  #isSpaceCheckQueued = false;

  constructor(deps: ShardServiceDeps, clock: Clock = systemClock()) {
    this.#deps = deps;
    this.#clock = clock;
    this.#feed = new LeaseEndFeed({
      shards: () => deps.client().calls.shards(),
      onError: (error) => deps.onError('the ended leases of other shards', error),
      clock,
    });
    const on = (run: (request: string) => Promise<void>) => ({
      passedOn: true,
      handle: async (request: Uint8Array): Promise<Uint8Array> => {
        await run(new TextDecoder().decode(request));
        return new Uint8Array();
      },
    });
    this.mounted = [
      lessorService((group, call, ids) => this.#callLeases(group, call, ids)),
      {
        name: SHARD_SERVICE,
        methods: {
          Compact: { ...SHARD_METHODS.Compact, ...on((group) => this.#shardOf(group).services.history.compact()) },
          Retain: { ...SHARD_METHODS.Retain, ...on((request) => this.#retain(request)) },
          EndedLeases: {
            ...SHARD_METHODS.EndedLeases,
            passedOn: true,
            handle: (request, { signal }) => this.#endedLeases(request, signal),
          },
        },
      },
    ];
  }

  /** @throws {GroupNotFoundError} */
  #shardOf(name: string): RunningShard {
    const group = groupId(name);
    const shard = this.#shards.get(group);
    if (shard === undefined) throw new GroupNotFoundError(group);
    return shard;
  }

  /** Serves a long poll for ended leases. @throws {NotLeaderError} on a follower, which may be far behind. */
  async #endedLeases(request: Uint8Array, signal: AbortSignal): Promise<Uint8Array> {
    const [generation = '', count = '', group = ''] = new TextDecoder().decode(request).split(' ');
    const { leadership, ends } = this.#shardOf(group);
    leadership.require();
    return new TextEncoder().encode(JSON.stringify(await ends.after({ generation, count: Number(count) }, signal)));
  }

  async #retain(request: string): Promise<void> {
    const [bytes = '', group = ''] = request.split(' ');
    await this.#shardOf(group).services.history.retain(explicitRetention(Number(bytes)));
  }

  /**
   * @throws {AppError} `NOT_HERE` if another shard owns one of the leases, since local data may be stale or partial.
   */
  async #callLeases(
    group: GroupId,
    call: (leases: StoreLeases) => Promise<Uint8Array>,
    ids: readonly number[],
  ): Promise<Uint8Array> {
    const shard = this.#shards.get(group);
    if (shard === undefined) throw new GroupNotFoundError(group);
    const isOwner = (): boolean => ids.every((id) => shard.app.isHomeOf(id));
    // Check the owner before the call too: a lease that has not arrived yet would be reported as ended.
    const wasOwner = isOwner();
    const response = await call(shard.services.leases);
    // Check the owner again: only now has the node confirmed its leadership and applied every acknowledged write.
    if (!wasOwner || !isOwner())
      throw new AppError(NOT_HERE, 'another shard decides about these leases: look at the map of shards');
    for (const id of ids) this.#deps.onLeaseCall(group, id);
    return response;
  }

  /** Called when a shard starts on this node. */
  start(group: ServedGroup, app: ShardedKvsApp): void {
    this.stop(group.id);
    const clock = this.#clock;
    const { client, query, onError, historyTime, isRestoring } = this.#deps;
    const leadership = new Leadership(group, query, clock);
    const deps = { group, app, clock, leadership };
    const services = new StoreServices(deps, { historyTime });
    const { leases } = services;
    const sweeper = new LeaseSweeper({
      store: () => app.store,
      isActive: () => app.isDivided && leadership.term !== undefined && isRestoring?.() !== true,
      hasStopped: () => group.failure !== undefined,
      onError: (error) => onError(`the ended leases of group ${group.id}`, error),
      feed: this.#feed,
      client,
      clock,
    });
    const ends = new EndedLeases(clock);
    this.#shards.set(group.id, { group, app, services, sweeper, leadership, ends });
    app.attach({
      leases: {
        granted: (id) => leases.granted(id),
        ended: (id) => {
          leases.ended(id);
          if (leadership.term !== undefined) ends.add(id);
        },
        replaced: () => this.ownershipChanged(group.id),
        checkpoint: () => leases.checkpoint(),
      },
      freeSpace: (missing) => this.#freeSpace(missing),
    });
    this.stateChanged(group.id);
  }

  #freeSpace(missing: number): boolean {
    const histories = Array.from(this.#shards.values(), ({ services }) => services.history);
    return compactForQuota(histories, this.#deps.quotaUse(), missing);
  }

  /**
   * Compacts the shards that this node leads shortly before the quota is reached, whichever shard gets the puts: the
   * leader of one shard cannot compact a shard that another node leads. Call it after a shard has changed.
   */
  compactNearQuota(): void {
    const { used, quota } = this.#deps.quotaUse();
    if (this.#isSpaceCheckQueued || used + stepBytes(quota) <= quota) return;
    this.#isSpaceCheckQueued = true;
    // The caller is applying commands, and must not write.
    queueMicrotask(() => {
      this.#isSpaceCheckQueued = false;
      this.#freeSpace(1);
    });
  }

  /** Called on each change of role, term or leader. */
  stateChanged(group: GroupId): void {
    const shard = this.#shards.get(group);
    shard?.services.stateChanged();
    shard?.ends.reset();
  }

  /** Called when the set of leases that the shard owns has changed. Restarts their TTLs. */
  ownershipChanged(group: GroupId): void {
    const shard = this.#shards.get(group);
    shard?.services.leases.replaced();
    shard?.ends.reset();
    shard?.sweeper.reset();
  }

  stop(group: GroupId): void {
    const shard = this.#shards.get(group);
    this.#shards.delete(group);
    shard?.services.close();
    shard?.ends.reset();
    shard?.sweeper.close();
  }

  close(): void {
    for (const group of [...this.#shards.keys()]) this.stop(group);
  }
}
