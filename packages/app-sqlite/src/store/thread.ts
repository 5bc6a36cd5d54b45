import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';

export interface ThreadData {
  readonly module: string;
  readonly file: string;
  readonly access: 'read' | 'write';
  /** Shared memory with the index of the entry that the main thread applies, or 0. */
  readonly applying?: Float64Array;
}

export interface ThreadRequest {
  readonly sql: string;
  readonly values: readonly SqlValue[];
  /** Milliseconds since 1970. */
  readonly now: number;
}

export type ThreadResponse =
  | { readonly rows: SqlValue[][] }
  | {
      readonly message: string;
      readonly appCode: string | undefined;
      readonly code: unknown;
      readonly errcode: unknown;
    };

const programPath = (): string => fileURLToPath(new URL('./thread-main.js', import.meta.url));

/** A node would otherwise stop at the first use of a thread, long after its start. @throws {InvalidArgumentError} */
export function checkThreadProgram(): void {
  if (!existsSync(programPath()))
    throw new InvalidArgumentError(`${programPath()} is missing: see "Bundle the server" in docs/sqlite.md`);
}

/** A worker thread that runs statements on the database, one at a time. */
export class Thread {
  readonly #worker: Worker;
  readonly #pending: { resolve(rows: SqlValue[][]): void; reject(error: Error): void }[] = [];
  #failure: Error | undefined;
  /** Resolves when the statements so far have ended. */
  idle: Promise<unknown> = Promise.resolve();

  constructor(workerData: ThreadData) {
    // The main thread has already warned that node:sqlite is experimental.
    this.#worker = new Worker(programPath(), {
      workerData,
      execArgv: ['--no-warnings'],
    });
    this.#worker.on('message', (response: ThreadResponse) => {
      const caller = this.#pending.shift();
      if (this.#pending.length === 0) this.#worker.unref();
      if ('rows' in response) caller?.resolve(response.rows);
      else if (response.appCode !== undefined) caller?.reject(new AppError(response.appCode, response.message));
      else caller?.reject(Object.assign(new Error(response.message), response));
    });
    this.#worker.on('error', (error) => {
      this.#failure = error;
      for (const caller of this.#pending.splice(0)) caller.reject(error);
    });
    this.#worker.unref();
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  async run(request: ThreadRequest): Promise<SqlValue[][]> {
    if (this.#failure !== undefined) throw this.#failure;
    this.#worker.ref();
    this.#worker.postMessage(request);
    const rows = new Promise<SqlValue[][]>((resolve, reject) => this.#pending.push({ resolve, reject }));
    this.idle = Promise.allSettled([rows]);
    return await rows;
  }

  /** Waits for the statements, because no binding can interrupt one. */
  async close(): Promise<void> {
    await this.idle;
    await this.#worker.terminate();
  }
}
