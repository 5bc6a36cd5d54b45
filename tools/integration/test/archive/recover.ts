import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { listBackups, listHistories } from '@lolraft/node/internal';
import { shardApp } from '@lolraft/sharding/declared';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePort, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';
import { after, before, it } from 'mocha';
import { bin } from '../support/shell.js';

const TIMEOUT = 180_000;
const app = defineApp({
  privateInputs: false,
  name: 'notes',
  state: () => ({ rows: new Table<string, boolean>() }),
  commands: { add: ({ rows }, key: string) => void rows.set(key, true) },
  queries: { has: ({ rows }, key: string) => rows.has(key) },
});
const sharded = shardApp(app, { add: (key) => key, has: (key) => key });

/** Runs raftctl, and returns its exit code followed by all output. */
function raftctl(...args: string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(process.execPath, [bin('raftctl'), ...args], (error, out, err) =>
      resolve(`${error?.code ?? 0} ${out}${err}`),
    );
  });
}

/** Defines the tests of a recovery in which n1 is down for the last write, and then n2 and n3 are lost. */
export function testRecovery({ hasShards }: { readonly hasShards: boolean }): void {
  const cluster = new LocalCluster();
  const archive = (): FsArchive => new FsArchive(cluster.path('archive'));
  const REFUSED = new RegExp(
    '^[1-9] .*has writes that this recovery drops: group main up to.*raftctl init --from.*--drop-archived' +
      (hasShards ? '(?!.*archive log)' : '.*archive log'),
    's',
  );
  const offline = (into: string, ...flags: string[]): Promise<string> =>
    raftctl('recover', cluster.path('n1'), '--into', cluster.path(into), '--yes-i-know', ...flags);

  async function startNode(id: string, more: { folder?: string; clusterId?: string } = {}) {
    const backup = {
      to: archive().location,
      logInterval: 50,
      every: hasShards ? '500ms' : '24h',
      keep: 1_000,
    } as const;
    const options = { ...cluster.options(id), backup, ...more };
    return cluster.adopt(hasShards ? await start({ ...options, app: sharded }) : await start({ ...options, app }));
  }

  async function archived(key: string): Promise<void> {
    // The next backup may have begun before the write.
    const goal = hasShards ? (await listBackups(archive())).length + 2 : 1;
    await until(async () => (await listBackups(archive())).length >= goal, 'a backup');
    if (!hasShards && key !== 'first')
      await until(async () => (await raftctl('archive', 'log', archive().location)).includes(`"${key}"`), 'the log');
  }

  before(async function () {
    this.timeout(TIMEOUT);
    for (const id of ['n1', 'n2', 'n3']) cluster.members[id] = `ws://127.0.0.1:${await freePort()}`;
    const [n1, n2] = await Promise.all([startNode('n1'), startNode('n2'), startNode('n3')]);
    await n1.commands.add('first');
    await archived('first');
    await cluster.stop('n1');
    await n2.commands.add('last');
    await archived('last');
    await Promise.all(['n2', 'n3'].map((id) => cluster.stop(id)));
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('makes no directory without consent', async () => {
    expect(await offline('refused')).to.match(REFUSED);
    expect(existsSync(cluster.path('refused'))).to.equal(false);
  }).timeout(TIMEOUT);

  it('goes on without an archive that it cannot read only with consent', async () => {
    const unread = (...flags: string[]) => offline('unread', '--archive', cluster.path('n1', 'cluster-name'), ...flags);
    expect(await unread()).to.match(/^[1-9] .*cannot be read.*--drop-archived/s);
    expect(existsSync(cluster.path('unread'))).to.equal(false);
    expect(await unread('--drop-archived')).to.match(/^0 .*cannot be read/s);
  }).timeout(TIMEOUT);

  it('makes a directory with consent, whose history names its parent', async () => {
    const [parent] = await listBackups(archive());
    const [, clusterId = ''] = /^0 .*is now cluster (\w+)/s.exec(await offline('new', '--drop-archived')) ?? [];
    await using _ = await startNode('n1', { folder: cluster.path('new'), clusterId });
    const hasChild = async (): Promise<boolean> =>
      (await listHistories(archive(), undefined)).some(({ record }) => record?.parent?.history === parent?.history);
    await until(hasChild, 'the record of the new history');
  }).timeout(TIMEOUT);

  it('recovers a running survivor only with consent', async () => {
    const { queries } = await startNode('n1');
    const command = ['recover', '--host', 'n2,n3', '--yes-i-know', '--endpoints', cluster.members['n1'] ?? ''];
    expect(await raftctl(...command)).to.match(REFUSED);
    expect(await raftctl(...command, '--drop-archived')).to.match(/^0 .*They stay in its history/s);
    expect([await queries.has('first'), await queries.has('last')]).to.deep.equal([true, false]);
  }).timeout(TIMEOUT);
}
