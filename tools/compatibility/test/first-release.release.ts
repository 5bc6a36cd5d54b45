// 885903f lacks most of the commands that `src/services.ts` uses, so its data has a test of its own.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster } from '../src/cluster.js';
import { FIXTURES, ROOT } from '../src/fixtures.js';

const FOLDER = path.join(FIXTURES, 'first-release');

/** Returns what the released build has printed last. */
async function open(cluster: Cluster, program: 'kvs' | 'lock'): Promise<string> {
  await cluster.load(path.join(FOLDER, `${program}.tgz`));
  await cluster.start(program, (id, dataDir) => [
    'serve',
    '--id',
    id,
    '--members',
    cluster.memberList,
    '--data-dir',
    dataDir,
  ]);
  return readFileSync(path.join(FOLDER, `${program}.txt`), 'utf8');
}

describe('the data directories of 885903f', function () {
  this.timeout(300_000);

  it('give kvs all its keys, and accept a write', async () => {
    await using cluster = await Cluster.create(ROOT);
    const keys = await open(cluster, 'kvs');
    expect(await cluster.run('kvs', ['range'])).to.equal(keys);
    await cluster.run('kvs', ['put', 'a', 'new']);
    expect(await cluster.run('kvs', ['range'])).to.equal(`a\tnew\n${keys}`);
  });

  it('give lock a fencing token above the last', async () => {
    await using cluster = await Cluster.create(ROOT);
    const last = Number(await open(cluster, 'lock'));
    expect(Number(await cluster.run('lock', ['run', 'job', '--', 'printenv', 'LOL_LOCK_TOKEN']))).to.be.above(last);
  });
});
