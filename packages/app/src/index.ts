// Declares an app.
export { defineApp } from './define-app.js';
export { effect } from './schema.js';
export type {
  AppDefinition,
  ClassVersion,
  Context,
  DatabaseState,
  DeclaredApp,
  EmitOptions,
  IdempotencyOptions,
  Migration,
  MigrationContext,
  PendingTask,
  QueryContext,
  StateOf,
} from './declaration.js';
export type { Tracer } from './tracing.js';
export type { Range } from './state/cursor.js';
export { Table } from './state/table.js';
export type { Key } from './state/keys.js';
export { AppError } from '@lolraft/raft-core';

// Runs it on a node.
export { hostApp, type HostAppOptions, type HostedApp, type SqliteOptions } from './host/host-app.js';
export type {
  Background,
  CronOptions,
  CronRun,
  EffectOptions,
  EffectRun,
  RetryOptions,
  Run,
} from './host/workers.js';
export type { Lead } from '@lolraft/raft-core';
export { PermanentError, RetryAfterError } from './handler-errors.js';
export type { AppStatus, Failure } from './status.js';

// Calls it from a client.
export { DeclaredClient, type DeclaredClientOptions } from './client/declared-client.js';
export type { TaskFilter, TaskInfo, TaskPage, TaskQuery } from './task-list.js';
export type { CommandOptions } from './client/caller.js';
export type { WatchOptions } from './client/watch.js';

// An app's type refers to this one, so programs that emit declarations must be able to import it.
export type { StandardSchemaV1 } from '@standard-schema/spec';
export type { TimeLimits } from './declaration.js';
export type { ErrorHookOptions, FailedCall } from './guard/error-hook.js';
