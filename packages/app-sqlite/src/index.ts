export { sqlite } from './declare.js';
export type { Database, RunResult, SqlParameters, SqlValue, Statement } from './database.js';
