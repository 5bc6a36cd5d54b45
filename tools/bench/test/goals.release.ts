// These benchmarks saturate a cluster, so their calls would time out beside other tests. See `tests.alone`.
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

/** A row with both figures, their ratio, both p99, and then `rest`. */
function row(what: string, rest = String.raw`\d+ / \d+`): RegExp {
  return new RegExp(String.raw`^\| ${what}( \| [\d.,]+){3}( \(.+\))? \| [\d.,]+ / [\d.,]+ \| ${rest} \|$`, 'gm');
}

function bench(...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...BRIEFLY, '--snapshots', '0', ...args], {
    encoding: 'utf8',
  });
  expect(status, stderr).to.equal(0);
  return stdout;
}

describe('--goals', function () {
  this.timeout(600_000);

  it('compares apps and kvs with a built checkout, and leaves no data', () => {
    const { path: data } = makeDataFolder(undefined, 'goals');
    const output = bench('--goals', 'older', '--against', REPO, '--data', data);
    expect(output.match(row('.+, concurrency (256|1)')), output).to.have.length(12);
    expect(output).to.include(` with Node ${process.version}`);
    expect(readdirSync(data)).to.deep.equal([]);
  });

  it('compares the latency at a fixed rate with etcd, over several snapshots', function () {
    if (etcdVersion() === undefined) this.skip();
    const output = bench('--goals', 'latency', '--rounds', '2', '--duration', '2');
    expect(output.match(row('.+, defaults', '0 / 0')), output).to.have.length(2);
    expect(output.match(row('.+, forced snapshots', '2 / 0')), output).to.have.length(2);
  });

  it('runs until the default settings have caused a snapshot', function () {
    if (etcdVersion() === undefined) this.skip();
    const output = bench('--goals', 'large', '--snapshots', '1', '--rounds', '2', '--duration', '4');
    expect(output).to.match(row('kvs with 16 KiB, concurrency 16', String.raw`[1-9]\d* / \d+`));
  });

  it('gives a module on SQLite its binding', () => {
    const module = fileURLToPath(new URL('../src/goals/apps/shop-sqlite.js', import.meta.url));
    const args = [MAIN, ...BRIEFLY, '--module', module, '--concurrency', '4'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(stdout, stderr).to.match(/^4 +app +\d/m);
  });

  it('measures the floor of kvs', function () {
    if (etcdVersion() === undefined) this.skip();
    expect(bench('--goals', 'floor')).to.include('| floor of kvs, concurrency 256 |');
  });

  it('compares calls with time limits and without', () => {
    expect(
      bench('--goals', 'limits').match(
        row('(writes|reads|1,000 rows of SQL), concurrency (256|16|1)', String.raw`\d+ / \d+`),
      ),
    ).to.have.length(5);
  });

  it('compares kvs with and without continuous backup', () => {
    expect(bench('--goals', 'archive')).to.match(row('kvs, concurrency 256'));
  });

  it('finds that an aged archive is merged, and that idle nodes only list it', () => {
    const output = bench('--archive-days', '1');
    expect(output).to.match(/^\| objects in the archive \| \d{2,3} \|/m);
    expect(output).to.match(/^\| requests to restore the worst point \| [1-4]\d\d \|/m);
    expect(output).to.match(/^\| idle \| 0 \| 0 \| [\d,]+ \| 0 \|$/m);
  });

  it('compares SQLite with PostgreSQL', function () {
    if (findPostgres() === undefined) this.skip();
    const rows = row('(shop, against .+|one upsert), concurrency 64', String.raw`\d+ / -`);
    expect(bench('--goals', 'postgres').match(rows)).to.have.length(3);
  });

  it("compares the realistic app with etcd's transaction, and with its put", function () {
    if (etcdVersion() === undefined) this.skip();
    const output = bench('--goals', 'realistic');
    expect(output).to.include("| lol | etcd's transaction |").and.include('| lol | etcd |');
    expect(output.match(row('realistic app, concurrency (256|1)')), output).to.have.length(4);
  });

  it('finds no idle runs of watches on SQLite', async () => {
    const costs = await watchCosts(parseOptions(BRIEFLY) as BenchOptions, 20, 2, 'rooms-sqlite');
    expect(costs.map(({ idleRuns }) => idleRuns)).to.deep.equal([0, 0]);
  });

  it('measures the delay of watches, and their idle runs', async () => {
    for (const { delay, idleRuns } of await watchCosts(parseOptions(BRIEFLY) as BenchOptions, 20, 2)) {
      expect(delay).to.be.above(0);
      expect(idleRuns).to.be.at.least(0);
    }
  });
});
