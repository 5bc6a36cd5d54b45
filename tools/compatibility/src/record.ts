// Records the fixtures of a released commit: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Cluster, MEMBERS } from './cluster.js';
import { listExports } from './exports.js';
import { FIXTURES, STORAGES } from './fixtures.js';
import { type Service, SERVICES } from './services.js';

/** Has each node take a snapshot of each group, and drop the log before it. */
async function takeSnapshots(cluster: Cluster, { isSharded }: Service): Promise<void> {
  const shards = isSharded ? await cluster.run('raftctl', ['shards', 'ls']) : '';
  const groups = new Set(['main', ...(isSharded ? ['directory'] : []), ...(shards.match(/shard-\d+/g) ?? [])]);
  for (const group of groups) {
    await cluster.run('raftctl', ['tune', '--group', group, '--all', 'compaction.trailingEntries=0']);
    for (const { url } of MEMBERS)
      await cluster.run('kvs', ['snapshot', 'now', '--wait', '--group', group, '--node', url]);
  }
}

async function recordData(checkout: string, service: Service, storage: string, into: string): Promise<void> {
  await using cluster = await Cluster.create(checkout);
  await service.start(cluster, storage);
  await service.fill(cluster);
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'm']);
  await takeSnapshots(cluster, service);
  await service.write(cluster);
  // The log after the snapshots then has a move of keys too.
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'p']);
  const file = path.join(into, `${service.name}-${storage}`);
  writeFileSync(`${file}.txt`, await service.contents(cluster));
  await cluster.stop();
  await cluster.save(`${file}.tgz`);
}

const [, , checkoutArg] = process.argv;
if (checkoutArg === undefined) {
  console.error('usage: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT');
  process.exit(2);
}
const checkout = path.resolve(checkoutArg);
const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: checkout, encoding: 'utf8' }).slice(0, 7);
const data = path.join(FIXTURES, commit, 'data');
mkdirSync(data, { recursive: true });
writeFileSync(path.join(FIXTURES, commit, 'exports.txt'), `${(await listExports(checkout)).join('\n')}\n`);
for (const service of SERVICES)
  await Promise.all(STORAGES.map((storage) => recordData(checkout, service, storage, data)));
