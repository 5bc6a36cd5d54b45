// Finds the class of Drizzle's databases. An import would not do: Drizzle is optional, and its ES module, its CommonJS
// module and each bundle have a class of their own. So there are two sources:
//
// 1. The state and its properties. This also works in a bundle.
// 2. The installed package, for an app that keeps its database elsewhere, or makes it in a command.
import { existsSync } from 'node:fs';
import { nodeRequire, resolveInstalled } from '../installed.js';

/** The name of the class in Drizzle 0.x, and in 1.0. */
type Core = Partial<Record<'BaseSQLiteDatabase' | 'SQLiteAsyncDatabase', { readonly prototype: object }>>;

/** Source 1: each database, with the prototype of the base class that its transactions share. */
export function databasesIn(state: object): [database: object, prototype: object][] {
  // A getter is the app's code, which must not run here.
  const properties = Object.values(Object.getOwnPropertyDescriptors(state)).map(({ value }): unknown => value);
  return [state, ...properties].flatMap((value) => {
    if (typeof value !== 'object' || value === null || !('$with' in value)) return [];
    let base = Reflect.getPrototypeOf(value);
    while (base !== null && !Object.hasOwn(base, 'insert')) base = Reflect.getPrototypeOf(base);
    return base === null ? [] : [[value, base]];
  });
}

/** Source 2: the CommonJS module if the program has loaded that, and otherwise the ES module beside it. */
export function installedPrototype(): object | undefined {
  let file: string;
  try {
    file = resolveInstalled('drizzle-orm/sqlite-core');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'MODULE_NOT_FOUND') return undefined;
    throw error;
  }
  const load = nodeRequire();
  const esModule = file.replace(/\.cjs$/, '.js');
  const core = load(file in load.cache || !existsSync(esModule) ? file : esModule) as Core;
  return (core.BaseSQLiteDatabase ?? core.SQLiteAsyncDatabase)?.prototype;
}
