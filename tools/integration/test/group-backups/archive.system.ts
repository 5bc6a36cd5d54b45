import { rejects } from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import { findRestorePoint } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { makeLeader, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { start } from 'lolraft';
import { describe, it } from 'mocha';
import {
  archived,
  backup,
  backupsOf,
  cluster,
  createWithData,
  expectIncomplete,
  IDS,
  isListed,
  isSavedAgain,
  loseAllDisks,
  mainIsArchived,
  node,
  raftctl,
  read,
  register,
  restore,
  setMembers,
  startAll,
  succeeds,
  unsavable,
  useCluster,
  write,
} from './support.js';

describe('the archive of a cluster with groups', function () {
  this.timeout(120_000);
  useCluster();

  it('reports a group that cannot be saved, saves the others, and never brings it back empty', async () => {
    unsavable.add('bad');
    await startAll(backup());
    await createWithData('bad', 'good');
    expect((await raftctl('snapshot', 'save', cluster.path('file'))).said).to.include('group bad cannot be saved');
    expect(readdirSync(cluster.path('.')).filter((name) => name.includes('file'))).to.deep.equal([]);
    const warns = async (): Promise<boolean> =>
      /gets no backup of group bad, because of [A-Z_]+: read the log/.test((await raftctl('status')).said);
    await until(warns, 'status warns');
    expect((await raftctl('status')).said).not.to.match(/secret|deleteGroup/);
    expect(backupsOf('good')).not.to.have.length(0);
    await loseAllDisks();
    const verified = await raftctl('archive', 'verify', cluster.path('archive'));
    expect([verified.code, verified.said.includes('no backup of group bad')]).to.deep.equal([1, true]);
    const init = ['init', '--from', cluster.path('archive')];
    const [first] = await Promise.all([raftctl(...init), startAll({ bootstrap: 'manual' })]);
    for (const { code, said } of [first, await raftctl(...init)]) {
      expect(code, said).not.to.equal(0);
      expect(said).to.match(/missing groups: bad$[^]*createGroup[^]*complete-restore/m);
    }
    expect(await node().group('good').read(new Uint8Array())).to.be.instanceOf(Uint8Array);
    const [refused] = await Promise.allSettled([node().createGroup('bad', { timeout: 300 })]);
    expect(refused).to.nested.include({ 'reason.code': 'UNAVAILABLE' });
    await succeeds('complete-restore', '--yes');
    await succeeds(...init);
    expect(await node().createGroup('bad')).to.equal(true);
  });

  it('misses a group that was lost before its first backup, but none that began after the point', async () => {
    const from = cluster.path('archive');
    await startAll({ ...backup(), groups: ['anna'] });
    await until(() => backupsOf('anna').length > 0, 'the first backup');
    await mainIsArchived();
    const before = String((await write('main', 'point')).index + 1);
    const at = new Date().toISOString();
    await cluster.stop('n1');
    // The node runs without backups here, so the archive learns of the group `brief` only after its deletion.
    await startAll();
    await createWithData('brief');
    await node().deleteGroup('brief');
    await cluster.stop('n1');
    await startAll(backup({ logInterval: 5_000 }));
    await isListed('brief', 'ended');
    await createWithData('young');
    const restoreYoung = cluster.path('young.backup');
    await succeeds('snapshot', 'save', restoreYoung, '--group', 'young');
    await loseAllDisks();
    for (const name of backupsOf('young')) rmSync(path.join(from, name));

    for (const point of [
      ['--at', at],
      ['--before', before],
    ]) {
      expect(await restore([from, ...point])).not.to.include('complete-restore');
      expect(await node().createGroup('brief')).to.equal(true);
      await loseAllDisks();
    }
    await startAll(backup({ restoreIfEmpty: true }));
    const fails = async (): Promise<boolean> => {
      const { code, said } = await raftctl('status');
      return code !== 0 && said.includes('had no backup of group young');
    };
    await until(fails, 'status has an error');
    expect([await read('main'), await read('anna'), node().health().ready]).to.deep.equal(['point', '', true]);
    await node().createGroup('young', { restore: restoreYoung });
    expect(await succeeds('complete-restore', '--yes')).not.to.include('young');
    expect(await read('young')).to.equal('of young');
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
  });

  it('covers the first writes of a group that follow its first backup', async () => {
    await startAll({ ...backup({ logInterval: 3_000 }), groups: ['anna', 'idle'] });
    await until(() => backupsOf('anna').length > 0, 'the first backup');
    await write('anna', 'first');
    await until(() => backupsOf('anna').length > 1, 'the second backup');
    await mainIsArchived();
    await loseAllDisks();
    expect(backupsOf('idle')).to.have.length(1);
    await restore([cluster.path('archive')]);
    expect(await read('anna')).to.equal('first');
  });

  it('ends a restore to a date at that date if main was idle, whatever is lost later', async () => {
    const from = cluster.path('archive');
    await startAll(backup({ every: '500ms', prune: false }));
    await createWithData('anna');
    await mainIsArchived();
    await isSavedAgain('anna');
    await cluster.stop('n1');
    await startAll(backup());
    await createWithData('bert');
    await until(() => backupsOf('bert').length > 0, 'the backup of bert');
    const at = new Date();
    await until(() => Date.now() > at.getTime(), 'a later date');
    await node().deleteGroup('anna');
    await isListed('anna', 'ended');
    const earlier = archived(/^log/);
    await write('main', 'lost');
    const lost = await until(() => archived(/^log/).find((name) => !earlier.includes(name)), 'a segment');
    await write('main', 'last');
    await loseAllDisks();
    rmSync(path.join(from, lost));
    // The lost commands of a declared app could have dates before that of the last entry.
    const archive = new FsArchive(cluster.path('of-an-app'));
    cpSync(from, cluster.path('of-an-app'), { recursive: true });
    const search = { onProgress: () => undefined, warn: () => undefined };
    const { history } = await findRestorePoint(archive, { at }, search);
    const record = JSON.stringify({ format: 1, date: 0, app: 'shop' });
    await archive.put(`histories/${history}/${'f'.repeat(32)}`, [Buffer.from(`${crc32(record)} ${record}\n`)]);
    await rejects(findRestorePoint(archive, { at }, search), { code: 'CORRUPTION' });
    await restore([from, '--at', at.toISOString()]);
    expect([await read('main'), await read('anna')]).to.deep.equal(['', 'of anna']);
  });

  it('restores one point for members that read an archive at different times', async () => {
    await startAll({ ...backup(), groups: ['anna'] });
    await until(() => backupsOf('anna').length > 0, 'the first backup');
    await mainIsArchived();
    await write('main', 'first');
    await cluster.stop('n1');
    const [from, later] = [cluster.path('live'), cluster.path('archive')];
    cpSync(later, from, { recursive: true });
    await startAll(backup());
    await write('main', 'second');
    await node().deleteGroup('anna');
    await createWithData('bert');
    await until(() => backupsOf('bert').length > 0, 'the later backup');
    await isListed('anna', 'ended');
    await loseAllDisks();
    await setMembers(IDS);
    const startOne = async (id: string) =>
      cluster.adopt(
        await start({ ...cluster.options(id), cluster: 'copy', app: register, groups: [], restore: { from } }),
      );
    const first = startOne('n1');
    await until(() => cluster.output.includes('n1 restores it'), 'n1 has read the archive');
    cpSync(later, from, { recursive: true });
    await Promise.all([first, startOne('n2'), startOne('n3')]);
    expect(await node('n2').createGroup('bert')).to.equal(true);
    expect([await read('main', 'n2'), await read('anna', 'n3'), await read('bert')]).to.deep.equal(['first', '', '']);
  });

  it('misses the groups of a lost folder, of a lost log, and with swapped files', async () => {
    await startAll(backup());
    await mainIsArchived();
    await createWithData('anna', 'bert');
    await until(() => backupsOf('anna').length > 0 && backupsOf('bert').length > 0, 'the backups');
    await loseAllDisks();
    const copy = cluster.path('copy');
    // A group whose write came after its first backup has a second one.
    for (const group of ['anna', 'bert'])
      for (const name of backupsOf(group).sort().slice(0, -1)) rmSync(path.join(cluster.path('archive'), name));
    const [anna = '', bert = ''] = ['anna', 'bert'].map((group) => path.join(copy, backupsOf(group)[0] ?? ''));
    const remove = (folder: string) => () => rmSync(path.resolve(copy, folder), { recursive: true });
    const swap = (): void => {
      const bytes = readFileSync(anna);
      renameSync(bert, anna);
      writeFileSync(bert, bytes);
    };
    for (const [harm, cause] of [
      [remove(path.dirname(anna)), /no backup of group anna/],
      [remove('groups'), /no backup of .*anna.*bert/],
      [remove('log'), /no backup of .*anna.*bert/],
      [remove('all-groups'), /no intact list/],
      [swap, /no backup of .*anna.*bert/],
    ] as const) {
      rmSync(copy, { recursive: true, force: true });
      cpSync(cluster.path('archive'), copy, { recursive: true });
      harm();
      await expectIncomplete(copy, cause);
      await loseAllDisks();
    }
  });

  it('warns of a leader without the option groups, and doubts a restore of its term', async () => {
    await setMembers(IDS);
    await startAll({ ...backup(), groups: ['anna'] });
    await until(() => backupsOf('anna').length > 0, 'the backup');
    await mainIsArchived();
    await cluster.stop('n3');
    cluster.adopt(await start({ ...cluster.options('n3'), cluster: 'tenants', app: register, ...backup() }));
    await makeLeader(node().client, 'n3' as never);
    await until(async () => (await raftctl('status')).said.includes('n3 leads main, and saves no other'), 'a warning');
    for (const id of IDS) await cluster.stop(id);
    await loseAllDisks();
    await expectIncomplete(cluster.path('archive'), /has not saved the groups/);
    await succeeds('complete-restore', '--yes');
    await succeeds('init', '--from', cluster.path('archive'));
  });

  it('lists the last creation and deletion at an orderly stop', async () => {
    await startAll();
    await createWithData('gone');
    await cluster.stop('n1');
    await startAll(backup({ logInterval: 60_000 }));
    await mainIsArchived();
    await node().deleteGroup('gone');
    await createWithData('young');
    await loseAllDisks();
    await expectIncomplete(cluster.path('archive'), /no backup of group young/);
    await succeeds('complete-restore', '--yes');
    expect(await node().createGroup('gone')).to.equal(false);
    // A group that ended in the old cluster does not count as lost in the restored one.
    expect(await succeeds('snapshot', 'save', cluster.path('file'))).not.to.include('gone');
  });

  it('is complete after each orderly stop, at once or one by one', async () => {
    await setMembers(IDS);
    const options = { ...backup(), groups: ['anna'] };
    await startAll(options);
    await until(() => backupsOf('anna').length > 0, 'the backup');
    await mainIsArchived();
    for (const order of [
      [IDS],
      [IDS],
      [IDS],
      [['n1'], ['n2'], ['n3']],
      [['n3'], ['n2', 'n1']],
      [['n1', 'n2'], ['n3']],
    ]) {
      await makeLeader(node().client, 'n1' as never);
      await write('main', 'last');
      for (const ids of order) await Promise.all(ids.map((id) => cluster.stop(id)));
      await succeeds('archive', 'verify', cluster.path('archive'));
      await startAll(options);
    }
    await loseAllDisks();
    expect(await restore([cluster.path('archive')])).not.to.include('complete-restore');
  });

  it('reports a lost group as missing until it is deleted', async () => {
    await setMembers(IDS);
    await startAll();
    await node('n3').createGroup('far', { members: ['n3'] });
    await cluster.stop('n3');
    await succeeds('remove', 'n3', '--group', 'main', '--drop-groups');
    await Promise.all(['n1', 'n2'].map((id) => cluster.stop(id)));
    const { n3: _, ...members } = cluster.members;
    cluster.members = members;
    await startAll(backup());
    const warns = async (): Promise<boolean> => /group far, because its nodes/.test((await raftctl('status')).said);
    await until(warns, 'status warns');
    await mainIsArchived();
    const file = cluster.path('lost.backup');
    expect(await succeeds('snapshot', 'save', file)).to.include('the nodes of group far have left');
    expect((await raftctl('archive', 'verify', cluster.path('archive'))).said).to.include('no backup of group far');
    await node().deleteGroup('far');
    await isListed('far', 'ended');
    await until(async () => !(await warns()), 'the warning ends');
    await succeeds('archive', 'verify', cluster.path('archive'));
    await loseAllDisks();
    const [{ code, said }] = await Promise.all([raftctl('init', '--from', file), startAll({ bootstrap: 'manual' })]);
    expect([code === 0, said.includes('missing groups: far')], said).to.deep.equal([false, true]);
  });

  it('does not report a removed group at a new leader while a node is down', async () => {
    await setMembers(IDS);
    await startAll(backup({ every: '500ms' }));
    await createWithData('anna', 'brief');
    await Promise.all(IDS.map((id) => node(id).removeGroup('brief')));
    await isListed('brief', 'ended');
    await makeLeader(node().client, 'n3' as never);
    await cluster.stop('n3');
    cluster.lines = [];
    // The report on anna shows that the new leader has examined all groups.
    unsavable.add('anna');
    const status = async (): Promise<string> => (await raftctl('status')).said;
    await until(async () => /no backup of .*anna/.test(await status()), 'status warns');
    expect(await status()).not.to.match(/no backup of .*brief/);
    expect(cluster.output).not.to.match(/backup.*brief/);
  });

  it('restores the last backup before a date, leaves out a deleted group, and prunes', async () => {
    await startAll();
    await createWithData('anna', 'bert');
    await cluster.stop('n1');
    await startAll(backup({ every: '500ms', keep: 2, retention: '1h' }));
    await mainIsArchived();
    const savedAfter = (date: number, group: string): Promise<void> =>
      until(() => backupsOf(group).some((name) => Number.parseInt(path.basename(name), 10) > date), group);
    // Backups at such short intervals are thinned out, but the first of a period stays.
    const at = new Date().toISOString();
    const [first] = backupsOf('anna').sort();
    await write('anna', 'later');
    await node().deleteGroup('bert');
    await savedAfter(Date.now() + 2_500, 'anna');
    await until(() => backupsOf('anna').length < 6, 'the pruning');
    expect(backupsOf('anna')).to.include(first);
    await loseAllDisks();
    await restore([cluster.path('archive')]);
    expect([await read('anna'), await node().createGroup('bert')]).to.deep.equal(['later', false]);
    await loseAllDisks();
    await restore([cluster.path('archive'), '--at', at]);
    expect([await read('anna'), await read('bert')]).to.deep.equal(['of anna', 'of bert']);
    expect(await succeeds('archive', 'verify', cluster.path('archive'))).to.include('also restores group anna');
    writeFileSync(path.join(cluster.path('archive'), first ?? ''), 'damaged');
    const { code, said } = await raftctl('archive', 'verify', cluster.path('archive'));
    expect([code, said.includes(`${path.basename(first ?? '')} is damaged`)], said).to.deep.equal([1, true]);
  });

  it('does not count a damaged backup of a group that it may not delete', async () => {
    await startAll();
    await createWithData('anna');
    await cluster.stop('n1');
    class Truncating extends FsArchive {
      override async put(...[name, source, signal]: Parameters<FsArchive['put']>): Promise<void> {
        const bytes = await buffer(Readable.from(source));
        await super.put(name, [/^groups.*-\d+$/.test(name) ? bytes.subarray(0, -1) : bytes], signal);
      }
    }
    await startAll(backup({ to: new Truncating(cluster.path('archive')), prune: false, logInterval: 20 }));
    await until(() => backupsOf('anna').length > 5, 'further attempts', 30_000);
    expect((await raftctl('status')).said).to.include('gets no backup of group anna');
  });
});
