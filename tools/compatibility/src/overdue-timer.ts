import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { buildCommit } from '@lolraft/tool-process-kit';
import { Cluster } from './cluster.js';
import { overdueTimer } from './services.js';

/** The commit of 0.2.0. Later builds leave its clusters at version 7, but raise their own to 8. */
const CREATOR = '2aeb85ef';

/** While this file exists, the clock of `alarm.mjs` is before the date of its timers. */
const pastMarker = (cluster: Cluster): string => cluster.file('past');

async function startInPast(cluster: Cluster): Promise<void> {
  writeFileSync(pastMarker(cluster), '');
  await overdueTimer.start(cluster);
}

async function assertVersion7(cluster: Cluster): Promise<void> {
  const versions = (await cluster.statuses()).map(({ clusterVersion }) => clusterVersion);
  assert.deepEqual(versions, [7]);
}

/**
 * Records a backup at cluster version 7 whose timers are overdue in any restore, and the keys that their effects then
 * had in the original cluster. From version 8 on, such keys are derived in another way.
 */
export async function recordOverdueTimer(checkout: string, file: string): Promise<void> {
  await using cluster = await Cluster.create(checkout, { size: 1 });
  const cwd = await buildCommit(CREATOR);
  // A cluster bundles all packages of its checkout.
  execFileSync('npm', ['exec', '--', 'tsc', '-b', 'packages/app-bridge'], { cwd });
  {
    await using creator = await Cluster.create(cwd, { size: 1 });
    await startInPast(creator);
    await creator.run('alarm.mjs', ['write', '1']);
    await creator.servers.terminate('n1');
    cpSync(creator.servers.node('n1').dataDir, cluster.servers.node('n1').dataDir, { recursive: true });
  }
  await startInPast(cluster);
  await cluster.run('alarm.mjs', ['write', '1']);
  await cluster.run('raftctl', ['snapshot', 'save', `${file}.backup`]);
  await assertVersion7(cluster);
  assert.equal(await cluster.run('alarm.mjs', ['timers']), '2\n');

  rmSync(pastMarker(cluster));
  await cluster.servers.restart('n1');
  const keys = await overdueTimer.contents(cluster);
  assert.match(keys, /^0 [\da-f-]{36}\n1 [\da-f-]{36}\n$/);
  await assertVersion7(cluster);
  writeFileSync(`${file}.txt`, keys);
}
