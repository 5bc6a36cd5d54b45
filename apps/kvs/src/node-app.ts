import { milliseconds } from '@lolraft/cli/internal';
import { DEFAULT_MAX_VALUE_BYTES, MAX_VALUE_BYTES, REQUEST_OVERHEAD_BYTES } from '@lolraft/kvs-client';
import { LESSOR_SERVICE } from '@lolraft/kvs-client/internal';
import {
  type AppBackup,
  choice,
  type RawSettings,
  type ImportedBackup,
  type NodeApp,
  text,
  integer,
} from '@lolraft/cli/serve';
import { HTTP_MEMBERS, httpMembersOf, leaderAccess, memberUrlsOf } from '@lolraft/cli/serve/internal';
import {
  DEFAULT_GROUP,
  type GroupId,
  groupId,
  GroupNotFoundError,
  InvalidArgumentError,
  type RaftHost,
} from '@lolraft/raft-core';
import { DIRECTORY } from '@lolraft/sharding';
import { mayLackUnit, warnOnce, invariant } from '@lolraft/raft-core/internal';
import { leaseRelayService } from './api/etcd/leases/relay-service.js';
import { PORT_SETTINGS, type PortSettings, portSettingsOf } from './api/etcd/port-settings.js';
import type { KvsApp } from './machine/app.js';
import { EarlyWarnings } from './early-warnings.js';
import { etcdVariables, explainEtcdDirectory, REFUSED_ETCD_FLAGS } from './etcd-counterparts.js';
import type { Lessor } from './service/local-store.js';
import { defaultQuotaBytes } from './machine/quota.js';
import { quotaReport } from './service/quota-report.js';
import { neededBytes, type QuotaUse, useOf } from './machine/quota-use.js';
import { refuseStoredShards } from './shards/stored-shards.js';
import { STATS_QUERY } from './machine/state/stats-query.js';
import { StateFolders } from './service/state-folders.js';
import { NodeMaintenance } from './service/maintenance/node-maintenance.js';

export interface KvsSettings extends PortSettings {
  readonly maxValueBytes: number;
  /** The quota of all groups together. */
  readonly quotaBytes: number;
  /** How long this node, as leader, keeps history (milliseconds). Default: no compaction by age. */
  readonly historyTime?: number | undefined;
  /** See `KvsAppOptions.longRevisions`. Default: no. */
  readonly longRevisions?: boolean | undefined;
  /** Whether the HTTP server of the node serves keys too. Default: no. */
  readonly httpApi?: boolean;
  /** The HTTP URLs of the members, by which a follower reaches the leader. */
  readonly httpMembers?: ReadonlyMap<string, string>;
  /** The listen address of etcd's API. Default: the API is off. */
  readonly etcdListen?: string | undefined;
  /** The URLs at which the members serve etcd's API. */
  readonly etcdMembers?: ReadonlyMap<string, string>;
  /** Origins of web pages that may use etcd's API, or `*`. Default: none. */
  readonly cors?: readonly string[] | undefined;
  /** The initial number of shards. Default: one group, without shards. */
  readonly shards?: number | undefined;
  /** How many replicas each shard of a new store has. */
  readonly replicas?: number | undefined;
  /** The failure domain of this node. */
  readonly zone?: string | undefined;
  /** The file with the token that nodes use to move keys between shards. Default: no token. */
  readonly shardTokenFile?: string | undefined;
}

const NO_URLS: ReadonlyMap<string, string> = new Map();
/** The context of a call by this node itself. The HTTP server has already authorized the caller. */
const OWN_CALL = { traceparent: undefined, credential: undefined, forwarded: false, isLocal: true } as const;
const OWN_CALL_MS = 10_000;
const MAX_REPLICAS = 15;
/** The longest zone name that the shard map accepts. */
const MAX_ZONE = 63;

/** @limit Shards that a new store can begin with. Each has its own group, and the shard map has one more. */
const MAX_SHARDS = 4_095;

/** Calls the lessor as this node, which forwards the call to the leader with the caller's token. */
function lessorOf(host: RaftHost): (credential?: string) => Lessor {
  return (credential) => (method, request, signal) =>
    host.invoke(LESSOR_SERVICE, method, request, { ...OWN_CALL, credential, signal, remaining: OWN_CALL_MS });
}

