// Watches the statements of old code, because that may catch their errors, or read a missing column of `SELECT *`.
import { isDeepStrictEqual } from 'node:util';
import type { DeclaredApp } from '@lolraft/app';
import { columnErrors, isPlainObject } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { intercept, type Probe } from './probe.js';
import { Traps } from './properties.js';
import type { StateCopy } from './state-copy.js';
import type { Call } from './used-calls.js';

type Row = Record<string, unknown>;

interface Database {
  prepare(sql: string): { run(...parameters: unknown[]): unknown };
}

/** Other constraints refuse certain values, as a command does. The repeated call may well be a duplicate. */
function isSchemaError(error: AppError): boolean {
  return columnErrors.has(error) || error.appCode === 'SQLITE_ERROR' || error.appCode === 'SQLITE_MISMATCH';
}

function whenDone(result: unknown, use: (value: unknown) => unknown): unknown {
  return result instanceof Promise ? result.then(use) : use(result);
}

/** One run of a call. */
class Observation {
  readonly problems: string[] = [];
  /** By statement. */
  readonly #firstRows = new Map<string, Row>();
  readonly #renamed = new Set<string>();
  readonly #traps = new Traps((column) => this.problems.push(`reads the column ${column}, which is gone`));
  readonly #expected: ReadonlyMap<string, Row> | undefined;

  /** @param baseline the run before the migrations. */
  constructor(baseline?: Observation) {
    this.#expected = baseline && baseline.#firstRows;
  }

  async run(copy: StateCopy, app: DeclaredApp, call: Call): Promise<this> {
    const declaration = Reflect.get(app.state, 'database') as { readonly wrap?: (database: object) => object };
    const wrap = (database: Database): object => {
      const observed = this.#observe(database, database);
      return declaration.wrap?.(observed) ?? observed;
    };
    const state = Object.assign(() => app.state(), { database: { ...declaration, wrap } });
    // A build may pass on a row with a dropped column that it no longer knows.
    const checkResult = (result: unknown): void => {
      const column = this.#traps.labelsIn(result).find((each) => this.#renamed.has(each));
      if (column !== undefined) this.problems.push(`returns rows without the column ${column}, which is renamed`);
    };
    await copy.try(
      intercept({ ...app, state }, call, (run) => whenDone(run(), checkResult)),
      call,
    );
    return this;
  }

  /** @param target the database, or the statement `sql`. */
  #observe(target: object, database: Database, sql = ''): object {
    const get = (_: object, name: string | symbol): unknown => {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function' || name === 'constructor') return member;
      return (...parameters: unknown[]): unknown => {
        let result: unknown;
        try {
          result = Reflect.apply(member, target, parameters);
        } catch (error) {
          this.#fail(error);
        }
        if (name === 'prepare') return this.#observe(result as object, database, String(parameters[0]));
        if (name === 'raw') return this.#observe(result as object, database, sql);
        if (name === 'run' && (result as Row)['changes'] === 0) this.#explainIgnored(database, sql, parameters);
        if (result instanceof Promise) result = result.catch((error: unknown) => this.#fail(error));
        return whenDone(result, (rows) => this.#addTraps(sql, rows));
      };
    };
    return new Proxy(target, { get });
  }

  #fail(error: unknown): never {
    this.#note(error);
    throw error;
  }

  #note(error: unknown): void {
    if (!(error instanceof AppError)) throw error;
    if (isSchemaError(error)) this.problems.push(`gets "${error.message}"`);
  }

  /** `OR IGNORE` also skips a row that lacks the value of a new column. */
  #explainIgnored(database: Database, sql: string, parameters: unknown[]): void {
    const strict = sql.replace(/^\s*INSERT\s+OR\s+IGNORE\b/i, 'INSERT OR ABORT');
    try {
      if (strict !== sql) database.prepare(strict).run(...parameters);
    } catch (error) {
      this.#note(error);
    }
  }

  #addTraps(sql: string, result: unknown): unknown {
    const old = this.#expected?.get(sql) ?? {};
    for (const row of [result].flat().filter(isPlainObject)) {
      if (!this.#firstRows.has(sql)) this.#firstRows.set(sql, { ...row });
      const added = Object.keys(row).filter((column) => !Object.hasOwn(old, column));
      for (const [column, value] of Object.entries(old)) {
        if (Object.hasOwn(row, column)) continue;
        if (value !== null && added.some((each) => isDeepStrictEqual(row[each], value))) this.#renamed.add(column);
        this.#traps.add(row, column, column);
      }
    }
    return result;
  }
}

export function sqlProbe(before: StateCopy, after: StateCopy): Probe {
  return async (call) => {
    const baseline = await new Observation().run(before, before.app, call);
    const { problems } = await new Observation(baseline).run(after, before.app, call);
    return problems.find((problem) => !baseline.problems.includes(problem));
  };
}
