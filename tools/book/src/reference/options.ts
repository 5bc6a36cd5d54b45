import path from 'node:path';
import type ts from 'typescript';
import { slug } from 'github-slugger';
import { code, paragraph, table } from './markdown.js';
import type { Property, Sources } from './sources.js';

/** Each heading with the place of its options, and the types that declare them. */
const SECTIONS: Readonly<Record<string, readonly [usage: string, type: string, ...more: string[]]>> = {
  defineApp: [
    '`defineApp(definition)`; [old data](../old-data.md#versions-of-the-app) has more options',
    'app/AppDefinition',
    'app/ReplicationOptions',
    'app/TracingOptions',
  ],
  Idempotency: ['`idempotency` of `defineApp`', 'app/IdempotencyOptions'],
  'Time limits': ['`timeLimits` of `defineApp`', 'app/TimeLimits'],
  start: ['`start(options)`; see [start and connect](../start.md)', 'lolraft/DeclaredStartOptions'],
  connect: ['`connect(app, addresses, options)`', 'lolraft/ConnectOptions'],
  Effects: ['`node.handle(name, handler, options)`', 'app/EffectOptions'],
  Cron: ['`node.cron`', 'app/CronOptions'],
  Shards: ['`shards` in the options of `start`', 'sharding/ShardOptions'],
  Backup: ['`backup` in the options of `start`', 'node/BackupOptions'],
  Restore: ['`restore` in the options of `start`', 'node/RestoreOptions'],
  testCluster: ['`testCluster(app, options)`', 'lolraft/TestClusterOptions'],
  replay: ['`replay` of `lolraft/testing`', 'lolraft/ReplayOptions'],
  RaftNode: ['`RaftNode.start(options)`', 'raft-core/NodeOptions'],
  hostApp: ['`hostApp(app, options)`, beside `log` as for `start`', 'app/SqliteOptions'],
  RaftClient: ['`new RaftClient(options)`', 'raft-client/RaftClientOptions'],
  'kvs client': ['`connect` of `@lolraft/kvs-client`', 'kvs-client/ConnectOptions'],
  'lock client': ['`connect` of `@lolraft/lock-client`', 'lock-client/ConnectOptions'],
  WsTransport: ['`new WsTransport(options)`', 'transport-ws/WsTransportOptions'],
  GrpcTransport: ['`new GrpcTransport(options)`', 'transport-grpc/GrpcTransportOptions'],
  'Transport limits': ['`limits` in the options of a transport', 'transport-kit/TransportLimits'],
  'Transport timings': ['`timings` in the options of a transport', 'transport-kit/TransportTimings'],
  TLS: ['`tls` in the options of a transport or of `start`', 'transport-kit/TlsOptions'],
  WalStorage: ['`WalStorage.open(folder, options)`', 'storage-wal/WalStorageOptions'],
  RocksStorage: ['`RocksStorage.open(folder, options)`', 'storage-rocksdb/RocksStorageOptions'],
  FsSnapshots: ['`FsSnapshots`', 'snapshot-fs/FsSnapshotsOptions'],
  S3Snapshots: ['`new S3Snapshots(options)`', 'snapshot-s3/S3SnapshotsOptions'],
  S3Archive: ['`new S3Archive(options)`', 'snapshot-s3/S3ArchiveOptions'],
  AppBridge: ['`AppBridge`', 'app-bridge/AppBridgeOptions'],
  'AppBridge limits': ['its option `limits`', 'app-bridge/BridgeLimits'],
  'AppBridge timings': ['its option `timings`', 'app-bridge/BridgeTimings'],
};

/** Programs from before 0.5.0 may have these options of `defineApp`. No new one needs them. */
const ONLY_FOR_OLD_DATA = new Set(['version', 'previous', 'migrate', 'migrateRows', 'replicate', 'waitForVersion']);

/** Lists the properties of the option types with their docstrings. An inherited one is described only once. */
export function optionsPage(sources: Sources): string[] {
  const headings = new Map<ts.Node, string>();
  const sections = Object.entries(SECTIONS).flatMap(([heading, [usage, type, ...more]]) => {
    const files = sources.files.get(path.dirname(type)) ?? [];
    // Required options come first, and those of a lower layer last.
    const rank = ({ isOptional, node }: Property): number =>
      Number(isOptional) * (files.includes(node.getSourceFile()) ? 1 : 2);
    const options = [type, ...more]
      .flatMap((each) => sources.properties(each))
      .filter(({ name }) => heading !== 'defineApp' || !ONLY_FOR_OLD_DATA.has(name))
      .sort((a, b) => rank(a) - rank(b));
    const own = options.filter(({ node }) => !headings.has(node));
    const inherited = [...new Set(options.flatMap(({ node }) => headings.get(node) ?? []))].map((other) => {
      const names = options.filter(({ node }) => headings.get(node) === other).map(({ name }) => code(name));
      return paragraph(`As for [${other}](#${slug(other)}): ${names.join(', ')}.`);
    });
    for (const { node } of own) headings.set(node, heading);
    const rows = own.map(({ name, node }) => [code(name), sources.describe(node)]);
    const required = options.filter(({ isOptional }) => !isOptional).map(({ name }) => code(name));
    // A type without any optional property holds the values after the defaults are applied.
    const needs = [0, options.length].includes(required.length) ? '' : `Required: ${required.join(', ')}.`;
    return [`## ${heading}`, paragraph(`For ${usage}. ${needs}`), table(['option', 'meaning'], rows), ...inherited];
  });
  return [
    '# Options',
    'A time is a number of milliseconds. Many options also take [a unit](../input.md#durations).',
    '[Settings](settings.md) has `consensus`, `compaction` and `limits` of a node.',
    ...sections,
  ];
}
