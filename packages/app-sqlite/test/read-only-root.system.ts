import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import type { Command } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { changesApp, numbers, ROWS } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster } from './support/cluster.js';

const UNSHARE = ['unshare', '--map-root-user', '--mount'] as const;
/** Leaves only the folder `$0` writable, of all those that SQLite tries. */
const READ_ONLY = `set -e; mount --bind "$0" "$0"; unset TMPDIR SQLITE_TMPDIR
  for dir in /usr /var/tmp /tmp; do mount --rbind $dir $dir; mount -o remount,bind,ro $dir; done
  cd /usr; test ! -w /tmp; exec "$@"`;
/** It sorts more than the cache holds. */
const SORT = `${numbers(3_000)} SELECT count(*) FROM
  (SELECT printf('%.10000c', 'x') || i AS text FROM n GROUP BY text)`;

describe('a node on a read-only root file system', function () {
  this.timeout(120_000);

  it('keeps the temporary files of SQLite in its folder, also after a restart and in a thread', async function () {
    if (spawnSync(UNSHARE[0], [...UNSHARE.slice(1), 'true']).status !== 0) this.skip();
    await using cluster = await Cluster.of(1);
    const migrations = { '0000_rows': ROWS };
    const command: Command = [...UNSHARE, 'sh', '-c', READ_ONLY, cluster.path('n1'), process.execPath];
    mkdirSync(cluster.path('n1'));
    const app = changesApp(migrations);
    await using client = connect(app, Object.values(cluster.members), { timeout: 20_000, log: () => undefined });

    for (const start of [1, 2]) {
      await cluster.spawn('n1', BINDING, command, migrations);
      for (let i = 0; i < 6; i++)
        await client.commands.exec(`${numbers(50)} INSERT INTO t (v) SELECT printf('%.500c', 'x') FROM n`);
      // Its statement journal exceeds what SQLite keeps in memory.
      expect((await client.commands.run("UPDATE t SET v = 'y' || v")).changes).to.equal(300 * start);
      expect(await client.queries.inWorker(SORT)).to.deep.equal([[3_000]]);
      await cluster.stop('n1');
    }
  });
});
