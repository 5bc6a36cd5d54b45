// Drizzle builds a write without the database, and runs it only at `run()`. So a forgotten `run()` would commit half of
// a command. The rules:
//
// 1. A write is built once it could run: by `delete`, by `set` of an update, and by `values` or `select` of an insert.
// 2. It is used once the app runs it, prepares it, or takes its SQL. A `transaction` that throws discards its writes.
// 3. A command at the leader, or a trial of `migrate`, fails if a write is unused at its end. The entries of a log of
//    calls never do, because their outcomes must not change.
//
// Only public methods are wrapped, on the objects that the app gets. Drizzle is not imported.
import { bugError } from '@lolraft/app/internal';
import { type Call, runningCall } from './app-database.js';

type Method = (...parameters: unknown[]) => unknown;

const DATABASE_METHODS = ['insert', 'update', 'delete', 'with', '$with', 'transaction'];
/** A CTE and `db.run(write)` call `getSQL`. */
const USES = ['run', 'get', 'all', 'values', 'prepare', 'toSQL', 'getSQL'];

/** Tracks the writes of `state` if it is a database of Drizzle, and those of its properties that are. */
export function trackWrites<T extends object>(state: T): T {
  // A getter is the app's code, which must not run here.
  const properties = Object.values(Object.getOwnPropertyDescriptors(state)).map(({ value }): unknown => value);
  for (const database of [state, ...properties].filter(isDrizzle)) trackDatabase(database);
  return state;
}

/** @throws {AppError} by rule 3. */
export function checkWritesHaveRun({ unrunWrites }: Call): void {
  for (const kind of unrunWrites?.values() ?? [])
    throw bugError(
      'ASYNC_FUNCTION',
      `Drizzle's ${kind} was built, but has not run: add run(), or build it only where it runs`,
    );
}

function isDrizzle(value: unknown): boolean {
  return typeof value === 'object' && value !== null && DATABASE_METHODS.every((name) => name in value);
}

function trackDatabase(database: unknown): void {
  trackBuilders(database);
  afterCall(database, 'with', trackBuilders);
  wrapMethod(database, 'transaction', (transaction, [work, ...others]) => {
    const writes = runningCall()?.unrunWrites;
    if (writes === undefined) return transaction(work, ...others);
    const earlier = new Set(writes.keys());
    const tracked = (tx: unknown): unknown => {
      trackDatabase(tx);
      return (work as Method)(tx);
    };
    try {
      return transaction(tracked, ...others);
    } catch (error) {
      for (const write of writes.keys()) if (!earlier.has(write)) writes.delete(write);
      throw error;
    }
  });
}

function trackBuilders(source: unknown): void {
  afterCall(source, 'insert', (builder) => {
    for (const name of ['values', 'select']) afterCall(builder, name, (write) => track(write, 'insert'));
  });
  afterCall(source, 'update', (builder) => afterCall(builder, 'set', (write) => track(write, 'update')));
  afterCall(source, 'delete', (write) => track(write, 'delete'));
}

/** The other methods of a write, such as `where`, return the same object. */
function track(write: unknown, kind: string): void {
  const writes = runningCall()?.unrunWrites;
  if (writes === undefined) return;
  writes.set(write, kind);
  for (const name of USES)
    wrapMethod(write, name, (use, parameters) => {
      writes.delete(write);
      return use(...parameters);
    });
}

function afterCall(target: unknown, name: string, onResult: (result: unknown) => void): void {
  wrapMethod(target, name, (method, parameters) => {
    const result = method(...parameters);
    onResult(result);
    return result;
  });
}

function wrapMethod(target: unknown, name: string, wrapper: (method: Method, parameters: unknown[]) => unknown): void {
  const method: unknown = Reflect.get(target as object, name);
  if (typeof method !== 'function') return;
  Reflect.set(target as object, name, function (this: unknown, ...parameters: unknown[]) {
    return wrapper((method as Method).bind(this), parameters);
  });
}
