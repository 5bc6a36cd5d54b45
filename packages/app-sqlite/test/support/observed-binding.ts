import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { BINDING } from './binding.js';

const WRAPPER = `
  const { appendFileSync, readFileSync } = require('node:fs');
  const { isMainThread } = require('node:worker_threads');
  const matches = (name, sql) =>
    readFileSync(__dirname + name, 'utf8').split('\\n').some((each) => each && sql.startsWith(each));
  class Observed extends (real.DatabaseSync ?? real) {
    constructor(file, options) {
      super(file, options);
      this.isObserved = !isMainThread && file !== ':memory:';
    }
    prepare(sql) {
      if (!this.isObserved) return super.prepare(sql);
      appendFileSync(__dirname + '/prepared', JSON.stringify(sql) + '\\n');
      while (matches('/held', sql)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
      if (matches('/failing', sql)) throw Object.assign(new Error('disk I/O error'), { code: 'SQLITE_IOERR' });
      return super.prepare(sql);
    }
  }
  module.exports = real.DatabaseSync ? { ...real, DatabaseSync: Observed } : Observed;`;

/** The real binding, in any process. It counts, holds or fails the statements that threads run on a file. */
export class ObservedBinding implements Disposable {
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'lol-binding-'));
  /** For the option `sqlite`. */
  readonly module = path.join(this.#folder, 'binding.cjs');

  constructor() {
    const real = JSON.stringify(createRequire(import.meta.url).resolve(BINDING));
    writeFileSync(this.module, `const real = require(${real});${WRAPPER}`);
    for (const name of ['prepared', 'held', 'failing']) writeFileSync(path.join(this.#folder, name), '');
  }

  count(start: string): number {
    const lines = readFileSync(path.join(this.#folder, 'prepared'), 'utf8').split('\n');
    return lines.filter((line) => line.startsWith(JSON.stringify(start).slice(0, -1))).length;
  }

  /** Keeps such statements from running, until the result is disposed. */
  hold(start: string): Disposable & { reached(): Promise<unknown>; release(): void } {
    const file = path.join(this.#folder, 'held');
    const before = this.count(start);
    const release = (): void => writeFileSync(file, '');
    writeFileSync(file, start);
    const reached = (): Promise<unknown> => until(() => this.count(start) > before, `a thread runs ${start}`, 60_000);
    return { reached, release, [Symbol.dispose]: release };
  }

  fail(start: string): void {
    appendFileSync(path.join(this.#folder, 'failing'), `${start}\n`);
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true });
  }
}
