import { expect } from 'chai';
import { etcdVersion } from '../src/etcd/etcd-cluster.js';
import { type BenchOptions, parseOptions } from '../src/options.js';
import { footprintRows, rateRows } from '../src/writes/rows.js';
import { sqliteRestoreRows } from '../src/writes/sqlite-restore.js';
import { sqliteSizeRows } from '../src/writes/sqlite-size.js';

const OPTIONS = parseOptions(['--writes', 'all', '--duration', '1', '--warmup', '0', '--rounds', '1']) as BenchOptions;

describe('the costs of writes', () => {
  before(function () {
    if (etcdVersion() === undefined || process.platform !== 'linux') this.skip();
  });

  it('count the memory, the bytes written and the restart of kvs and etcd', async () => {
    const rows = await footprintRows(OPTIONS, { keys: 64, valueBytes: 16 * 1024, passes: 2 });
    expect(rows.map(({ what }) => what)).to.deep.equal([
      'kvs: MiB resident after 128 puts of 16 KiB',
      'kvs: MiB written for 128 puts of 16 KiB',
      'kvs: CPU seconds to restart after 128 puts of 16 KiB',
    ]);
    for (const { what, lol, etcd = NaN, ratio } of rows)
      expect(ratio, what)
        .to.equal(lol / etcd)
        .and.be.above(0);
    // The values alone are 2 MiB.
    for (const written of [rows[1]?.lol, rows[1]?.etcd]) expect(written).to.be.within(2, 20);
  });

  for (const sqliteBundle of [false, true])
    it(`count the memory and the restarts of an app in SQLite${sqliteBundle ? ', bundled' : ''}`, async () => {
      const rows = await sqliteSizeRows({ ...OPTIONS, sqliteMb: 2, sqliteBundle });
      expect(rows).to.have.length(3);
      for (const { what, lol } of rows) expect(lol, what).to.be.above(0);
    }).timeout(600_000);

  it('count the memory and the time of a restore', async () => {
    const rows = await sqliteRestoreRows({ ...OPTIONS, sqliteMb: 2 });
    expect(rows).to.have.length(2);
    for (const { what, lol } of rows) expect(lol, what).to.be.above(0);
  }).timeout(600_000);

  it('have a baseline, which writes each value to the log and to its file', async () => {
    const [, written] = await footprintRows(OPTIONS, { keys: 64, valueBytes: 16 * 1024, passes: 2 }, 'baseline');
    expect(written?.what).to.equal('baseline: MiB written for 128 puts of 16 KiB');
    expect(written?.lol).to.be.at.least(4);
  });

  it('compare the rates', async () => {
    const [row] = await rateRows(OPTIONS, { target: 'kvs', valueBytes: 256, concurrency: [4] });
    expect(row?.what).to.equal('kvs: puts/s of 256 B at concurrency 4');
    expect(row?.ratio).to.deep.equal(Number(row?.lol) / Number(row?.etcd));
  });
});
