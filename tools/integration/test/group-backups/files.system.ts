import { rejects } from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { RaftClient } from '@lolraft/raft-client';
import { RESTORE_GAP, UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { start } from 'lolraft';
import { afterEach, describe, it } from 'mocha';
import {
  backup,
  backupsOf,
  cluster,
  createWithData,
  IDS,
  loseAllDisks,
  mainIsArchived,
  node,
  raftctl,
  read,
  register,
  restore,
  save,
  setMembers,
  startAll,
  succeeds,
  unopenable,
  useCluster,
  votersOf,
  write,
} from './support.js';

describe('the backup of a cluster with groups', function () {
  this.timeout(120_000);
  useCluster();
  const [call, readSnapshot] = [
    Reflect.get(RaftClient.prototype, 'call'),
    Reflect.get(RaftClient.prototype, 'readSnapshot'),
  ];
  afterEach(() => void Object.assign(RaftClient.prototype, { call, readSnapshot }));

  it('restores 100 groups from a file, and then from the archive, each with its data and members', async () => {
    const tenants = Array.from({ length: 98 }, (_, i) => `t${i}`);
    await setMembers(IDS);
    await startAll();
    await createWithData(...tenants, 'gone');
    await node('n2').createGroup('Pair_1', { members: ['n2', 'n3'] });
    await node('n3').createGroup('solo', { members: ['n3'] });
    for (const group of ['main', 'Pair_1', 'solo']) await write(group, `of ${group}`);
    await node().deleteGroup('gone');
    const check = async (restores: number): Promise<void> => {
      for (const group of ['main', 'Pair_1', 'solo', ...tenants]) expect(await read(group)).to.equal(`of ${group}`);
      for (const group of tenants) expect(await votersOf(group)).to.deep.equal(IDS);
      expect([await votersOf('Pair_1'), await votersOf('solo')]).to.deep.equal([['n2', 'n3'], ['n3']]);
      expect((await write('t7', 'of t7')).index).to.be.above(restores * RESTORE_GAP);
      expect(await node('n2').createGroup('gone')).to.equal(false);
      expect(await node('n2').createGroup(`new-${restores}`)).to.equal(true);
    };
    const file = await save();
    await loseAllDisks();
    expect(await restore([file], backup())).not.to.include('complete-restore');
    await check(1);
    await until(
      async () => /^backup: .* old; other groups up to .* old$/m.test((await raftctl('status')).said),
      'ages',
    );
    await until(() => backupsOf('new-2d1').length > 0, 'the new group is archived');
    await loseAllDisks();
    await restore([cluster.path('archive')], backup());
    await check(2);
  }).timeout(300_000);

  it('goes on after a restart, and meanwhile makes no group empty and no backup', async () => {
    await startAll();
    await createWithData('anna', 'bert');
    const file = await save();
    await loseAllDisks();
    unopenable.add('anna');
    const starting = startAll({ bootstrap: 'manual' });
    const { code, said } = await raftctl('init', '--from', file, '--timeout', '4s');
    await starting;
    expect([code === 0, said.includes('1 groups are left')], said).to.deep.equal([false, true]);
    expect((await raftctl('snapshot', 'save', cluster.path('early'))).said).to.include('still restores');
    expect((await raftctl('complete-restore')).code).not.to.equal(0);
    await cluster.stop('n1');
    rmSync(file);
    unopenable.clear();
    await startAll({ groups: ['anna'] });
    expect(await node().createGroup('anna')).to.equal(true);
    expect([await read('anna'), await read('bert')]).to.deep.equal(['of anna', 'of bert']);
  });

  it('restores by the option restore on all members, and by restoreIfEmpty', async () => {
    await startAll();
    await createWithData('anna', 'bert');
    const file = await save();
    await loseAllDisks();
    await setMembers(IDS);
    await startAll({ restore: file, groups: ['anna'], ...backup() });
    expect([await read('anna', 'n2'), await read('bert', 'n3')]).to.deep.equal(['of anna', 'of bert']);
    await mainIsArchived();
    await loseAllDisks();
    await startAll({ groups: ['anna'], ...backup({ restoreIfEmpty: true }) });
    expect([await read('anna', 'n3'), await read('bert')]).to.deep.equal(['of anna', 'of bert']);
  });

  it('saves all groups although a report and a transfer of each one fail', async () => {
    await startAll();
    await createWithData('anna');
    const stall = new UnavailableError('it has been silent', 'unknown');
    const reported = new Set<string>();
    RaftClient.prototype.call = function (this: RaftClient, ...args) {
      const name = Buffer.from(args[2]).toString();
      if (name !== 'anna' || reported.has(name)) return call.apply(this, args);
      reported.add(name);
      return Promise.reject(stall);
    };
    let transfers = 0;
    RaftClient.prototype.readSnapshot = async function* (this: RaftClient, ...args) {
      const fails = transfers++ % 2 === 0;
      for await (const part of readSnapshot.apply(this, args)) {
        yield part;
        if (fails) throw stall;
      }
    };
    const file = await save();
    expect([reported.size, transfers]).to.deep.equal([1, 4]);
    await loseAllDisks();
    await restore([file]);
    expect(await read('anna')).to.equal('of anna');
  });

  it('saves all groups from one node, and with --stale records those that it lacks', async () => {
    await setMembers(IDS);
    await startAll();
    await createWithData('anna');
    const file = cluster.path('one.backup');
    const command = ['snapshot', 'save', file, '--force', '--node', cluster.members['n1'] ?? ''];
    expect(await succeeds(...command)).to.match(/bytes, 2 groups$/);
    await node('n2').createGroup('pair', { members: ['n2', 'n3'] });
    await rejects(node().createGroup('never', { restore: cluster.path('typo') }));
    const refused = await raftctl(...command);
    expect([refused.code, refused.said.includes('has no state of group pair')], refused.said).to.deep.equal([2, true]);
    await cluster.stop('n3');
    expect((await raftctl('complete-restore')).said).to.include('n3 is down');
    await cluster.stop('n2');
    expect(await succeeds(...command, '--stale'))
      .to.match(/only n\d, n\d know[^]*group pair, so the file records/)
      .and.not.to.include('group never');
    await loseAllDisks();
    const [{ code, said }] = await Promise.all([raftctl('init', '--from', file), startAll({ bootstrap: 'manual' })]);
    expect([code === 0, said.includes('missing groups: pair')], said).to.deep.equal([false, true]);
    expect(await read('anna')).to.equal('of anna');
  });

  it('names the group whose state the app refuses', async () => {
    await startAll();
    await createWithData('anna');
    const good = cluster.path('good.backup');
    renameSync(await save(), good);
    await write('anna', 'refused');
    const bad = await save();
    await loseAllDisks();
    const starting = startAll({ bootstrap: 'manual' });
    expect((await raftctl('init', '--from', bad)).said).to.match(/group anna: .*not this state/);
    await Promise.all([succeeds('init', '--from', good), starting]);
  });

  it('does not advise to wait if only one member of an automatic bootstrap has a backup', async () => {
    await startAll();
    const file = await save();
    await loseAllDisks();
    await setMembers(['n1', 'n2']);
    const options = (id: string) => ({ ...cluster.options(id), cluster: 'copy', app: register, groups: [] });
    cluster.adopt(await start(options('n1')));
    const second = start({ ...options('n2'), restore: file });
    await until(async () => (await raftctl('status')).said.includes('same options bootstrap and restore'), 'advice');
    await cluster.stop('n1');
    rmSync(cluster.path('n1'), { recursive: true });
    for (const each of await Promise.all([start({ ...options('n1'), restore: file }), second])) cluster.adopt(each);
    await write('main', 'restored');
  });

  it('names the option groups if the nodes were restarted without it', async () => {
    await startAll();
    await createWithData('anna');
    await cluster.stop('n1');
    await startAll({ groups: undefined });
    for (const command of [['snapshot', 'save', cluster.path('file')], ['status']])
      expect((await raftctl(...command)).said).to.include('with the option groups');
  });

  it('refuses the file of another group as main, and then takes the right one', async () => {
    await startAll();
    await createWithData('anna');
    const [all, anna] = [await save(), cluster.path('anna.backup')];
    await succeeds('snapshot', 'save', anna, '--group', 'anna');
    await loseAllDisks();
    const starting = startAll({ bootstrap: 'manual' });
    const { code, said } = await raftctl('init', '--from', anna);
    expect([code === 0, said.includes('is a backup of group anna, and not of main')], said).to.deep.equal([
      false,
      true,
    ]);
    await Promise.all([succeeds('init', '--from', all), starting]);
    expect([await read('main'), await read('anna')]).to.deep.equal(['', 'of anna']);
  });

  it('names a missing role as the cause', async () => {
    const [accessFile, credential] = [cluster.path('access'), `lol_nodes_${'a'.repeat(43)}`];
    const hash = createHash('sha256').update(credential).digest('hex');
    writeFileSync(accessFile, `token nodes write 2099-01-01T00:00:00Z sha256:${hash}`);
    await startAll({ ...backup(), groups: ['anna'], accessFile, credential });
    const text = 'gets no backup of group anna, because of PERMISSION_DENIED: give each node a credential';
    await until(async () => JSON.stringify(await node().client.status()).includes(text), 'status warns');
  });

  it('refuses a file that is cut short, and nodes without the option groups', async () => {
    await startAll();
    await createWithData('anna');
    const file = await save();
    expect(await succeeds('snapshot', 'save', file, '--force')).to.match(/bytes, 2 groups$/);
    expect(await succeeds('snapshot', 'info', file)).to.match(/^groups +2$/m);
    const short = cluster.path('short');
    writeFileSync(short, readFileSync(file).subarray(0, -30));
    expect((await raftctl('snapshot', 'info', short)).code).not.to.equal(0);
    await loseAllDisks();
    const starting = startAll({ bootstrap: 'manual', groups: undefined });
    expect((await raftctl('init', '--from', short)).said).to.include('the file is not a complete backup');
    expect((await raftctl('init', '--from', file)).said).to.include('start each node with the option groups');
    await Promise.all([succeeds('init'), starting]);
  });

  it('needs no further command after a backup of a cluster that had no other group', async () => {
    await startAll();
    await write('main', 'alone');
    const file = await save();
    // The file has the version of the format that 0.4.0 reads.
    expect(readFileSync(file)[7]).to.equal(1);
    await loseAllDisks();
    await restore([file], { groups: ['anna'] });
    expect([await read('main'), await read('anna')]).to.deep.equal(['alone', '']);
  });
});