/** Loads the reader of etcd's files only if there is one to read. */
async function importEtcd(file: string, hasShards?: boolean): Promise<ImportedBackup | undefined> {
  const { importEtcdFile } = await import('./api/etcd/backup/import/import-file.js');
  return importEtcdFile(file, hasShards);
}

export const KVS_BACKUP: AppBackup = {
  async read(state) {
    const { verifyState } = await import('./machine/snapshot/decode-state.js');
    return verifyState(state);
  },
  async *restored(state, reopen) {
    const { restoredState } = await import('./machine/snapshot/restored-state.js');
    yield* restoredState(state, reopen);
  },
  async openApp(folder) {
    const { KvsApp: App } = await import('./machine/app.js');
    // A replay applies what is in the log, whatever the quota is.
    const ignore = (): void => undefined;
    const app = new App({ onWarning: ignore, folder: { path: folder, onWarning: ignore, onDamage: ignore } });
    return { app, close: () => app.durableState?.close() };
  },
  import: importEtcd,
  importedFiles: 'a file of "etcdctl snapshot save"',
  async gathering(connection) {
    const { shardedBackupSource } = await import('./shards/backup/backup-source.js');
    return shardedBackupSource(connection);
  },
};

/** Restores a backup into a new store with this many shards. The result of `restored` goes to `forFirstGroup`. */
function shardedBackup(shards: number): AppBackup {
  return {
    ...KVS_BACKUP,
    async *restored(state, reopen, splitKeys) {
      const { restoredShards } = await import('./shards/backup/restored-shards.js');
      yield* restoredShards({ state, reopen, splitKeys }, shards);
    },
  };
}

/** The HTTP API is opt-in: a client that may read health and metrics is not always allowed to read the data. */
function httpApiOf(input: RawSettings): boolean {
  const isWanted = choice(input, 'httpApi', 'false', ['true', 'false']) === 'true';
  if (isWanted && input['httpListen'] === undefined)
    throw new InvalidArgumentError('httpApi needs httpListen, which says where to serve it');
  return isWanted;
}

/** Settings that do not work with shards are rejected at startup, not on first use. */
function shardsOf(input: RawSettings): number | undefined {
  if (input['shards'] === undefined) return undefined;
  const shards = integer(input, 'shards', 1, MAX_SHARDS);
  if (input['etcdListen'] !== undefined)
    throw new InvalidArgumentError("etcdListen cannot be used with shards: etcd's API needs one revision for all keys");
  return shards;
}

function placementOf(input: RawSettings): { readonly replicas: number | undefined; readonly zone: string | undefined } {
  const replicas = input['replicas'] === undefined ? undefined : integer(input, 'replicas', 1, MAX_REPLICAS);
  const zone = text(input, 'zone');
  if (input['shards'] === undefined && (replicas !== undefined || zone !== undefined))
    throw new InvalidArgumentError('replicas and zone require shards: without them, each member has all keys');
  if (zone !== undefined && (zone.length === 0 || zone.length > MAX_ZONE))
    throw new InvalidArgumentError(`zone must have 1 to ${MAX_ZONE} characters`);
  return { replicas, zone };
}

/** Parses `etcdListen`. As in etcd, it may be a URL, whose scheme must match whether the port has a certificate. */
function etcdListenOf(input: RawSettings): string | undefined {
  const value = text(input, 'etcdListen');
  if (value === undefined || !/^https?:/.test(value)) return value;
  if (!URL.canParse(value) || value.includes(','))
    throw new InvalidArgumentError(
      `etcdListen takes one address, like 127.0.0.1:2379, or 0.0.0.0:2379 for all, not ${JSON.stringify(value)}`,
    );
  const { protocol, host } = new URL(value);
  const certificate = input['certFile'] === undefined ? 'tlsCert' : 'certFile';
  const scheme = input[certificate] === undefined ? 'http:' : 'https:';
  if (protocol !== scheme)
    throw new InvalidArgumentError(
      scheme === 'http:'
        ? 'etcdListen begins with https:, but without tlsCert it is http:, unless --cert-file gives it a certificate'
        : `etcdListen begins with http:, but with ${certificate} it is https:`,
    );
  return host;
}

