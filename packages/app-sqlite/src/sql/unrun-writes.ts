// Drizzle builds a write without the database, and runs it only at `run()`. So a forgotten `run()` would commit half of
// a command. The rules:
//
// 1. A write is built once it lacks nothing to run: by `delete`, `set` of an update, `values` or `select` of an insert,
//    `prepare` of one without placeholders, and `execute` of a prepared one.
// 2. It is used once the app runs it, prepares it, or takes its SQL. A `transaction` that throws discards its writes.
// 3. A command at the leader, or a trial of `migrate`, fails if a write is unused at its end. The entries of a log of
//    calls never do, because their outcomes must not change.
// 4. Other databases do not count. A logger may have one, and await its writes.
//
// Public methods are wrapped on Drizzle's classes, so it does not matter where the app keeps a database. Each class is
// found by the first object that a wrapped method returns. Outside of such calls, the wrappers change no outcome.
import { bugError } from '@lolraft/app/internal';
import { AppDatabase, type Call, runningCall } from './app-database.js';
import { databasesIn, installedPrototype } from './find-drizzle.js';

type Method = (this: object, ...parameters: unknown[]) => object;

interface Prepared {
  getQuery(): { readonly params: readonly unknown[] };
}

const wrappedPrototypes = new WeakSet<object>();
/** The databases in an app's state, and each step from one of the app's databases to a write. */
const tracked = new WeakSet<object>();

/** Tracks the installed copy of Drizzle. Call it outside of the app's calls, because it may load Drizzle. */
export function trackInstalledDrizzle(): void {
  const prototype = installedPrototype();
  if (prototype !== undefined) trackDatabases(prototype);
}

/** Tracks each copy of Drizzle that an app's state shows. */
export function trackDrizzleOf(state: object): object {
  for (const [database, prototype] of databasesIn(state)) {
    tracked.add(database);
    trackDatabases(prototype);
  }
  return state;
}

/** @throws {AppError} by rule 3. */
export function checkWritesHaveRun({ unrunWrites }: Call): void {
  for (const problem of unrunWrites?.values() ?? []) throw bugError('ASYNC_FUNCTION', `Drizzle's ${problem}`);
}

function trackDatabases(prototype: object): void {
  once(prototype, () => {
    trackBuilders(prototype);
    // The result of `with` has no class.
    afterCall(prototype, 'with', trackBuilders);
  });
}

function trackBuilders(source: object): void {
  afterCall(source, 'insert', (builder) =>
    onceForClass(builder, (prototype) => {
      for (const name of ['values', 'select']) afterCall(prototype, name, (write) => trackWrite(write, 'insert'));
    }),
  );
  afterCall(source, 'update', (builder) =>
    onceForClass(builder, (prototype) => afterCall(prototype, 'set', (write) => trackWrite(write, 'update'))),
  );
  afterCall(source, 'delete', (write) => trackWrite(write, 'delete'));
}

/** The other methods of a write, such as `where`, return the same object. */
function trackWrite(write: object, kind: string): void {
  expectUse(write, `${kind} was built, but has not run: add run(), or build it only where it runs`);
  onceForClass(write, (prototype) => {
    // Every use needs the SQL. A write's own `execute` runs it in a promise, so the rules for promises apply to that.
    usedBy(prototype, ['getSQL']);
    afterCall(prototype, 'prepare', (prepared) => trackPrepared(prepared as Prepared, kind));
  });
}

function trackPrepared(prepared: Prepared, kind: string): void {
  if (!prepared.getQuery().params.some(isPlaceholder))
    expectUse(prepared, `${kind} was prepared, but has not run: add run(), or prepare it in the function of sqlite()`);
  onceForClass(prepared, (prototype) => {
    usedBy(prototype, ['run', 'get', 'all', 'values', 'execute']);
    afterCall(prototype, 'execute', (result) => {
      expectUse(result, 'execute() of a prepared write has not run it: use run() in its place');
      onceForClass(result, (lazy) => usedBy(lazy, ['sync', 'execute']));
    });
  });
}

/** Whether a parameter of a prepared write is a placeholder. All others are plain values by then. */
function isPlaceholder(parameter: unknown): boolean {
  return typeof parameter === 'object' && parameter !== null && 'getSQL' in parameter;
}

function expectUse(write: object, problem: string): void {
  runningCall()?.unrunWrites?.set(write, problem);
}

/** Makes these methods count as a use of their write. A use that throws counts too, because the app gets its error. */
function usedBy(prototype: object, names: readonly string[]): void {
  for (const name of names)
    wrapMethod(prototype, name, (method, write, parameters) => {
      runningCall()?.unrunWrites?.delete(write);
      return method.apply(write, parameters);
    });
}

/** Rule 4. Only a transaction has `rollback`, and it does not show its client. */
function isTracked(object: { $client?: unknown }): boolean {
  return tracked.has(object) || object.$client instanceof AppDatabase || 'rollback' in object;
}

function afterCall(target: object, name: string, onResult: (result: object) => void): void {
  wrapMethod(target, name, (method, receiver, parameters) => {
    const result = method.apply(receiver, parameters);
    if (!isTracked(receiver)) return result;
    tracked.add(result);
    onResult(result);
    return result;
  });
}

function wrapMethod(
  target: object,
  name: string,
  wrapper: (method: Method, receiver: object, parameters: unknown[]) => object,
): void {
  const method: unknown = Reflect.get(target, name);
  if (typeof method !== 'function') return;
  const value: Method = function (...parameters) {
    return wrapper(method as Method, this, parameters);
  };
  Object.defineProperty(target, name, { value, configurable: true, writable: true });
}

function onceForClass(instance: object, wrap: (prototype: object) => void): void {
  once(Object.getPrototypeOf(instance) as object, wrap);
}

function once(prototype: object, wrap: (prototype: object) => void): void {
  if (wrappedPrototypes.has(prototype)) return;
  wrappedPrototypes.add(prototype);
  wrap(prototype);
}
