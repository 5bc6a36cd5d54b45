import { Leadership } from '@lolraft/app/parts';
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
import { useOf } from '../machine/quota-use.js';
import { lessorService } from './lessor.js';
import { compactForQuota } from './quota-compaction.js';
import type { ServedGroup, StoreDeps } from './store-deps.js';
import type { StoreLeases } from './store-leases.js';
import { StoreServices, type StoreServicesOptions } from './store-services.js';
import { STATS_QUERY } from '../machine/state/stats-query.js';

export type KvsServiceOptions = StoreServicesOptions;

export interface KvsServiceHost {
  readonly events: Events<HostEvents>;
  /** The groups of the node, each with its app. */
  readonly stores: readonly { readonly group: ServedGroup; readonly app: KvsApp }[];
  readonly clock?: Clock;
}

/** Runs the `StoreServices` of each group on a node without shards, and serves their lease calls. */
export class KvsService implements Disposable {
  readonly mounted: MountedService;
  readonly #stores = new Map<GroupId, StoreServices>();
  readonly #unsubscribers: (() => void)[] = [];

  constructor({ events, stores, clock = systemClock() }: KvsServiceHost, options: KvsServiceOptions) {
    for (const { group, app } of stores) {
      const deps: StoreDeps = { group, app, clock, leadership: new Leadership(group, STATS_QUERY, clock) };
      const services = new StoreServices(deps, options);
      const { leases, history } = services;
      const { quotaBytes } = options;
      this.#stores.set(group.id, services);
      app.attach({
        leases,
        freeSpace: (missing) =>
          quotaBytes !== undefined && compactForQuota([history], useOf(app.store, quotaBytes), missing),
      });
    }
    this.#unsubscribers.push(events.on('state', ({ group }) => this.#stores.get(group)?.stateChanged()));
    for (const services of this.#stores.values()) services.stateChanged();
    this.mounted = lessorService(async (group, run) => await run(this.leases(group)));
  }

  /** @throws {GroupNotFoundError} */
  leases(group: string = DEFAULT_GROUP): StoreLeases {
    const store = this.#stores.get(group as GroupId);
    if (store === undefined) throw new GroupNotFoundError(group);
    return store.leases;
  }

  /** Stops all timers, so this node expires no more leases. Idempotent. */
  close(): void {
    for (const unsubscribe of this.#unsubscribers.splice(0)) unsubscribe();
    for (const services of this.#stores.values()) services.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