function corsOf(input: RawSettings): readonly string[] | undefined {
  const origins = text(input, 'cors')?.split(',');
  if (origins !== undefined && input['etcdListen'] === undefined)
    throw new InvalidArgumentError('cors needs etcdListen: it is only for that port');
  return origins?.map((each) => {
    const origin = each.trim().replace(/\/$/, '');
    if (origin === '*' || (URL.canParse(origin) && new URL(origin).origin === origin)) return origin;
    throw new InvalidArgumentError(`cors takes * or origins like https://app.example, not ${JSON.stringify(each)}`);
  });
}

function historyTimeOf(input: RawSettings): number | undefined {
  const value = text(input, 'historyTime');
  if (value === undefined) return undefined;
  // The flag of etcd counts hours.
  if (mayLackUnit(value))
    warnOnce(`historyTime has no unit, so it means ${value} milliseconds`, 'write one, as in 24h');
  return milliseconds(value, 'historyTime');
}

/** etcd's flags for the settings that mean the same. */
const ETCD_ALIASES = [
  { flag: '--name <id>', key: 'id' },
  { flag: '--initial-cluster <list>', key: 'members' },
  { flag: '--initial-cluster-state <new|existing>', key: 'initial' },
  { flag: '--initial-cluster-token <token>', key: 'clusterToken' },
  { flag: '--initial-advertise-peer-urls <url>', key: 'advertise' },
  { flag: '--listen-client-urls <url>', key: 'etcdListen' },
  { flag: '--quota-backend-bytes <bytes>', key: 'quotaBytes' },
] as const;

/** Warns that etcd's variables are ignored, or a port could lose its TLS and client certificates unnoticed. */
function warnOfEtcdVariables(): void {
  const flags = ['--data-dir', ...[...ETCD_ALIASES, ...PORT_SETTINGS].map(({ flag }) => flag)];
  const names = etcdVariables(process.env, flags);
  if (names.length > 0)
    warnOnce(`kvs ignores ${names.join(', ')}`, 'pass these settings as flags (docs/reference/etcd.md#settings)');
}

