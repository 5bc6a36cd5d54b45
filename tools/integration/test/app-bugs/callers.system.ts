import { DeclaredClient } from '@lolraft/app';
import { Watchdog } from '@lolraft/app/internal';
import { sqlite } from '@lolraft/app-sqlite';
import type { RaftClient } from '@lolraft/raft-client';
import { LocalCluster, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { describe, it } from 'mocha';

const app = defineApp({
  name: 'shop',
  state: sqlite('CREATE TABLE t (v)'),
  commands: { add: (db) => db.exec('INSERT INTO t VALUES (1)') },
  queries: { inWorker: (db) => db.prepare('SELECT v FROM t').allInWorker(), resolved: () => Promise.resolve(1) },
});

describe('the caller of a query that returns a promise', function () {
  this.timeout(120_000);

  it('continues without the time limit of that query', async () => {
    await using cluster = new LocalCluster();
    cluster.members = { n1: 'ws://127.0.0.1:0' };
    const node = cluster.adopt(await start({ ...cluster.options('n1'), app, sqlite: SQLITE_BINDING }));
    await node.commands.add();
    // Unlike the node's own client, a direct read gets its result within the microtasks of the query.
    const direct = { read: (request: Uint8Array) => node.raft.readAt(request, { level: 'local' }) };
    for (const query of Object.values(new DeclaredClient(app, direct as unknown as RaftClient).queries)) {
      await query();
      expect(Watchdog.shared.running).to.equal(undefined);
    }
  });
});
