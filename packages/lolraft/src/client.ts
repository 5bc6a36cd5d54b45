// The part of `lolraft` that a client needs. It loads none of a node's code.

// Connects to a cluster.
export { connect } from './connect.js';
export type { ConnectOptions } from './open-client.js';
export type { OptionsInput } from '@lolraft/raft-core';

// Declares an app.
export type {
  AppStatus,
  Context,
  CronOptions,
  CronRun,
  DatabaseState,
  DeclaredApp,
  DeclaredClient,
  EffectOptions,
  EffectRun,
  FailedCall,
  Failure,
  Key,
  Lead,
  Migration,
  MigrationContext,
  PendingTask,
  QueryContext,
  Range,
  Run,
  StandardSchemaV1,
  StateOf,
  TaskFilter,
  TaskInfo,
  Tracer,
} from '@lolraft/app';
export { defineApp, effect, Table } from '@lolraft/app/client/internal';

// Errors.
export type { Outcome } from '@lolraft/raft-core';
export { AppError, RaftError } from '@lolraft/raft-core/client/internal';
export { PermanentError, RetryAfterError } from '@lolraft/app/client/internal';

// Reads the data of a class app.
export { classApp } from './old-log/class-version.js';
