// Records the fixtures of a released commit: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT [PATTERN]
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ARCHIVED, awaitArchive, recordArchive } from './archives.js';
import { Cluster, MEMBERS } from './cluster.js';
import { recordDocs } from './docs.js';
import { FIXTURES } from './fixtures.js';
import { recordOverdueTimer } from './overdue-timer.js';
import type { Scenario } from './scenario.js';
import { SCENARIOS } from './scenarios.js';
import { overdueTimer, type Service, SERVICES } from './services.js';
import { takeSnapshots } from './snapshots.js';

async function recordData(checkout: string, service: Service, storage: string, into: string): Promise<void> {
  const file = path.join(into, 'data', `${service.name}-${storage}`);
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
  // A second split puts a move of keys into the log after the snapshots too.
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

async function recordScenario(checkout: string, scenario: Scenario, release: string): Promise<void> {
  const { name, service, tls = false } = scenario;
  const file = path.join(FIXTURES, release, 'scenarios', name);
  await using cluster = await Cluster.create(checkout, scenario);
  await scenario.install?.(cluster, release);
  if (tls) {
    await cluster.certify();
    await Promise.all(MEMBERS.map(({ id }) => cluster.certify(id)));
  }
  await (scenario.create ?? service.start)(cluster);
  await service.fill(cluster);
  await scenario.arrange?.(cluster);
  await service.write(cluster);
  const contents = await service.contents(cluster);
  if (scenario.archive !== undefined) await awaitArchive(cluster, service);
  await (scenario.stop === undefined ? cluster.stop() : scenario.stop(cluster));
  await scenario.inspect?.(cluster);
  await cluster.save(`${file}.tgz`);
  writeFileSync(`${file}.txt`, contents);
}

const [, , checkoutArg, pattern = ''] = process.argv;
if (checkoutArg === undefined) {
  console.error('usage: node tools/compatibility/dist/src/record.js BUILT_CHECKOUT [PATTERN]');
  process.exit(2);
}
const checkout = path.resolve(checkoutArg);
const git = (...args: string[]): string => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).trimEnd();
const commit = git('rev-parse', 'HEAD').slice(0, 7);
const into = path.join(FIXTURES, commit);
for (const name of ['data', 'backups', 'archives', 'scenarios']) mkdirSync(path.join(into, name), { recursive: true });

// Each part is skipped if its last file exists. So a second run completes the first, and replaces no recording.
const isDue = (file: string): boolean => new RegExp(pattern).test(file) && !existsSync(path.join(into, file));
if (isDue('examples/docs/outputs.json')) {
  for (const file of git('ls-files', 'examples/*.ts').split('\n'))
    cpSync(path.join(checkout, file), path.join(into, file));
  await recordDocs(checkout, commit);
}
for (const service of SERVICES)
  for (const storage of service.storages ?? ['wal'])
    if (isDue(`data/${service.name}-${storage}.txt`)) await recordData(checkout, service, storage, into);
if (isDue(`backups/${overdueTimer.name}.txt`))
  await recordOverdueTimer(checkout, path.join(into, 'backups', overdueTimer.name));
for (const service of ARCHIVED)
  if (isDue(`archives/${service.name}.json`))
    await recordArchive(checkout, service, path.join(into, 'archives', service.name));
if (isDue('starter.tgz')) git('archive', '--output', path.join(into, 'starter.tgz'), 'HEAD:starter');
for (const scenario of SCENARIOS)
  if (isDue(`scenarios/${scenario.name}.txt`)) await recordScenario(checkout, scenario, commit);
