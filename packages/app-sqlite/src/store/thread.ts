import { on } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { AppError, InternalError, InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { SqlValue } from '../database.js';
import { ownFolder, programFolder, resolveInstalled } from '../installed.js';
import { asAppError, refused } from '../sql/errors.js';
import type { RecordedMigrations } from '../sql/replay.js';
import type { Trial } from '../sql/try-migrations.js';

export interface ThreadData {
  readonly module: string;
  readonly file: string;
  readonly access: 'read' | 'write';
  /** The abort flag, in shared memory. A migration ends before its next statement unless this is 0. */
  readonly aborted?: Int32Array;
}

export interface ThreadRequest {
  readonly sql: string;
  readonly values: readonly SqlValue[];
  /** The date that the statement sees, in milliseconds since 1970. */
  readonly now: number;
  /** If set, the response may have only the first rows: see `Thread.hasMore`. */
  readonly inPages?: true;
  /** With `inPages`: the thread refuses a result that has more bytes in all pages together. */
  readonly maxBytes?: number;
}

export interface PageRequest {
  readonly page: 'next' | 'stop';
}

export type BoundStatement = readonly [sql: string, ...values: SqlValue[]];

export interface Rewrite {
  /** The responses up to this index are not needed again. */
  readonly checkpoint: number;
}

/** A trial gives one cell with its recorded text. A trial and a replay leave their transaction open for `finish`. */
export type MigrationRequest =
  | { readonly load: 'trial' }
  | { readonly trial: Trial }
  | { readonly rewrite: Rewrite }
  | { readonly copyTo: string }
  | { readonly replay: RecordedMigrations }
  | { readonly finish: readonly BoundStatement[] };

export type Request = ThreadRequest | PageRequest | MigrationRequest;

export interface ThreadError {
  readonly appCode: string | undefined;
  readonly message: string;
  readonly code: unknown;
  readonly errcode: unknown;
  /** The call that is not allowed, if that is the error. The message is the reason. */
  readonly refused: string | undefined;
}

export interface Page {
  readonly rows: SqlValue[][];
  readonly hasMore?: boolean;
}

/** For `isTimed`, see `Functions`. */
export type ThreadResponse = (Page | ThreadError) & { readonly isTimed?: boolean | undefined };

const PROGRAM = 'thread-main.js';
let program: string | undefined;

/** The path of the threads' program. @throws {InvalidArgumentError} if a bundle was deployed without it. */
export function threadProgram(): string {
  // The program is in this package, or beside its bundle.
  program ??= [path.join(ownFolder(), 'store'), ownFolder(), programFolder()]
    .map((folder) => path.join(folder, PROGRAM))
    .find((file) => existsSync(file));
  try {
    return (program ??= path.join(path.dirname(resolveInstalled('@lolraft/app-sqlite')), 'store', PROGRAM));
  } catch (error) {
    throw new InvalidArgumentError(
      `${PROGRAM} is missing (${errorMessage(error).split('\n')[0] ?? ''}): ` +
        'install @lolraft/app-sqlite where the bundle runs, or see "Bundle the server" in docs/sqlite.md',
    );
  }
}

/** Other code in a thread can send messages too, as Node does with `--watch`. */
export function isResponse(message: unknown): message is ThreadResponse {
  return typeof message === 'object' && message !== null && ('rows' in message || 'refused' in message);
}

async function nextResponse(worker: Worker): Promise<ThreadResponse> {
  for await (const [message] of on(worker, 'message')) if (isResponse(message)) return message;
  throw new InternalError('the events of a worker thread have ended');
}

/** Rebuilds the error of a response. It is an `AppError` if the statement is at fault. */
export function errorOfResponse(response: ThreadError): Error {
  if (response.appCode !== undefined) return new AppError(response.appCode, response.message);
  if (response.refused !== undefined) return refused(response.refused, response.message);
  const error = Object.assign(new Error(response.message), response);
  return asAppError(error) ?? error;
}

/** A worker thread that runs statements on the database. After a failure, the next statement gets a new worker. */
export class Thread {
  readonly #data: ThreadData;
  #worker: Worker | undefined;
  /** Resolves when the running statement has ended. */
  idle: Promise<unknown> = Promise.resolve();
  /** Whether the last statement may have further rows. The next request must then be a `PageRequest`. */
  hasMore = false;
  /** Whether the last statement has read the clock or a random number, even if it has failed. */
  isTimed = false;

  constructor(data: ThreadData) {
    this.#data = data;
    this.#worker = this.#start();
  }

  /** Runs a request. The previous one must have ended. @throws {AppError} if the statement is at fault. */
  run(request: Request): Promise<SqlValue[][]> {
    const rows = this.#run(request);
    this.idle = Promise.allSettled([rows]);
    return rows;
  }

  /** Ends the worker after its running statement, because no binding can interrupt one. */
  async close(): Promise<void> {
    await this.idle;
    await this.#worker?.terminate();
  }

  #start(): Worker {
    // The main thread has already warned that node:sqlite is experimental.
    const worker = new Worker(threadProgram(), { workerData: this.#data, execArgv: ['--no-warnings'] });
    // A running statement gets the error. Otherwise the next one does, if the cause lasts.
    worker.on('error', () => {
      if (this.#worker === worker) this.#worker = undefined;
    });
    worker.unref();
    return worker;
  }

  async #run(request: Request): Promise<SqlValue[][]> {
    const worker = (this.#worker ??= this.#start());
    this.hasMore = false;
    worker.postMessage(request);
    worker.ref();
    const response = await nextResponse(worker);
    worker.unref();
    this.isTimed = response.isTimed === true;
    if ('rows' in response) {
      this.hasMore = response.hasMore === true;
      return response.rows;
    }
    const error = errorOfResponse(response);
    if (error instanceof AppError) throw error;
    // A worker remembers a module that it could not load.
    this.#worker = undefined;
    await worker.terminate();
    throw error;
  }
}
