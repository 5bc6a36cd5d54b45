export { sqlite, type SqliteState } from './declare.js';
export type { Database, RunResult, SqlParameters, SqlValue, Statement } from './database.js';
