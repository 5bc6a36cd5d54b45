import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { type Command, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { changesApp, numbers, ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, raftctl } from './support/cluster.js';
import { createFile } from './support/plain.js';

const UNSHARE = ['unshare', '--map-root-user', '--mount'] as const;
/** Leaves only the folder `$0` writable, of all those that SQLite tries. */
const READ_ONLY = `set -e; mount --bind "$0" "$0"; unset TMPDIR SQLITE_TMPDIR
  for dir in /usr /var/tmp /tmp; do mount --rbind $dir $dir; mount -o remount,bind,ro $dir; done
  cd /usr; test ! -w /tmp; exec "$@"`;
/** A query that sorts more than the cache holds. */
const SORT = `${numbers(3_000)} SELECT count(*) FROM
  (SELECT printf('%.10000c', 'x') || i AS text FROM n GROUP BY text)`;

/** Creates the folder, and returns a command of Node that can write only there. */
function readOnlyNode(folder: string): Command {
  mkdirSync(folder);
  return [...UNSHARE, 'sh', '-c', READ_ONLY, folder, process.execPath];
}

describe('a node on a read-only root file system', function () {
  this.timeout(120_000);

  before(function () {
    if (spawnSync(UNSHARE[0], [...UNSHARE.slice(1), 'true']).status !== 0) this.skip();
  });

  it('keeps the temporary files of SQLite in its folder, also after a restart, in a thread and in a child', async () => {
    await using cluster = await Cluster.of(1);
    const migrations = { '0000_rows': ROWS };
    const command = readOnlyNode(cluster.path('n1'));
    const app = changesApp(migrations);
    await using client = connect(app, Object.values(cluster.members), { timeout: 20_000, log: () => undefined });

    for (const start of [1, 2]) {
      await cluster.spawn('n1', BINDING, command, migrations);
      for (let i = 0; i < 6; i++)
        await client.commands.exec(`${numbers(50)} INSERT INTO t (v) SELECT printf('%.500c', 'x') FROM n`);
      // The statement journal of this update exceeds what SQLite keeps in memory.
      expect((await client.commands.run("UPDATE t SET v = 'y' || v")).changes).to.equal(300 * start);
      expect(await client.queries.inWorker(SORT)).to.deep.equal([[3_000]]);
      const flags = ['--endpoints', Object.values(cluster.members).join(), '--timeout', '60s'];
      expect(JSON.stringify(await raftctl('app', 'sql', SORT, ...flags))).to.include('3000');
      await cluster.stop('n1');
    }
  });

  it('has a folder for them once that of an import is deleted', async () => {
    await using cluster = await Cluster.of(1);
    const file = cluster.path('plain.db');
    createFile(file, `${ROWS}; INSERT INTO t (v) VALUES ('imported')`);
    await cluster.spawn('n1', BINDING, readOnlyNode(cluster.path('n1')), undefined, file);
    const options = { timeout: 20_000, log: () => undefined };
    await using client = connect(sqlApp(ROWS), Object.values(cluster.members), options);
    expect(await client.queries.read('SELECT v FROM t')).to.deep.equal([['imported']]);
    await until(() => !existsSync(cluster.path('n1', 'restore.partial')), 'the folder of the import is deleted');
    expect(await client.queries.read(SORT)).to.deep.equal([[3_000]]);
  });
});
