import { tmpdir } from 'node:os';
import { AnyClientTransport } from '@lolraft/cli/internal';
import { KvsClient, leaseRoutingKey, REQUEST_OVERHEAD_BYTES } from '@lolraft/kvs-client';
import type { Composition, Settings } from '@lolraft/cli/serve';
import {
  ClosedError,
  DEFAULT_GROUP,
  groupId,
  InvalidArgumentError,
  type RaftGroup,
  type RaftHost,
  type RestoreSource,
} from '@lolraft/raft-core';
import { identifiesMembers } from '@lolraft/transport-kit/internal';
import { ShardRuntime } from '@lolraft/sharding';
import {
  backupService,
  SHARD_TIMEOUT,
  FailureReporter,
  joinShards,
  NO_GROUP,
  PROBE_QUERY,
  shardComposition,
  tlsOnly,
} from '@lolraft/sharding/internal';
import { NodeMemory } from '../api/node-memory.js';
import { EarlyWarnings } from '../early-warnings.js';
import { OwnWrites } from '../api/http/own-writes.js';
import { heapWarning } from '../machine/quota.js';
import { quotaReport } from '../service/quota-report.js';
import type { Store } from '../machine/state/store.js';
import { isFull, neededBytes, type QuotaUse, QuotaWarnings } from '../machine/quota-use.js';
import { initialSplitKeys } from './initial-split-keys.js';
import { ShardService } from './shard-service.js';
import { ShardedKvsApp } from './sharded-app.js';
import type { CoverageLookup } from '../service/watch/coverage.js';
import { WatchService } from '../service/watch/watch-service.js';
import { StateFolders } from '../service/state-folders.js';
import { NodeMaintenance } from '../service/maintenance/node-maintenance.js';

const DEFAULT_REPLICAS = 3;
const USERS_ENABLED =
  "the store gets no shards while etcd's users are enabled: " +
  'restart the nodes without --shards, and run "etcdctl auth disable" first';

export interface ShardedSettings
  extends Pick<Settings, 'initial' | 'members' | 'join' | 'dataDir' | 'storage' | 'snapshots'> {
  readonly maxValueBytes: number;
  /** The quota of all shards on the node together. */
  readonly quotaBytes: number;
  /** The initial number of shards. */
  readonly shards: number;
  /** Replicas per shard of a new store. Default: three, or the voter count of a converted store if that is higher. */
  readonly replicas?: number | undefined;
  readonly zone?: string | undefined;
  /** Whether the HTTP server of the node serves keys too. */
  readonly httpApi?: boolean | undefined;
  /** Maximum age of a shard's history, in milliseconds. Undefined: only its size is limited. */
  readonly historyTime?: number | undefined;
}

/** Bytes of each shard of a node, and their sum. */
class BytesByShard {
  readonly #bytes = new Map<string, number>();
  #sum = 0;

  get sum(): number {
    return this.#sum;
  }

  set(group: string, bytes: number): void {
    this.#sum += bytes - this.of(group);
    this.#bytes.set(group, bytes);
  }

  of(group: string): number {
    return this.#bytes.get(group) ?? 0;
  }

  delete(group: string): void {
    this.#sum -= this.of(group);
    this.#bytes.delete(group);
  }

  othersThan(group: string): number {
    return this.#sum - this.of(group);
  }
}

/** Holds a shard of a backup during a restore. It has no files, and counts for no quota. */
function temporaryApp(): ShardedKvsApp {
  return new ShardedKvsApp({ onWarning: () => undefined, onServing: () => undefined });
}

/** Turns a restored store into the first snapshot of the first group. */
export function forFirstGroup(restored: RestoreSource): RestoreSource {
  return joinShards(restored, temporaryApp);
}

