// Starts a node.
export { start } from './start.js';
export type { NodeHealth } from './node/start-host.js';
export type { BackupOptions, RestoreOptions } from '@lolraft/node';
export type { NodeOptions } from './node/options.js';
export type { DeclaredNode, DeclaredStartOptions } from './declared-app/node.js';
export type { DevStartOptions } from './dev/start.js';
export type { ShardedNode, ShardedStartOptions } from './sharded-app/node.js';

// Declares an app, and connects to its cluster.
export * from './client.js';

// Runs and calls a `RaftApp`.
export { RaftAppClient } from '@lolraft/raft-client';
export type { GroupContext, RaftAppContext, RaftAppFactory } from './raft-app/factory.js';
export type { CreateGroupOptions, GroupChangeOptions } from './groups/options.js';
export type { RaftAppNode, RaftAppStartOptions } from './raft-app/node.js';

// The building blocks, for programs that need more than the defaults.
export {
  RaftNode,
  jsonCodec,
  typedApp,
  type CommandContext,
  type RaftApp,
  type ValidationInfo,
  type SnapshotSource,
  type StoredSnapshot,
  type TypedCommand,
} from '@lolraft/raft-core';
export type {
  CommandRefusal,
  Feed,
  FeedItem,
  FollowOptions,
  WatchedResult,
  WatchQueryOptions,
} from '@lolraft/raft-core';
export { RaftClient } from '@lolraft/raft-client';
export { FsSnapshots } from '@lolraft/snapshot-fs';
export { openStorage, type StorageName, type StorageOptions } from '@lolraft/data-directory';
export { RocksStorage } from '@lolraft/storage-rocksdb';
export { WsClientTransport, WsTransport, type AccessPolicy, type TlsOptions } from '@lolraft/transport-ws';
