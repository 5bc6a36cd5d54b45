// Finds the class of Drizzle's databases. An import would not do: Drizzle is optional, and its ES module, its CommonJS
// module and each bundle have a class of their own. So there are two sources:
//
// 1. The databases that the function of `sqlite` makes, wherever it keeps them. This also works in a bundle.
// 2. The installed package, for an app that calls `drizzle` only later.
import { existsSync } from 'node:fs';
import { nodeRequire, resolveInstalled } from '../installed.js';

/** The name of the class in Drizzle 0.x, and in 1.0. */
type Core = Partial<Record<'BaseSQLiteDatabase' | 'SQLiteAsyncDatabase', { readonly prototype: object }>>;

/**
 * Source 1. `drizzle` tells its client nothing, but assigns it to the public `$client` of the new database. So a setter
 * that all objects inherit sees that database. It exists only during `work`, which is synchronous.
 */
export function findingDatabases<T>(work: () => T, onDatabase: (database: object, prototype: object) => void): T {
  Reflect.defineProperty(Object.prototype, '$client', {
    configurable: true,
    set(this: object, value: unknown) {
      Object.defineProperty(this, '$client', { value, configurable: true, enumerable: true, writable: true });
      if (!('$with' in this)) return;
      // Transactions share this base class.
      let base = Reflect.getPrototypeOf(this);
      while (base !== null && !Object.hasOwn(base, 'insert')) base = Reflect.getPrototypeOf(base);
      if (base !== null) onDatabase(this, base);
    },
  });
  try {
    return work();
  } finally {
    Reflect.deleteProperty(Object.prototype, '$client');
  }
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
