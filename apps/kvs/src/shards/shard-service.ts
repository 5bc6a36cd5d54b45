import { Leadership } from '@lolraft/app-kit';
import { type KvsClient, SHARD_METHODS, SHARD_SERVICE } from '@lolraft/kvs-client';
import {
  AppError,
  type Clock,
  DEFAULT_GROUP,
  type GroupId,
  groupId,
  GroupNotFoundError,
  type MountedService,
  systemClock,
} from '@lolraft/raft-core';
import { NOT_HERE } from '@lolraft/sharding';
import { InitialVersion } from '../service/initial-version.js';
import type { QuotaUse } from '../quota-use.js';
import { lessorService } from '../service/lessor.js';
import { makeRoom, stepBytes } from '../service/make-room.js';
import { NeededVersion } from '../service/needed-version.js';
import type { ServedGroup } from '../service/site.js';
import { StoreHistory } from '../service/store-history.js';
import { StoreLeases } from '../service/store-leases.js';
import { CHECKPOINTS_SINCE } from '../state/commands-since.js';
import { EndedLeases } from './ended-leases.js';
import { LeaseEndFeed } from './lease-end-feed.js';
import { LeaseSweeper } from './lease-sweeper.js';
import { toldRetention } from './retention.js';
import type { ShardedKvsApp } from './sharded-app.js';

interface Kept {
  readonly group: ServedGroup;
  readonly app: ShardedKvsApp;
  readonly leases: StoreLeases;
  readonly history: StoreHistory;
  readonly version: InitialVersion;
  readonly sweeper: LeaseSweeper;
  readonly leadership: Leadership;
  readonly ends: EndedLeases;
}

export interface ShardServiceSite {
  /** Of the whole store. */
  readonly client: () => KvsClient;
  /** A query that every state answers, at no cost. */
  readonly query: Uint8Array;
  /** Told of each lease that was renewed or asked about. A shard that this makes busy is split between leases. */
  readonly onLeaseCall: (group: GroupId, id: number) => void;
  /** Of all shards on this node. */
  readonly quotaUse: () => QuotaUse;
  readonly onTrouble: (what: string, error: unknown) => void;
  /** Milliseconds for which each shard keeps its past at most; undefined: as long as it has room. */
  readonly historyTime?: number | undefined;
}

/**
 * What a node does for its shards beside their state machines, while it leads them: it keeps leases, and gives up the past in time.
 *
 * A lease has a place among the keys, and the shard of that place decides how long it lives: it is renewed there alone. The keys that are attached to it
 * may be anywhere. Their shards ask whether it still lives: see `LeaseSweeper`.
 */
export class ShardService {
  readonly mounted: readonly MountedService[];
  readonly #shards = new Map<GroupId, Kept>();
  readonly #site: ShardServiceSite;
  readonly #clock: Clock;
  readonly #feed: LeaseEndFeed;
  #isRoomCheckQueued = false;

