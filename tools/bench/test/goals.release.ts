import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { findPostgres } from '../src/goals/postgres.js';
import { watchCosts } from '../src/goals/watches.js';
import { type BenchOptions, parseOptions } from '../src/options.js';
import { etcdVersion } from '../src/etcd/etcd-cluster.js';

const MAIN = fileURLToPath(new URL('../src/main.js', import.meta.url));
const REPO = fileURLToPath(new URL('../../../..', import.meta.url));
const BRIEFLY = ['--duration', '1', '--warmup', '0', '--rounds', '1'];

function bench(...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...BRIEFLY, ...args], { encoding: 'utf8' });
  expect(status, stderr).to.equal(0);
  return stdout;
}

describe('--goals', function () {
  this.timeout(600_000);

  it('compares the realistic app with a built checkout, and leaves no data', () => {
    const { path: data } = makeDataFolder(undefined, 'goals');
    const output = bench('--goals', 'older', '--against', REPO, '--data', data);
    expect(output).to.match(/^\|---\|---\|---\|---\|\n\| writes\/s, concurrency 256( \| [\d.,]+){3} \|$/m);
    expect(readdirSync(data)).to.deep.equal([]);
  });

  it('compares the latency at a fixed rate with etcd, over several snapshots', function () {
    if (etcdVersion() === undefined) this.skip();
    expect(
      bench('--goals', 'latency', '--rounds', '6', '--duration', '0.2').match(
        /, p99 over 2 snapshots( \| [\d.,]+){3} \|$/gm,
      ),
    ).to.have.length(2);
  });

  it('measures the floors', () => {
    expect(bench('--goals', 'floors', '--against', REPO)).to.include('| floor, writes/s, concurrency 256 |');
  });

  it('compares a log of changes with one of calls', () => {
    expect(bench('--goals', 'changes').match(/^\| (realistic app|Drizzle|plain SQL) \|/gm)).to.have.length(6);
  });

  it('compares kvs with and without continuous backup', () => {
    expect(bench('--goals', 'archive')).to.match(/^\| kvs, concurrency 256( \| [\d.,]+){3} \|$/m);
  });

  it('finds that an aged archive is merged, and that idle nodes only list it', () => {
    const output = bench('--archive-days', '1');
    expect(output).to.match(/^\| objects in the archive \| \d{2,3} \|/m);
    expect(output).to.match(/^\| requests to restore the worst point \| [1-4]\d\d \|/m);
    expect(output).to.match(/^\| idle \| 0 \| 0 \| [\d,]+ \| 0 \|$/m);
  });

  it('compares SQLite with PostgreSQL', function () {
    if (findPostgres() === undefined) this.skip();
    expect(bench('--goals', 'postgres')).to.match(/^\| app on SQLite, concurrency 64( \| [\d.,]+){3} \|$/m);
  });

  it('measures the delay of watches, and their idle runs', async () => {
    for (const { delay, idleRuns } of await watchCosts(parseOptions(BRIEFLY) as BenchOptions, 20, 2)) {
      expect(delay).to.be.above(0);
      expect(idleRuns).to.be.at.least(0);
    }
  });
});
