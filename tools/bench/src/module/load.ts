import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as lolraft from 'lolraft';
import { BenchError } from '../errors.js';

type Exports = Readonly<Record<string, unknown>>;

/** A user's module, bound to the user's copy of lolraft. */
export interface BenchModule {
  readonly isInSqlite: boolean;
  readonly start: (options: { id: string; folder: string; members: Record<string, string> }) => Promise<unknown>;
  readonly connect: (addresses: readonly string[]) => { close(): Promise<void> };
  readonly setup: ((client: unknown) => unknown) | undefined;
  readonly request: (client: unknown, sequence: number) => unknown;
}

/** An empty file in the folder of a compiled module whose app is in SQLite. */
export const SQLITE_MARKER = 'in-sqlite';

function isObject(value: unknown): value is Exports {
  return typeof value === 'object' && value !== null;
}

function isDeclaredApp(app: unknown): app is lolraft.DeclaredApp {
  return isObject(app) && typeof app['state'] === 'function' && typeof app['version'] === 'number';
}

/** Imports the output of `compileModule`. @throws {BenchError} if an export is missing or of the wrong kind. */
export async function loadModule(folder: string): Promise<BenchModule> {
  const load = (name: string): Promise<unknown> => import(pathToFileURL(path.join(folder, name)).href);
  const { start, connect } = (await load('lolraft.mjs')) as typeof lolraft;
  const named = (await load('module.mjs')) as Exports;
  // The exports of a CommonJS module arrive as its default export.
  const { app, request, setup } = isObject(named['default']) ? { ...named['default'], ...named } : named;
  const invalid = (what: string): BenchError =>
    new BenchError(
      'INVALID_MODULE',
      `it must export ${what}. Its exports: ${Object.keys(named).join(', ') || 'none'}. See docs/profiling.md.`,
    );
  const declared = isObject(app) && 'keys' in app ? app['app'] : app;
  if (!isDeclaredApp(declared)) throw invalid('"app": the result of defineApp or shardApp');
  if (typeof request !== 'function') throw invalid('"request": a function (client, n) that makes one request');
  if (setup !== undefined && typeof setup !== 'function') throw invalid('"setup" as a function, or not at all');
  // `start` and `connect` take a sharded app alike.
  const served = app as lolraft.DeclaredApp;
  return {
    isInSqlite: 'database' in declared.state,
    start: (options) => start({ ...options, app: served }),
    connect: (addresses) => connect(served, addresses),
    setup: setup as BenchModule['setup'],
    request: request as BenchModule['request'],
  };
}
