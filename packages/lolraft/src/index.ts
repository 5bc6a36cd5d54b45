// Starts a node, or connects to a cluster.
export { start } from './start.js';
export { connect } from './connect.js';
export type { ConnectOptions } from './open-client.js';
export type { NodeHealth } from './node/monitoring.js';
export type { NodeOptions } from './node/options.js';
export type { DeclaredNode, DeclaredStartOptions } from './declared-app/node.js';

// Declares an app.
export {
  defineApp,
  effect,
  Table,
  type AppStatus,
  type Context,
  type CronOptions,
  type CronRun,
  type DatabaseState,
  type DeclaredApp,
  type DeclaredClient,
  type EffectOptions,
  type Failure,
  type Key,
  type Lead,
  type MigrationContext,
  type PendingTask,
  type QueryContext,
  type Range,
  type Run,
  type StandardSchemaV1,
  type StateOf,
} from '@lolraft/app';

// Errors.
export { AppError, RaftError, type Outcome } from '@lolraft/raft-core';

// Class apps.
export { classApp } from './declared-app/class-version.js';
export { AppClient } from './class-app/client.js';
export type { AppNode, StartOptions } from './class-app/node.js';
export type { AnswerOf, App, CommandOf, QueryOf, ReadingOf, SnapshotApp, StateApp } from './class-app/types.js';

// The building blocks, for programs that need more than the defaults.
export {
  RaftNode,
  jsonCodec,
  typedApp,
  type CommandContext,
  type ValidationInfo,
  type SnapshotSource,
  type StoredSnapshot,
  type TypedCommand,
} from '@lolraft/raft-core';
export { RaftClient } from '@lolraft/raft-client';
export { FsSnapshots } from '@lolraft/snapshot-fs';
export { openStorage, type StorageName, type StorageOptions } from '@lolraft/data-directory';
export { RocksStorage } from '@lolraft/storage-rocksdb';
export { WsClientTransport, WsTransport, type AccessPolicy, type TlsOptions } from '@lolraft/transport-ws';

// Former names.
export type {
  /** @deprecated Use `ValidationInfo`. */
  ValidationInfo as CommandTerms,
} from '@lolraft/raft-core';
