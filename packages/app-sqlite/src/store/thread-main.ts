// The program of a `Thread`.
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import type { ThreadData, ThreadRequest, ThreadResponse } from './thread.js';

/** Milliseconds between two checks of the main thread. */
const WATCH_INTERVAL = 2_000;

const { module, file, access, applying } = workerData as ThreadData;

/** Imports late, so that the thread costs a start of the node little. */
async function run({ sql, values, now }: ThreadRequest): Promise<ThreadResponse> {
  const { Connection } = await import('../sql/binding.js');
  const { Functions } = await import('../sql/functions.js');
  const { asAppError } = await import('../sql/errors.js');
  const { withExactErrors } = await import('../sql/exact-errors.js');
  let connection: InstanceType<typeof Connection> | undefined;
  try {
    connection = new Connection(module, file, access);
    connection.exec('PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON');
    new Functions(module, connection).use({ now });
    return { rows: withExactErrors(connection, sql, connection.all.bind(connection, sql, ...values)) };
  } catch (error) {
    const { message, code, errcode } = error as Error & { readonly code?: unknown; readonly errcode?: unknown };
    return { message, code, errcode, appCode: asAppError(error)?.appCode };
  } finally {
    connection?.close();
  }
}

let queue = Promise.resolve();
parentPort?.on('message', (request: ThreadRequest) => {
  queue = queue.then(async () => parentPort?.postMessage(await run(request)));
});

// A blocked main thread cannot log, and an operator needs the index to skip the entry.
let seen = 0;
let reported = 0;
setInterval(() => {
  const index = applying?.[0] ?? 0;
  if (index !== 0 && index === seen && index !== reported) {
    reported = index;
    writeSync(
      2,
      `${file}: the entry at index ${index} has blocked this node for over ${WATCH_INTERVAL} ms. ` +
        'If it never ends, skip it with "raftctl log skip": see docs/sqlite.md\n',
    );
  }
  seen = index;
}, WATCH_INTERVAL);
