export { backUpDatabase, type BackupOptions } from './backup.js';
export { sqlite, type SqliteState } from './declare.js';
export { inWorker } from './in-worker.js';
export { migrations, type Migrations, type MigrationsOptions } from './migrations.js';
export { extendedCode, type ExtendedCode } from './sql/extended-codes.js';
export type { Database, RunResult, SqlParameters, SqlValue, Statement } from './database.js';
