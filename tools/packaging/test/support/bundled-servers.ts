// Programs for bundlers. Each adds 21 to a stored total, and prints the total. They are valid as JavaScript and as
// TypeScript, and take a port as their argument.

/** A node from `start` with a client, and then a composed node with gRPC, whose reflection is on by default. */
export const PLAIN_SERVER = `
import { setTimeout } from 'node:timers/promises';
import { openStorage } from '@lolraft/data-directory';
import { LOCK_PROTO } from '@lolraft/lock-client';
import { jsonCodec, RaftNode, typedApp } from '@lolraft/raft-core';
import { METRICS_PROTO } from '@lolraft/raft-metrics/service';
import { PROTO_FOLDER } from '@lolraft/raft-wire';
import { GrpcTransport } from '@lolraft/transport-grpc';
import { connect, defineApp, start } from 'lolraft';

// Keeps the modules that refer to files of their packages in the bundle.
globalThis.kept = [LOCK_PROTO, METRICS_PROTO, PROTO_FOLDER];
const listen = '127.0.0.1:' + process.argv[2];

async function started() {
  const app = defineApp({
    name: 'sum',
    state: () => ({ total: 0 }),
    commands: { add: (state, amount) => void (state.total += amount) },
    queries: { total: (state) => state.total },
  });
  const node = await start({ id: 'n1', members: { n1: 'ws://' + listen }, app });
  const client = connect(app, ['ws://' + listen]);
  await client.commands.add(21);
  console.log('started: ' + (await client.queries.total()));
  await client.close();
  await node.close();
}

async function composed() {
  let total = 0;
  const node = await RaftNode.start({
    id: 'n1',
    members: [{ id: 'n1', address: 'grpc://' + listen }],
    initial: 'new',
    cluster: { name: 'sum', token: 'test' },
    app: typedApp({ apply: (amount) => (total += amount), query: () => total, install() {} }, jsonCodec()),
    transport: new GrpcTransport({ listen }),
    storage: await openStorage('composed'),
  });
  while (node.status().role !== 'leader') await setTimeout(10);
  await node.write(21);
  console.log('composed: ' + (await node.read('total')));
  await node.close();
}

started().then(composed);
`;

/** Its query runs in a worker thread. */
export const SQLITE_SERVER = `
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, start } from 'lolraft';

const app = defineApp({
  name: 'sum',
  state: sqlite('CREATE TABLE amounts (amount INTEGER)'),
  commands: { add: (db, amount) => void db.prepare('INSERT INTO amounts VALUES (?)').run(amount) },
  queries: { total: (db) => db.prepare('SELECT sum(amount) AS total FROM amounts').allInWorker() },
});
const members = { n1: 'ws://127.0.0.1:' + process.argv[2] };
start({ id: 'n1', members, app, sqlite: 'better-sqlite3' }).then(async (node) => {
  await node.commands.add(21);
  console.log('total: ' + (await node.queries.total())[0].total);
  await node.close();
});
`;