/**
 * Composes a node of a sharded store. Each shard is a key range in a Raft group, with the state of an unsharded store.
 *
 * - Put, get, delete: the client looks the key up in its shard map, and calls that group's leader.
 * - Transaction: the same, if one group has all its keys. Otherwise the client rejects it.
 * - Range: the client reads group by group in key order, and page by page within each.
 *
 * Shards are ranges, not hash slots. So a range read touches few shards, keys with a common prefix can change
 * together, and an unsharded store converts in place: its group becomes the first shard, and hands ranges to others
 * while it serves.
 *
 * @param firstSnapshot A result of `forFirstGroup`, if the store begins with a backup.
 */
export function composeSharded(settings: ShardedSettings, firstSnapshot: RestoreSource | undefined): Composition {
  const {
    maxValueBytes,
    quotaBytes,
    shards,
    replicas,
    zone,
    httpApi,
    historyTime,
    initial,
    members,
    join = [],
  } = settings;
  const endpoints = members.length === 0 ? join : members.map(({ address }) => address);
  const memory = new BytesByShard();
  const clientMemory = NodeMemory.forValues(maxValueBytes, (id) => apps.get(id)?.store);
  const history = new BytesByShard();
  const quotaUse = (): QuotaUse => ({ quota: quotaBytes, used: memory.sum, history: history.sum });
  const apps = new Map<string, ShardedKvsApp>();
  const warnings = new EarlyWarnings();
  const { warn } = warnings;
  const folders = new StateFolders(settings, warn);
  const maintenance = new NodeMaintenance(warn);
  const quotaWarnings = new QuotaWarnings(warn);
  const smallHeap = heapWarning(quotaBytes);
  if (smallHeap !== undefined) warn(smallHeap);
  const failures = new FailureReporter(warn);
  const watches = new WatchService();
  let client: KvsClient | undefined;
  const ownClient = (): KvsClient => {
    if (client === undefined) throw new ClosedError('the node');
    return client;
  };
  const service: ShardService = new ShardService({
    client: ownClient,
    query: PROBE_QUERY,
    onLeaseCall: (group, id) => runtime.countCall(group, leaseRoutingKey(id)),
    quotaUse,
    onError: (what, error) => failures.add(what, error),
    historyTime,
    isRestoring: () => runtime.directory?.recent.isRestoring === true,
  });
  const newApp = (group: string): ShardedKvsApp => {
    if (group === NO_GROUP) return temporaryApp();
    const sight: CoverageLookup = (range, position) => app.watchCoverage(range, position);
    const watchHooks = watches.addShard(groupId(group), () => app.store, { coverage: sight, probe: PROBE_QUERY });
    const app: ShardedKvsApp = new ShardedKvsApp({
      maxValueBytes,
      quotaBytes,
      folder: folders.of(group),
      knowsMap: () => (runtime.directory?.known.epoch ?? 0) > 0,
      othersBytes: () => memory.othersThan(group),
      // The node warns once for all its shards.
      onWarning: () => undefined,
      ...watchHooks,
      onServing: (rangesChanged) => {
        watchHooks.onServing(rangesChanged);
        if (rangesChanged) service.ownershipChanged(groupId(group));
      },
      onChange: () => {
        memory.set(group, app.store.memoryBytes);
        history.set(group, app.store.history.bytes);
        quotaWarnings.update(quotaUse());
        service.compactNearQuota();
        watchHooks.onChange();
      },
    });
    apps.set(group, app);
    return app;
  };
  /** The up-to-date store of the first group, which has all data from before the store was sharded. */
  const firstStore = async (host: RaftHost): Promise<Store | undefined> => {
    await host.group(DEFAULT_GROUP).read(PROBE_QUERY);
    return apps.get(DEFAULT_GROUP)?.store;
  };
  const runtime: ShardRuntime = new ShardRuntime({
    initial,
    members,
    app: newApp,
    endpoints,
    zone,
    quota: () => ({ limit: quotaBytes, used: neededBytes(quotaUse()), isFull: isFull(quotaUse()) }),
    replicas: async (host) => {
      if (replicas !== undefined) return replicas;
      // A store that gets shards must survive as many failures as before.
      const isUsed = ((await firstStore(host))?.revision ?? 0) > 1;
      const { voters } = host.group(DEFAULT_GROUP).configuration;
      return Math.max(DEFAULT_REPLICAS, isUsed ? voters.length : 0);
    },
    conversionObstacle: () => (apps.get(DEFAULT_GROUP)?.store.users.areEnabled === true ? USERS_ENABLED : undefined),
    cuts: async (host) => {
      const store = await firstStore(host);
      return store === undefined ? [] : initialSplitKeys(store, Math.max(1, shards - runtime.restoredSplits));
    },
    firstSnapshot,
    log: warn,
    onTrouble: (what, error) => failures.add(what, error),
  });
  const save: Parameters<typeof backupService>[0] = async function* (options) {
    const { saveOnNode } = await import('./backup/save-shards.js');
    yield* saveOnNode(ownClient(), { ...options, folder: settings.storage === 'memory' ? tmpdir() : settings.dataDir });
  };
  const backups = backupService(save);
  const quota = quotaReport(quotaUse);
  const common = shardComposition(runtime, 'bytes');
  return {
    ...common,
    metrics: () => [...(quota.metrics?.() ?? []), ...common.metrics()],
    notes: [...(quota.notes ?? []), maintenance.note, ...common.notes],
    checkStored: (stored) => folders.removeOthersThan(stored),
    failed: folders.damaged,
    async *saveShards(signal, options) {
      await runtime.untilRestored(signal);
      yield* save({ ...options, signal, timeout: SHARD_TIMEOUT });
    },
    maxEntryBytes: maxValueBytes + REQUEST_OVERHEAD_BYTES,
    readYourWrites: true,
    clientMemory,
    services(host: RaftHost) {
      const watched = watches.mount(host);
      const start = (group: RaftGroup): void => {
        const app = apps.get(group.id);
        if (app === undefined) return;
        service.start(group, app);
        // An app is also created for a removed group, which the host then refuses to start.
        maintenance.add(group.id, app);
      };
      for (const group of host.groups.values()) start(group);
      host.events.on('state', ({ group }) => service.stateChanged(group));
      host.events.on('groupChanged', ({ group, change }) => {
        if (change === 'started') {
          start(host.group(group));
          return;
        }
        service.stop(group);
        memory.delete(group);
        history.delete(group);
        // A restart creates the new app before it stops the failed replica, so only a removal may forget the app.
        if (change !== 'removed') return;
        apps.delete(group);
        watches.remove(group);
        maintenance.remove(group);
        folders.remove(group);
      });
      return [...common.services(host), watched, ...service.mounted, maintenance.mount(host), backups];
    },
    async attach(host, http, security) {
      warnings.logTo((text) => security.warn(text));
      const { credential } = security;
      if (credential === undefined && security.hasPolicy() && !identifiesMembers(security.tls))
        throw new InvalidArgumentError(
          'nodes move keys, so accessFile with shards needs TLS, or a token of the role admin in shardTokenFile',
        );
      security.checkOwnCalls?.(credential);
      const transport = new AnyClientTransport(security.tls);
      security.onTls((tls) => transport.reload(tls));
      const clients = security.tls === undefined ? transport : tlsOnly(transport);
      const caller = credential === undefined ? {} : { credential };
      await runtime.begin(host, { clients, ...caller });
      const writes = new OwnWrites((group) => host.groups.get(group), PROBE_QUERY);
      const guarded = host.copyGuard.ownTransport(clients);
      const own = new KvsClient({ ...caller, transport: writes.transport(guarded), endpoints: runtime.endpoints });
      client = own;
      if (http !== undefined && httpApi === true) {
        const [{ kvsRoutes }, { shardStores }] = await Promise.all([
          import('../api/http/routes.js'),
          import('../api/http/shard-store.js'),
        ]);
        const authorize = http.authorize.bind(http);
        http.mount(kvsRoutes({ authorize, open: shardStores(own, writes), maxValueBytes, memory: clientMemory, warn }));
      }
      maintenance.start();
      return async () => {
        maintenance.close();
        service.close();
        await Promise.all([own.close(), runtime.close()]);
      };
    },
  };
}
