// The program of a `Thread`. It imports no other package: Node 20 opens all modules of one at the same time.
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { Connection } from '../sql/binding.js';
import { Functions } from '../sql/functions.js';
import { withRankErrorCode } from '../sql/rank-errors.js';
import type { ThreadData, ThreadError, ThreadRequest, ThreadResponse } from './thread.js';

/** Milliseconds between two checks of the main thread. */
const WATCH_INTERVAL = 2_000;

const { module, file, access, applying } = workerData as ThreadData;

function refused(what: string, reason: string): Error {
  return Object.assign(new Error(reason), { refused: what });
}

/** They stay open only during a transaction. */
let connection: Connection | undefined;
let functions: Functions | undefined;

function open(): [Connection, Functions] {
  if (connection !== undefined && functions !== undefined) return [connection, functions];
  connection = new Connection(module, file, access);
  connection.exec('PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON');
  functions = new Functions(module, connection, refused);
  for (const [text] of connection.all<[string]>('SELECT sql FROM sqlite_schema WHERE sql NOT NULL'))
    functions.addSchema(text);
  return [connection, functions];
}

function run({ sql, values, now }: ThreadRequest): ThreadResponse {
  try {
    const [connection, functions] = open();
    functions.use({ now });
    if (sql !== 'BEGIN' && sql !== 'COMMIT')
      return { rows: withRankErrorCode(connection, sql, () => functions.prepare(sql).all(...values)) };
    connection.exec(sql);
    return { rows: [] };
  } catch (error) {
    const { message, code, errcode, refused } = error as ThreadError;
    return { message, code, errcode, refused };
  } finally {
    if (connection?.inTransaction === false) {
      connection.close();
      connection = functions = undefined;
    }
  }
}

parentPort?.on('message', (request: ThreadRequest) => parentPort?.postMessage(run(request)));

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
