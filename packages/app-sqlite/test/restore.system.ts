import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mock } from 'node:test';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { DumpReader } from '../src/store/dump.js';
import { changesApp, numbers, ROWS } from './support/app.js';
import { Cluster, failure, raftctl } from './support/cluster.js';

/** Inserts rows that fill more than one chunk of a backup's file. */
const FILL = `${numbers(3_000)} INSERT INTO t (v) SELECT format('%0300d', i) FROM n`;
const ALL = 'SELECT id, v FROM t ORDER BY v';
const SECRET = 'a deleted secret';
/** Rows of the backup that the log deletes or changes: some between others, and some that fill their own pages. */
const SECRET_ROWS = 'id % 7 = 0 OR id % 11 = 0 OR id BETWEEN 1000 AND 1200';

/** The databases in a node's directory. */
function databases(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.db')).map((name) => name.replaceAll('\\', '/'));
}

describe('a restore on SQLite', function () {
  this.timeout(120_000);
  let old: Cluster;
  let rows: unknown;
  let [archive, backup] = ['', ''];

  before(async () => {
    old = await Cluster.of(1);
    [archive, backup] = [old.path('archive'), old.path('backup')];
    const first = await old.start('n1');
    await first.commands.sql(FILL);
    await first.commands.sql(`UPDATE t SET v = v || '${SECRET}' WHERE ${SECRET_ROWS}`);
    const node = await old.start('n1', { backup: { to: archive, logInterval: 20 } });
    await until(() => raftctl('archive', 'verify', archive).then(Boolean, () => false), 'the first backup');
    await node.commands.sql("UPDATE t SET v = 'changed ' || id WHERE id % 11 = 0");
    await node.commands.later({ now: `DELETE FROM t WHERE v LIKE '%${SECRET}'`, then: 'SELECT 1' });
    rows = await node.queries.read(ALL);
    await raftctl('snapshot', 'save', backup, '--endpoints', node.raft.address);
    await old.stop('n1');
  });
  after(() => old[Symbol.asyncDispose]());
  afterEach(() => mock.restoreAll());

  for (const source of ['archive', 'backup', 'raftctl init'] as const)
    it(`builds its database once, which a restart accepts: ${source}`, async () => {
      await using cluster = await Cluster.of(1);
      const builds = mock.method(DumpReader.prototype, 'finish').mock;
      const options = { archive: { restore: { from: archive } }, backup: { restore: backup } };
      const starting = cluster.start('n1', source === 'raftctl init' ? { bootstrap: 'manual' } : options[source]);
      if (source === 'raftctl init') await raftctl('init', '--from', archive, '--endpoints', cluster.members['n1']!);
      const node = await starting;
      expect(await node.queries.read(ALL)).to.deep.equal(rows);
      expect(builds.callCount()).to.equal(1);
      expect(databases(cluster.path('n1'))).to.deep.equal(['state/main/app.db']);
      await node.commands.sql("INSERT INTO t (v) VALUES ('new')");

      await cluster.stop('n1');
      writeFileSync(cluster.path('n1', 'state/main/restored.db'), 'left by a crash');
      const again = await cluster.start('n1');
      expect(await again.queries.read(ALL)).to.deep.equal([...(rows as unknown[]), [3_001, 'new']]);
      expect((await again.status()).effects).to.equal(1);
      expect(builds.callCount()).to.equal(1);
      expect(databases(cluster.path('n1'))).to.deep.equal(['state/main/app.db']);
    });

  it('leaves no bytes of the rows that the log of its archive has deleted or changed', async () => {
    await using cluster = await Cluster.of(1);
    await cluster.start('n1', { restore: { from: archive } });
    await cluster.stop('n1');
    const hasSecret = (each: Cluster): boolean => readFileSync(each.path('n1', 'state/main/app.db')).includes(SECRET);
    expect([old, cluster].map(hasSecret)).to.deep.equal([true, false]);
  });

  it('leaves no database if it is refused after its trial', async () => {
    await using cluster = await Cluster.of(1);
    const next = changesApp({ schema: ROWS, clear: 'DELETE FROM t' });
    const restore = { from: archive, migrate: false };
    expect(await failure(cluster.start('n1', { restore }, next))).to.include('--migrate');
    expect(databases(cluster.path('n1'))).to.deep.equal([]);
  });
});
