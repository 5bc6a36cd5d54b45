// An operator's SELECT runs in a worker thread of a child process. No binding can interrupt a statement, so only the
// end of a process can stop a careless join. The node's own worker thread also stays free for the app's queries.
// The child enforces the limits of the result and of its memory itself, so that the node never receives too much.
import { spawn } from 'node:child_process';
import { AppError, DeadlineExceededError, OverloadedError, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { WorkerRead } from '../sql/app-database.js';
import { temporaryFolderEnv } from '../sql/temporary-files.js';
import {
  errorOfResponse,
  isResponse,
  type Request,
  type ThreadData,
  type ThreadError,
  threadProgram,
} from './thread.js';

/** @limit Reads of `raftctl app sql` that run at a time on a node. A further one is retried by its client. */
const MAX_PROCESSES = 2;
/** @limit Bytes of the rows that one `raftctl app sql` reads. Each value counts as 8 more. */
const MAX_RESULT_BYTES = 2 * 1024 * 1024;
/** @limit Bytes by which the child process of one `raftctl app sql` may grow. */
const MAX_MEMORY_BYTES = 192 * 1024 * 1024;
/** Milliseconds between two checks of the child's memory. */
const MEMORY_INTERVAL = 5;
/** Milliseconds between two checks whether the caller still waits. */
const POLL_INTERVAL = 50;

const OUT_OF_MEMORY: Pick<ThreadError, 'refused' | 'message'> = {
  refused: `a read that needs more than ${MAX_MEMORY_BYTES / 2 ** 20} MiB of memory`,
  message: 'aggregate fewer rows, or query a file of "raftctl app export"',
};

/**
 * The child's main thread runs no SQL, so it notices its own size and the end of its parent during any statement.
 * SQLite's `hard_heap_limit` would not do: it has no effect in better-sqlite3, which keeps no statistics of memory.
 */
const RELAY = `
  const { Worker } = require('node:worker_threads');
  const end = () => process.kill(process.pid, 'SIGKILL');
  const maxRss = process.memoryUsage.rss() + ${MAX_MEMORY_BYTES};
  setInterval(() => {
    if (process.memoryUsage.rss() > maxRss) process.send(${JSON.stringify(OUT_OF_MEMORY)}, end);
  }, ${MEMORY_INTERVAL});
  const worker = new Worker(process.argv[1], {
    workerData: JSON.parse(process.argv[2]),
    execArgv: ['--no-warnings'],
    resourceLimits: { maxYoungGenerationSizeMb: 16 },
  });
  worker.on('message', (response) => process.send(response));
  process.on('message', (request) => worker.postMessage(request));
  process.on('disconnect', end);`;

/** The reads of operators on one database. */
export class ProcessReads {
  readonly #module: string;
  readonly #data: string;
  /** For each process: a function that ends it, and resolves once it has released the database. */
  readonly #running = new Set<(error: Error) => Promise<void>>();

  constructor(module: string, file: string) {
    this.#module = module;
    this.#data = JSON.stringify({ module, file, access: 'read' } satisfies ThreadData);
  }

  /** Cancels all reads for work that needs no readers. The error is final, so that no retry blocks that work again. */
  async cancelAll(): Promise<void> {
    const message = 'the node has cancelled the read to empty its WAL or to close its database: repeat it later';
    await Promise.all([...this.#running].map((cancel) => cancel(new AppError('SQL_REFUSED', message))));
  }

  /** Starts a process, and ends it once it has given all rows or the query has no time left. */
  readonly add: WorkerRead = (sql, values, now, query, _call, shape = (row) => row) =>
    new Promise((resolve, reject) => {
      if (this.#running.size >= MAX_PROCESSES)
        throw new OverloadedError(`${MAX_PROCESSES} reads of operators run already`);
      const child = spawn(process.execPath, ['--input-type=commonjs', '--eval', RELAY, threadProgram(), this.#data], {
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
        serialization: 'advanced',
        env: {
          ...process.env,
          ...temporaryFolderEnv(this.#module),
          // A preloaded module of the app may listen on a port. Yarn's Plug'n'Play needs its own to find any module.
          ...(process.versions['pnp'] === undefined && { NODE_OPTIONS: '' }),
        },
      });
      const end = (error?: Error): void => {
        if (error !== undefined) reject(error);
        child.kill('SIGKILL');
      };
      const cancel = (error: Error): Promise<void> =>
        new Promise((ended) => {
          child.once('close', () => ended());
          end(error);
        });
      this.#running.add(cancel);
      const fail = (cause: unknown): void =>
        end(new UnavailableError(`this node cannot read its database: ${errorMessage(cause)}`, 'unknown'));
      const poll = setInterval(() => {
        if (query.timeLeft() <= 0)
          end(new DeadlineExceededError('not_applied', 'the read was cancelled at its timeout'));
      }, POLL_INTERVAL);
      child.on('error', fail).on('close', (code, signal) => {
        this.#running.delete(cancel);
        clearInterval(poll);
        fail(`its child process has ended with ${signal ?? code}`);
      });
      const rows: unknown[] = [];
      child.on('message', (response: unknown) => {
        if (!isResponse(response)) return;
        if (!('rows' in response)) {
          end(errorOfResponse(response));
          return;
        }
        for (const row of response.rows) rows.push(shape(row));
        if (response.hasMore === true) child.send({ page: 'next' } satisfies Request);
        else {
          resolve(rows);
          end();
        }
      });
      // A process that could not be started has no channel, and reports its error.
      if (child.connected)
        child.send({ sql, values, now, inPages: true, maxBytes: MAX_RESULT_BYTES } satisfies Request);
    });
}
