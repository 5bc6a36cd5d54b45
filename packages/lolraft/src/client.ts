// The part of `lolraft` that a client needs. It loads none of a node's code.

// Connects to a cluster.
export { connect } from './connect.js';
export type { ConnectOptions } from './open-client.js';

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
export type { AnswerOf, App, CommandOf, QueryOf, ReadingOf, SnapshotApp, StateApp } from './class-app/types.js';
