import path from 'node:path';
import { sqlite } from '@lolraft/app-sqlite';
import { shardApp } from '@lolraft/sharding/declared';
import { freePort, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { filesWith } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { defineApp, RocksStorage, start } from 'lolraft';
import { describe, it } from 'mocha';
import { compact, newFolder, NOTES, ON_SQLITE, QUIET, SHORT_SESSIONS, TEXT } from './support/erasure.js';
import { blocksOf } from './support/pages/pages.js';

describe('raftctl compact', function () {
  this.timeout(120_000);

  it('erases deleted text from the database, the log, snapshots and cached responses', async () => {
    using folder = newFolder();
    const n1 = `ws://127.0.0.1:${await freePort()}`;
    await using node = await start({
      id: 'n1',
      members: { n1 },
      app: ON_SQLITE,
      folder: folder.path,
      sqlite: SQLITE_BINDING,
      ...QUIET,
    });
    await until(
      async () => (await Promise.allSettled([node.raft.tune(SHORT_SESSIONS)]))[0].status === 'fulfilled',
      'short sessions',
    );
    await node.commands.add(['a', TEXT]);
    await node.raft.takeSnapshot();
    await node.commands.remove('a');
    expect(filesWith(folder.path, TEXT).join()).to.include('app.db');
    expect((await compact(n1)).stdout).to.include('n1: compacted and erased');
    expect(filesWith(folder.path, TEXT)).to.deep.equal([]);
    expect(await node.commands.add(['b', 'public'])).to.equal('public');
  });

  it('erases all else, but does not say so, until an R-tree with deleted rows is created again', async () => {
    using folder = newFolder();
    const n1 = `ws://127.0.0.1:${await freePort()}`;
    const schema = 'CREATE VIRTUAL TABLE places USING rtree(id, west, east, south, north); CREATE TABLE names (name)';
    const open = (more: Record<string, string>) => {
      const app = defineApp({
        name: 'places',
        state: sqlite({ schema, ...more }),
        commands: { exec: (db, sql: string) => db.exec(sql) },
      });
      return start({ id: 'n1', members: { n1 }, app, folder: folder.path, sqlite: SQLITE_BINDING, ...QUIET });
    };
    // The row's id has these bytes, so that a search of the files finds it in the node of the R-tree.
    const ID = 'zprivate';
    {
      await using node = await open({});
      await until(
        async () => (await Promise.allSettled([node.raft.tune(SHORT_SESSIONS)]))[0].status === 'fulfilled',
        'short sessions',
      );
      await node.commands.exec(`INSERT INTO places VALUES (0x${Buffer.from(ID).toString('hex')}, 1, 2, 3, 4)`);
      await node.commands.exec(`INSERT INTO names VALUES ('${TEXT}')`);
      await node.raft.takeSnapshot();
      await node.commands.exec('DELETE FROM places; DELETE FROM names');
      const { ok, stdout } = await compact(n1);
      expect(stdout).to.match(/n1: compacted, but NOT ERASED: .* R-tree places/);
      expect([ok, filesWith(folder.path, TEXT)]).to.deep.equal([false, []]);
      expect(filesWith(folder.path, ID).join()).to.include('app.db');
    }
    const remedy = blocksOf('docs/reference/erasure.md').find(({ language }) => language === 'sql')!;
    await using node = await open({ again: remedy.text });
    await node.commands.exec('DELETE FROM places');
    expect((await compact(n1)).stdout).to.include('n1: compacted and erased');
    expect(filesWith(folder.path, ID)).to.deep.equal([]);
  });

  it('fails for a storage that cannot erase, unless it is only to drop the log', async () => {
    using folder = newFolder();
    const n1 = `ws://127.0.0.1:${await freePort()}`;
    const storage = Object.assign(await RocksStorage.open(path.join(folder.path, 'own')), {
      eraseCompacted: undefined,
    });
    const options = { id: 'n1', members: { n1 }, folder: folder.path, storage, ...QUIET };
    await using node = await start({ ...options, app: NOTES });
    await until(
      async () => (await Promise.allSettled([node.raft.tune(SHORT_SESSIONS)]))[0].status === 'fulfilled',
      'short sessions',
    );
    await node.commands.add(['a', TEXT]);
    const { ok, stdout } = await compact(n1);
    expect(stdout).to.match(/NOT ERASED: its storage cannot erase.*--no-erase/s);
    expect([ok, (await compact(n1, '--no-erase')).ok]).to.deep.equal([false, true]);
  });

  it('erases it from shards, also from the group that its key has left', async () => {
    using folder = newFolder();
    const n1 = `ws://127.0.0.1:${await freePort()}`;
    const app = shardApp(NOTES, { add: ([id]) => id, remove: (id) => id, has: (id) => id });
    await using node = await start({ id: 'n1', members: { n1 }, app, folder: folder.path, ...QUIET });
    await node.commands.add(['a', 'public']);
    await node.commands.add(['z', TEXT]);
    await node.admin.split('m');
    for (const group of node.host.groups.values()) {
      await until(() => group.isLeader, 'a leader');
      await group.tune(new Map(Object.entries(SHORT_SESSIONS)));
      await group.takeSnapshot();
    }
    await node.commands.remove('z');
    expect(filesWith(folder.path, TEXT)).not.to.deep.equal([]);
    expect((await compact(n1)).stdout).to.include('n1: compacted and erased');
    expect(filesWith(folder.path, TEXT)).to.deep.equal([]);
    expect(await node.queries.has('a')).to.equal(true);
  });
});
