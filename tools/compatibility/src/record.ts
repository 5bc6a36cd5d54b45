// Records the fixtures of a released commit: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Cluster, MEMBERS } from './cluster.js';
import { recordDocs } from './docs.js';
import { listExports } from './exports.js';
import { FIXTURES } from './fixtures.js';
import { type Service, SERVICES } from './services.js';

/** Has each node take a snapshot of each group, and drop the log before it. */
async function takeSnapshots(cluster: Cluster, { isSharded, hasOnlyCheckpoints = false }: Service): Promise<void> {
  const shards = isSharded ? await cluster.run('raftctl', ['shards', 'ls']) : '';
  const groups = new Set(['main', ...(isSharded ? ['directory'] : []), ...(shards.match(/shard-\d+/g) ?? [])]);
  for (const group of groups) {
    await cluster.run('raftctl', ['tune', '--group', group, '--all', 'compaction.trailingEntries=0']);
    if (hasOnlyCheckpoints) await cluster.run('kvs', ['defrag']);
    else
      for (const { url } of MEMBERS)
        await cluster.run('kvs', ['snapshot', 'now', '--wait', '--group', group, '--node', url]);
  }
}

async function recordData(checkout: string, service: Service, storage: string, into: string): Promise<void> {
  const file = path.join(into, 'data', `${service.name}-${storage}`);
  if (existsSync(`${file}.txt`)) return;
  await using cluster = await Cluster.create(checkout);
  await service.start(cluster, { storage });
  await service.fill(cluster);
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'm']);
  await takeSnapshots(cluster, service);
  await service.write(cluster);
  if (service.upgrade !== undefined) {
    await service.upgrade(cluster);
    await service.write(cluster);
  }
  // The log after the snapshots then has a move of keys too.
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'p']);
  const contents = await service.contents(cluster);
  const history = (await service.history?.(cluster)) ?? '';
  await cluster.stop();
  await cluster.save(`${file}.tgz`);
  // The backup comes last, because its snapshot could replace the log in the directories.
  if (service.backupTool !== undefined && storage === 'wal') {
    const backup = path.join(into, 'backups', service.name);
    await service.start(cluster);
    writeFileSync(`${backup}.txt`, await service.contents(cluster));
    await cluster.run(service.backupTool, ['snapshot', 'save', `${backup}.backup`]);
  }
  writeFileSync(`${file}.txt`, contents + history);
}

const [, , checkoutArg] = process.argv;
if (checkoutArg === undefined) {
  console.error('usage: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT');
  process.exit(2);
}
const checkout = path.resolve(checkoutArg);
const git = (...args: string[]): string => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).trimEnd();
const commit = git('rev-parse', 'HEAD').slice(0, 7);
const into = path.join(FIXTURES, commit);
for (const name of ['data', 'backups']) mkdirSync(path.join(into, name), { recursive: true });

// Each part is skipped if its last file exists. So a second run completes the first, and replaces no recording.
if (!existsSync(path.join(into, 'examples/docs/outputs.json'))) {
  for (const file of git('ls-files', 'examples/*.ts').split('\n'))
    cpSync(path.join(checkout, file), path.join(into, file));
  await recordDocs(checkout, commit);
}
if (!existsSync(path.join(into, 'exports.txt')))
  writeFileSync(path.join(into, 'exports.txt'), `${(await listExports(checkout)).lines.join('\n')}\n`);
for (const service of SERVICES)
  for (const storage of service.storages ?? ['wal']) await recordData(checkout, service, storage, into);
