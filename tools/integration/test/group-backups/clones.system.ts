import { cpSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { until } from '@lolraft/tool-process-kit';
import { namesIn } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bucketArchive, S3_ENDPOINT } from '../archive/locations.js';
import {
  backup,
  backupsOf,
  cluster,
  createWithData,
  IDS,
  isListed,
  isSavedAgain,
  loseAllDisks,
  mainIsArchived,
  node,
  raftctl,
  read,
  restore,
  setMembers,
  startAll,
  succeeds,
  useCluster,
  write,
} from './support.js';

describe('the archive of a cluster with groups, and of its clone', function () {
  this.timeout(120_000);
  useCluster();

  it('gives each branch of a cloned archive its own groups, although main was idle when they were saved', async () => {
    const options = backup({ every: '500ms', prune: false });
    const move = (from: string, to: string): void => renameSync(cluster.path(from), cluster.path(to));
    const copy = (from: string, to: string): void =>
      cpSync(cluster.path(from), cluster.path(to), { recursive: true, filter: (file) => !/(lock|\.\w+)$/.test(file) });
    const live = async (value: string): Promise<void> => {
      await write('anna', value);
      await isSavedAgain('anna');
      await write('main', value);
      await loseAllDisks();
    };
    await startAll(backup());
    await createWithData('anna', 'bert');
    await until(() => backupsOf('anna').length > 0 && backupsOf('bert').length > 0, 'the first backups');
    await mainIsArchived();
    await cluster.stop('n1');
    cpSync(cluster.path('n1'), cluster.path('clone'), { recursive: true });
    // The original and the clone do not see each other's objects, as in the time before a leader's check.
    copy('archive', 'at-the-copy');
    await startAll(options);
    await live('original');
    move('archive', 'of-the-original');
    move('at-the-copy', 'archive');
    move('clone', 'n1');
    await startAll(options);
    await node().deleteGroup('bert');
    await isListed('bert', 'ended');
    await live('clone');
    copy('of-the-original', 'archive');

    const { said } = await raftctl('archive', 'verify', cluster.path('archive'));
    const restoreAndRead = async (...flags: string[]): Promise<unknown[]> => {
      await restore([cluster.path('archive'), ...flags]);
      const found = [
        await read('main'),
        await read('anna'),
        (await node().createGroup('bert')) && (await read('bert')),
      ];
      await loseAllDisks();
      return found;
    };
    const states: unknown[] = [];
    for (const [name] of said.matchAll(/[\w-]+@[\w-]+/g)) states.push(await restoreAndRead('--cluster', name));
    expect(states, said).to.have.deep.members([
      ['original', 'original', 'of bert'],
      ['clone', 'clone', false],
    ]);
    const common = /restore to before (\d+)/.exec(said)?.[1] ?? '';
    expect(await restoreAndRead('--before', common)).to.deep.equal(['', 'of anna', 'of bert']);
  });

  // This test needs an S3 server at LOL_S3_ENDPOINT.
  it('restores each group from a real bucket, and refuses the fork of a clone there', async function () {
    if (S3_ENDPOINT === '') this.skip();
    await using bucket = await bucketArchive();
    await using stack = new AsyncDisposableStack();
    const { env } = process;
    process.env = { ...env, ...Object.fromEntries(bucket.environment.map((each) => each.split('='))) };
    stack.defer(async () => {
      await Promise.all(IDS.map((id) => cluster.stop(id)));
      process.env = env;
    });
    const { archive, location: to } = bucket;
    const tenants = Array.from({ length: 10 }, (_, i) => `t${i}`);
    const options = backup({ to, every: '2s', prune: false });
    const live = async (value: string): Promise<void> => {
      await Promise.all(['main', ...tenants].map((group) => write(group, `${value} ${group}`)));
      const since = Date.now();
      const isNew = (name: string): boolean => Number.parseInt(path.posix.basename(name), 10) > since;
      // Wait for two new backups of each group, because the first may have been read before the write.
      await until(async () => {
        const saved = (await namesIn(archive, 'groups/')).filter((name) => /-\d+$/.test(name) && isNew(name));
        return tenants.every((group) => saved.filter((name) => name.includes(`/${group}/`)).length >= 2);
      }, 'new backups of all groups');
    };
    const restoredValues = async (...flags: string[]): Promise<string> => {
      await restore([to, ...flags]);
      const value = (await read('main')).replace(' main', '');
      for (const group of tenants) expect(await read(group, 'n2')).to.equal(`${value} ${group}`);
      await loseAllDisks();
      return value;
    };
    await setMembers(IDS);
    await startAll(options);
    await createWithData(...tenants);
    await live('common');
    await until(async () => (await namesIn(archive, 'verified/')).length > 0, 'main is archived');
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    for (const copy of ['original', 'clone'])
      for (const id of IDS) cpSync(cluster.path(id), cluster.path(`${copy}-${id}`), { recursive: true });
    await loseAllDisks();
    expect(await restoredValues()).to.equal('common');

    // The original and the clone do not see each other's objects, as in the time before a leader's check.
    const common = new Set(await namesIn(archive, ''));
    const hidden = new Map<string, Buffer>();
    for (const copy of ['original', 'clone']) {
      for (const name of (await namesIn(archive, '')).filter((each) => !common.has(each))) {
        hidden.set(name, await buffer(archive.get(name)));
        await archive.delete(name);
      }
      for (const id of IDS) renameSync(cluster.path(`${copy}-${id}`), cluster.path(id));
      await startAll(options);
      await live(copy);
      await loseAllDisks();
    }
    for (const [name, bytes] of hidden) await archive.put(name, [bytes]);
    expect((await raftctl('archive', 'verify', to)).code).to.equal(1);
    const starting = startAll({ bootstrap: 'manual' });
    const { code, said } = await raftctl('init', '--from', to);
    expect([code === 0, said.includes('has different logs')], said).to.deep.equal([false, true]);
    await Promise.all([succeeds('init'), starting]);
    await loseAllDisks();
    const values: string[] = [];
    for (const [name] of said.matchAll(/[\w-]+@[\w-]+/g)) values.push(await restoredValues('--cluster', name));
    expect(values, said).to.have.members(['original', 'clone']);
  }).timeout(300_000);

  it('prunes no group while the history has a part that may be of a clone', async () => {
    await startAll({ ...backup({ every: '200ms', keep: 2, logInterval: 1_000 }), groups: ['anna'] });
    const [first = ''] = await until(() => backupsOf('anna').length > 0 && backupsOf('anna').sort(), 'a backup');
    await until(() => !backupsOf('anna').includes(first), 'the pruning');
    const [index, history = ''] = [node().raft.status().appliedIndex, first.split(path.sep)[1]];
    const unknown = ['0'.repeat(16), index, Date.now(), 1, index].join('-');
    writeFileSync(path.join(cluster.path('archive'), 'log', history, unknown), '?');
    await isSavedAgain('anna');
    const [newest] = backupsOf('anna').sort().reverse();
    await until(() => backupsOf('anna').filter((name) => name > (newest ?? '')).length > 12, 'further backups');
    expect(backupsOf('anna')).to.include(newest);
  });
});