/** The key-value server as the app of a node. */
export const KVS: NodeApp<KvsSettings> = {
  name: 'kvs',
  variables: 'KVS',
  what: 'a replicated key-value server',
  settings: [
    {
      key: 'maxValueBytes',
      flag: '--max-value-bytes <bytes>',
      description: `largest value, up to ${MAX_VALUE_BYTES} (default: ${DEFAULT_MAX_VALUE_BYTES})`,
    },
    {
      key: 'quotaBytes',
      flag: '--quota-bytes <bytes>',
      description: 'size of keys, values and history; beyond it, puts are refused (default: under half of the memory)',
    },
    {
      key: 'historyTime',
      flag: '--history-time <time>',
      description:
        'compact history older than this, such as 1h, while this node leads (default: ' +
        'a new store keeps its last 1,000,000 revisions)',
    },
    {
      key: 'longRevisions',
      flag: '--long-revisions <true|false>',
      description:
        'after a restore or recovery, continue at revisions of 16 digits, as the lost cluster may have had ' +
        '(default: only if the data or the archive has them)',
    },
    {
      key: 'httpApi',
      flag: '--http-api <true|false>',
      description: 'serve keys as JSON at --http-listen too, with the rights of --access-file (default: false)',
    },
    HTTP_MEMBERS,
    {
      key: 'etcdListen',
      flag: '--etcd-listen <host:port>',
      description: "serve etcd's API there too, gRPC and JSON, such as 2379 (default: nowhere)",
    },
    {
      key: 'etcdMembers',
      flag: '--etcd-members <list>',
      description: "where clients of etcd's API reach the members, like n1=http://one.example:2379,n2=...",
    },
    ...PORT_SETTINGS,
    {
      key: 'cors',
      flag: '--cors <origins>',
      description: "web pages that may use etcd's API, like https://app.example,... or * for all (default: none)",
    },
    {
      key: 'shards',
      flag: '--shards <n>',
      description:
        'split the keys over many groups, each with a leader of its own; ' +
        'a new store begins with this many (default: one group)',
    },
    {
      key: 'replicas',
      flag: '--replicas <n>',
      description: 'with --shards: the replicas of each shard of a new store (default: 3)',
    },
    {
      key: 'zone',
      flag: '--zone <name>',
      description: 'with --shards: the failure domain of this node; the replicas of a shard spread over zones',
    },
    {
      key: 'shardTokenFile',
      flag: '--shard-token-file <file>',
      description: 'with --shards and --access-file, but no TLS: an admin token, by which nodes move keys',
    },
  ],
  aliases: ETCD_ALIASES,
  refusedFlags: REFUSED_ETCD_FLAGS,
  explainDirectory: explainEtcdDirectory,
  check(input) {
    warnOfEtcdVariables();
    return {
      maxValueBytes: integer(input, 'maxValueBytes', DEFAULT_MAX_VALUE_BYTES, MAX_VALUE_BYTES),
      quotaBytes: integer(input, 'quotaBytes', defaultQuotaBytes(), Number.MAX_SAFE_INTEGER),
      historyTime: historyTimeOf(input),
      longRevisions: choice(input, 'longRevisions', 'false', ['true', 'false']) === 'true',
      httpApi: httpApiOf(input),
      httpMembers: httpMembersOf(input),
      etcdListen: etcdListenOf(input),
      etcdMembers: memberUrlsOf(input, 'etcdMembers'),
      ...portSettingsOf(input),
      cors: corsOf(input),
      shards: shardsOf(input),
      ...placementOf(input),
      shardTokenFile: text(input, 'shardTokenFile'),
    };
  },
  directory: ({ shards }) => (shards === undefined ? undefined : DIRECTORY),
  credential: async ({ shards, shardTokenFile: file }) =>
    shards === undefined || file === undefined ? undefined : (await import('@lolraft/cli')).readTokenFile(file),
  portFiles: ({ certFile, keyFile, trustedCaFile }) => ({ certFile, keyFile, trustedCaFile }),
  ports: ({ id, httpApi, httpMembers, etcdListen, etcdMembers }) => ({
    httpApi: httpApi === true ? 'required' : 'off',
    httpMembers,
    own:
      etcdListen === undefined
        ? undefined
        : { name: "etcd's port", listen: etcdListen, advertise: etcdMembers?.get(id) },
  }),
  backup: KVS_BACKUP,
  async backupToRestore({ longRevisions, shards }, search, warn) {
    // Shards get long revisions in any case.
    if (shards !== undefined) {
      const { forFirstGroup } = await import('./shards/sharded-node.js');
      return { ...shardedBackup(shards), forFirstGroup };
    }
    const { hasLongRevisions, withLongRevisions } = await import('./service/long-revisions.js');
    const isLong = longRevisions === true || (await hasLongRevisions(search, warn));
    return isLong ? withLongRevisions(KVS_BACKUP) : KVS_BACKUP;
  },
  async compose(settings, restore) {
    const { shards } = settings;
    if (shards !== undefined) {
      const { composeSharded } = await import('./shards/sharded-node.js');
      return composeSharded({ ...settings, shards }, restore);
    }
    const { maxValueBytes, quotaBytes, historyTime, longRevisions, groups } = settings;
    const { httpApi, httpMembers = NO_URLS, etcdListen, etcdMembers = NO_URLS } = settings;
    const [{ KvsApp: App }, { KvsService }, { WatchService }, { NodeMemory }, { Readiness }] = await Promise.all([
      import('./machine/app.js'),
      import('./service/kvs-service.js'),
      import('./service/watch/watch-service.js'),
      import('./api/node-memory.js'),
      import('./service/readiness.js'),
    ]);
    let readiness: InstanceType<typeof Readiness> | undefined;
    // Only the default group has etcd's users.
    const whenReady = (id: GroupId): Promise<void> | undefined =>
      id === DEFAULT_GROUP ? readiness?.wait() : undefined;
    const watches = new WatchService(undefined, whenReady);
    const quota = Math.ceil(quotaBytes / groups.length);
    const warnings = new EarlyWarnings();
    const folders = new StateFolders(settings, warnings.warn);
    const maintenance = new NodeMaintenance(warnings.warn);
    const newApp = (id: GroupId): KvsApp => {
      const onWarning = (text: string): void => warnings.warn(groups.length === 1 ? text : `group ${id}: ${text}`);
      const options = { maxValueBytes, quotaBytes: quota, longRevisions, onWarning, whenReady: () => whenReady(id) };
      const app: KvsApp = new App({ ...options, folder: folders.of(id), ...watches.add(id, () => app.store) });
      maintenance.add(id, app);
      return app;
    };
    const apps = new Map(groups.map((id) => [id, newApp(groupId(id))]));
    const memory = NodeMemory.forValues(maxValueBytes, (id) => apps.get(id)?.store);
    let service: InstanceType<typeof KvsService> | undefined;
    // Each group has an equal part of the quota, so the fullest one refuses puts first.
    const fullest = (): QuotaUse =>
      Array.from(apps.values(), ({ store }) => useOf(store, quota)).reduce((a, b) =>
        neededBytes(b) > neededBytes(a) ? b : a,
      );
    const report = quotaReport(fullest);
    return {
      ...report,
      notes: [...(report.notes ?? []), maintenance.note],
      group(id) {
        const app = apps.get(id);
        invariant(app !== undefined, 'a group that the settings do not name');
        return { app };
      },
      failed: folders.damaged,
      checkStored: (stored) => refuseStoredShards(stored, groups),
      maxEntryBytes: maxValueBytes + REQUEST_OVERHEAD_BYTES,
      isWriter: etcdListen !== undefined,
      readYourWrites: true,
      clientMemory: memory,
      barrier: (group, options) => group.read(STATS_QUERY, options),
      services(host) {
        const stores = Array.from(apps, ([id, app]) => ({ group: host.group(id), app }));
        service = new KvsService({ events: host.events, stores }, { quotaBytes: quota, historyTime });
        const main = apps.get(DEFAULT_GROUP);
        if (main !== undefined) {
          // Without users, a local read of the native API may return any earlier state.
          readiness = new Readiness(host.group(DEFAULT_GROUP), () => main.store.users.users.size > 0);
          readiness.follow(host.events, warnings.warn);
        }
        // Other nodes may serve etcd's API even if this one does not.
        const relay = leaseRelayService(lessorOf(host));
        return [service.mounted, watches.mount(host), maintenance.mount(host), relay];
      },
      async attach(host, http, security) {
        warnings.logTo((text) => security.warn(text));
        const lessor = lessorOf(host);
        if (http !== undefined && httpApi === true) {
          const [{ kvsRoutes }, { groupStores }] = await Promise.all([
            import('./api/http/routes.js'),
            import('./api/http/group-store.js'),
          ]);
          const open = groupStores(host.groups, lessor());
          http.mount(
            kvsRoutes({ ...leaderAccess(http, httpMembers), open, maxValueBytes, memory, warn: warnings.warn }),
          );
        }
        let etcd: AsyncDisposable | undefined;
        if (etcdListen !== undefined) {
          const { EtcdServer } = await import('./api/etcd/server.js');
          const app = apps.get(DEFAULT_GROUP);
          if (app === undefined) throw new GroupNotFoundError(DEFAULT_GROUP);
          const own = {
            host,
            state: () => app.store,
            defragment: async (): Promise<void> => {
              await maintenance.defragment(DEFAULT_GROUP);
            },
            memory,
            security,
            watches,
            lessor,
            cors: settings.cors,
            clientCertAuth: settings.clientCertAuth,
            quotaUse: () => useOf(app.store, quota),
          };
          etcd = await EtcdServer.start({ ...own, listen: etcdListen, members: etcdMembers, maxValueBytes });
        }
        maintenance.start();
        return async () => {
          maintenance.close();
          await etcd?.[Symbol.asyncDispose]();
          // Requests in flight end with the HTTP server.
          service?.close();
        };
      },
    };
  },
};