  constructor(site: ShardServiceSite, clock: Clock = systemClock()) {
    this.#site = site;
    this.#clock = clock;
    this.#feed = new LeaseEndFeed({
      shards: () => site.client().calls.shards(),
      onError: (error) => site.onTrouble('the ended leases of other shards', error),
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
      lessorService((group, ask, ids) => this.#ask(group, ask, ids)),
      {
        name: SHARD_SERVICE,
        methods: {
          Compact: { ...SHARD_METHODS.Compact, ...on((group) => this.#shardOf(group).history.compact()) },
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
  #shardOf(name: string): Kept {
    const group = groupId(name);
    const shard = this.#shards.get(group);
    if (shard === undefined) throw new GroupNotFoundError(group);
    return shard;
  }

  /** @throws {NotLeaderError} A follower may be far behind. */
  async #endedLeases(request: Uint8Array, signal: AbortSignal): Promise<Uint8Array> {
    const [generation = '', count = '', group = ''] = new TextDecoder().decode(request).split(' ');
    const { leadership, ends } = this.#shardOf(group);
    leadership.require();
    return new TextEncoder().encode(JSON.stringify(await ends.after({ generation, count: Number(count) }, signal)));
  }

  async #retain(request: string): Promise<void> {
    const [bytes = '', group = ''] = request.split(' ');
    await this.#shardOf(group).history.retain(toldRetention(Number(bytes)));
  }

  /** @throws {AppError} `NOT_HERE` if another shard decides about one of the leases: what this one knows may be old, or not all. */
  async #ask(
    group: GroupId,
    ask: (leases: StoreLeases) => Promise<Uint8Array>,
    ids: readonly number[],
  ): Promise<Uint8Array> {
    const shard = this.#shards.get(group);
    if (shard === undefined) throw new GroupNotFoundError(group);
    const isHome = (): boolean => ids.every((id) => shard.app.isHomeOf(id));
    // The keeper takes a lease for gone until it has arrived.
    const wasHome = isHome();
    const answer = await ask(shard.leases);
    // Only now: it has confirmed that it leads, and has applied everything that any leader has answered.
    if (!wasHome || !isHome())
      throw new AppError(NOT_HERE, 'another shard decides about these leases: look at the map of shards');
    for (const id of ids) this.#site.onLeaseCall(group, id);
    return answer;
  }

  /** A shard runs here from now on. */
  start(group: ServedGroup, app: ShardedKvsApp): void {
    this.stop(group.id);
    const clock = this.#clock;
    const { client, query, onTrouble, historyTime } = this.#site;
    const leadership = new Leadership(group, query, clock);
    const site = { group, app, clock, leadership };
    const leases = new StoreLeases(site);
    const history = new StoreHistory(site, { historyTime });
    const needed = new NeededVersion(group, clock);
    const isFirst = group.id === DEFAULT_GROUP;
    const version = new InitialVersion(site, () => isFirst || this.#hasCheckpointVersion);
    const sweeper = new LeaseSweeper({
      store: () => app.store,
      isActive: () => app.isDivided && leadership.term !== undefined,
      hasStopped: () => group.failure !== undefined,
      onTrouble: (error) => onTrouble(`the ended leases of group ${group.id}`, error),
      feed: this.#feed,
      client,
      clock,
    });
    const ends = new EndedLeases(clock);
    this.#shards.set(group.id, { group, app, leases, history, version, sweeper, leadership, ends });
    app.attach({
      leases: {
        granted: (id) => leases.granted(id),
        ended: (id) => {
          leases.ended(id);
          if (leadership.term !== undefined) ends.add(id);
        },
        replaced: () => this.divided(group.id),
        checkpoint: () => leases.checkpoint(),
      },
      refusal: (version) => needed.refusal(version),
      makeRoom: (missing) => this.#makeRoom(missing),
    });
    this.stateChanged(group.id);
  }

  /** Until a shard has that version, hosts may go back to an older build. A split must not take that away. */
  get #hasCheckpointVersion(): boolean {
    return [...this.#shards.values()].some(
      ({ group }) => group.consensusState.configuration.clusterVersion >= CHECKPOINTS_SINCE,
    );
  }

  #makeRoom(missing: number): boolean {
    const histories = Array.from(this.#shards.values(), ({ history }) => history);
    return makeRoom(histories, this.#site.quotaUse(), missing);
  }

  /**
   * Call it after a shard has changed. The leader of one shard cannot compact a shard that another node leads. So each
   * node compacts its own shards shortly before the quota is reached, whichever shard gets the puts.
   */
  keepRoom(): void {
    const { used, quota } = this.#site.quotaUse();
    if (this.#isRoomCheckQueued || used + stepBytes(quota) <= quota) return;
    this.#isRoomCheckQueued = true;
    // The caller is applying commands, and must not write.
    queueMicrotask(() => {
      this.#isRoomCheckQueued = false;
      this.#makeRoom(1);
    });
  }

  /** Told of each change of role, term or leader. */
  stateChanged(group: GroupId): void {
    const shard = this.#shards.get(group);
    shard?.leases.stateChanged();
    shard?.ends.reset();
    shard?.version.stateChanged();
    shard?.history.stateChanged();
  }

  /** Others decide about some leases from now on, or this shard does: those have their full time again. */
  divided(group: GroupId): void {
    const shard = this.#shards.get(group);
    shard?.leases.replaced();
    shard?.ends.reset();
    shard?.sweeper.reset();
  }

  stop(group: GroupId): void {
    const shard = this.#shards.get(group);
    this.#shards.delete(group);
    shard?.leases.close();
    shard?.ends.reset();
    shard?.history.close();
    shard?.version.close();
    shard?.sweeper.close();
  }

  close(): void {
    for (const group of [...this.#shards.keys()]) this.stop(group);
  }
}
