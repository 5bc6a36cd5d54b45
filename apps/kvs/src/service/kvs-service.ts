import { type KeeperOptions, Leadership } from '@lolraft/app-kit';
import {
  type Clock,
  DEFAULT_GROUP,
  type Events,
  type GroupId,
  GroupNotFoundError,
  type HostEvents,
  type MountedService,
  systemClock,
} from '@lolraft/raft-core';
import type { KvsApp } from '../machine/app.js';
import { InitialVersion } from './initial-version.js';
import { useOf } from '../machine/quota-use.js';
import { lessorService } from './lessor.js';
import { compactForQuota } from './quota-compaction.js';
import { NeededVersion } from './needed-version.js';
import type { ServedGroup, StoreDeps } from './store-deps.js';
import { type HistoryOptions, StoreHistory } from './store-history.js';
import { StoreLeases } from './store-leases.js';
import { STATS_QUERY } from '../machine/state/stats-query.js';

export interface KvsServiceOptions extends HistoryOptions {
  readonly leases?: Partial<KeeperOptions>;
}

export interface KvsServiceHost {
  readonly events: Events<HostEvents>;
  /** The groups of the node, each with its app. */
  readonly stores: readonly { readonly group: ServedGroup; readonly app: KvsApp }[];
  readonly clock?: Clock;
}

interface ServedStore {
  readonly leases: StoreLeases;
  readonly history: StoreHistory;
  readonly version: InitialVersion;
}

/**
 * The work of a leader outside the state machines of its stores: it expires leases, compacts history, and raises the
 * cluster version on demand.
 */
export class KvsService implements Disposable {
  readonly mounted: MountedService;
  readonly #stores = new Map<GroupId, ServedStore>();
  readonly #unsubscribers: (() => void)[] = [];

  constructor({ events, stores, clock = systemClock() }: KvsServiceHost, options: KvsServiceOptions) {
    for (const { group, app } of stores) {
      const deps: StoreDeps = { group, app, clock, leadership: new Leadership(group, STATS_QUERY, clock) };
      const leases = new StoreLeases(deps, options.leases);
      const needed = new NeededVersion(group, clock);
      const version = new InitialVersion(deps);
      const history = new StoreHistory(deps, options);
      const { quotaBytes } = options;
      this.#stores.set(group.id, { leases, history, version });
      app.attach({
        leases,
        refusal: (version) => needed.refusal(version),
        makeRoom: (missing) =>
          quotaBytes !== undefined && compactForQuota([history], useOf(app.store, quotaBytes), missing),
      });
    }
    this.#unsubscribers.push(events.on('state', ({ group }) => this.#stateChanged(group)));
    for (const id of this.#stores.keys()) this.#stateChanged(id);
    this.mounted = lessorService(async (group, run) => await run(this.leases(group)));
  }

  /** @throws {GroupNotFoundError} */
  leases(group: string = DEFAULT_GROUP): StoreLeases {
    const store = this.#stores.get(group as GroupId);
    if (store === undefined) throw new GroupNotFoundError(group);
    return store.leases;
  }

  #stateChanged(group: GroupId): void {
    const store = this.#stores.get(group);
    store?.leases.stateChanged();
    store?.version.stateChanged();
    store?.history.stateChanged();
  }

  /** Stops all timers, so this node expires no more leases. Idempotent. */
  close(): void {
    for (const unsubscribe of this.#unsubscribers.splice(0)) unsubscribe();
    for (const { leases, history, version } of this.#stores.values()) {
      leases.close();
      history.close();
      version.close();
    }
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
