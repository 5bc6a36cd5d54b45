import { rejects } from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { crc32, gunzipSync } from 'node:zlib';
import { connectionOf } from '@lolraft/cli';
import { findRestorePoint } from '@lolraft/node/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type RaftApp, RESTORE_GAP, UnavailableError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { run } from '@lolraft/raftctl';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePorts, LocalCluster, makeLeader, until } from '@lolraft/tool-process-kit';
import { namesIn } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { type RaftAppNode, type RaftAppStartOptions, start } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { bucketArchive, S3_ENDPOINT } from './archive/locations.js';

const IDS = ['n1', 'n2', 'n3'];
/** The groups whose app fails to take a snapshot, and those whose serving instance cannot be made. */
const [unsavable, unopenable] = [new Set<string>(), new Set<string>()];

/** Its state is the last command. */
function register({ group, folder }: { readonly group: string; readonly folder: string }): RaftApp {
  if (unopenable.has(group) && path.basename(folder).startsWith('group-')) throw new Error('not now');
  let state = '';
  return {
    apply: (commands) => commands.map(({ payload }) => Buffer.from((state = Buffer.from(payload).toString()))),
    query: () => Buffer.from(state),
    async install(snapshot) {
      state = snapshot === undefined ? '' : await text(snapshot.read());
      if (state === 'refused') throw new Error('not this state');
    },
    snapshot() {
      const bytes = Buffer.from(state);
      return {
        async *read() {
          if (unsavable.has(group)) throw new Error('secret');
          yield bytes;
        },
      };
    },
  };
}

describe('the backup of a cluster with groups', function () {
  this.timeout(120_000);
  let cluster: LocalCluster<RaftAppNode>;
  type Options = Partial<RaftAppStartOptions>;
  const node = (id = 'n1'): RaftAppNode => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);
  const write = (group: string, value: string) => node().group(group).write(Buffer.from(value));
  const read = async (group: string, id = 'n1'): Promise<string> =>
    Buffer.from(await node(id).group(group).read(new Uint8Array())).toString();
  const backup = (more: object = {}): Options => ({
    backup: { to: cluster.path('archive'), logInterval: 200, ...more },
  });
  const archived = (pattern: RegExp): string[] =>
    readdirSync(cluster.path('archive'), { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
  const backupsOf = (group: string): string[] =>
    archived(new RegExp(`^groups.*[/\\\\]${group}[/\\\\]\\d+-\\d+-\\w+-\\d+$`));
  /** Resolves once the archive has the present state of a group. The next backup may have been read already. */
  async function isSavedAgain(group: string): Promise<void> {
    const since = Date.now();
    const isNew = (name: string): boolean => Number.parseInt(path.basename(name), 10) > since;
    await until(() => backupsOf(group).filter(isNew).length >= 2, `a new backup of ${group}`);
  }

  const lists = (): string[] => archived(/^all-groups.*-\w{8}-\d+$/);
  const isListed = (group: string, state: string): Promise<void> =>
    until(() => {
      const texts = lists().map((name) => gunzipSync(readFileSync(path.join(cluster.path('archive'), name))));
      return texts.some((each) => each.includes(`["${group}",{"state":"${state}"`));
    }, `${group} is listed as ${state}`);

  const mainIsArchived = (): Promise<void> =>
    until(() => archived(/^verified/).some((name) => name.split(path.sep).length === 3), 'main is archived');

  async function votersOf(group: string): Promise<string[]> {
    const { members } = (await node().client.group(group).status()).membership;
    return members.flatMap(({ id, role }) => (role === 'voter' ? hostOfReplica(id) : [])).sort();
  }

  async function raftctl(...args: string[]): Promise<{ code: number; said: string }> {
    const lines: string[] = [];
    const print = (line: string): void => void lines.push(line);
    const terminal = {
      isWatched: false,
      canAsk: false,
      drained: () => Promise.resolve(),
      print,
      note: print,
      progress: () => undefined,
      ask: () => Promise.resolve(''),
    };
    const endpoints = args[0] === 'archive' ? [] : ['--endpoints', cluster.members['n1'] ?? ''];
    const code = await run([...args, ...endpoints], { terminal, connect: connectionOf });
    return { code, said: lines.join('\n') };
  }

  async function succeeds(...args: string[]): Promise<string> {
    const { code, said } = await raftctl(...args);
    expect(code, said).to.equal(0);
    return said;
  }

  async function startAll(options: Options = {}): Promise<void> {
    const base = { cluster: 'tenants', app: register, groups: [], consensus: { rest: true }, timeout: 60_000 };
    const startOne = async (id: string) => cluster.adopt(await start({ ...cluster.options(id), ...base, ...options }));
    await Promise.all(Object.keys(cluster.members).map(startOne));
  }

  async function setMembers(ids: readonly string[]): Promise<void> {
    const ports = await freePorts(ids.length);
    cluster.members = Object.fromEntries(ids.map((id, i) => [id, `ws://127.0.0.1:${ports[i]}`]));
  }

  async function loseAllDisks(): Promise<void> {
    const ids = Object.keys(cluster.members);
    await Promise.all(ids.map((id) => cluster.stop(id)));
    for (const id of ids) rmSync(cluster.path(id), { recursive: true });
  }

  /** @returns what `init` has said. */
  async function restore(from: readonly string[], options: Options = {}): Promise<string> {
    const [said] = await Promise.all([
      succeeds('init', '--from', ...from),
      startAll({ bootstrap: 'manual', ...options }),
    ]);
    return said;
  }

  /** Both `archive verify` and `init --from` fail, and no group begins empty. The restored cluster then runs. */
  async function expectIncomplete(from: string, cause: RegExp): Promise<void> {
    const verified = await raftctl('archive', 'verify', from);
    const [restored] = await Promise.all([raftctl('init', '--from', from), startAll({ bootstrap: 'manual' })]);
    for (const { code, said } of [verified, restored, await raftctl('status')]) {
      expect(code, said).not.to.equal(0);
      expect(said).to.match(cause);
    }
    const [refused] = await Promise.allSettled([node().createGroup('empty', { timeout: 300 })]);
    expect(refused).to.nested.include({ 'reason.code': 'UNAVAILABLE' });
  }

  async function createWithData(...groups: string[]): Promise<void> {
    await Promise.all(
      groups.map((group) =>
        node()
          .createGroup(group)
          .then(() => write(group, `of ${group}`)),
      ),
    );
  }

  async function save(): Promise<string> {
    const file = cluster.path('all.backup');
    await succeeds('snapshot', 'save', file, '--force');
    return file;
  }

  beforeEach(async () => {
    cluster = new LocalCluster<RaftAppNode>();
    for (const set of [unsavable, unopenable]) set.clear();
    mkdirSync(cluster.path('archive'));
    await setMembers(['n1']);
  });
  const [call, readSnapshot] = [
    Reflect.get(RaftClient.prototype, 'call'),
    Reflect.get(RaftClient.prototype, 'readSnapshot'),
  ];
  afterEach(() => {
    Object.assign(RaftClient.prototype, { call, readSnapshot });
    return cluster[Symbol.asyncDispose]();
  });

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
    // The archive learns of this group only after its end.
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
    // An ended group of the old cluster is not a lost one of this.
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
    await succeeds('remove', 'n3', '--group', 'main');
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

  it('names a missing role as the cause', async () => {
    const [accessFile, credential] = [cluster.path('access'), `lol_nodes_${'a'.repeat(43)}`];
    const hash = createHash('sha256').update(credential).digest('hex');
    writeFileSync(accessFile, `token nodes write 2099-01-01T00:00:00Z sha256:${hash}`);
    await startAll({ ...backup(), groups: ['anna'], accessFile, credential });
    const text = 'gets no backup of group anna, because of PERMISSION_DENIED: give each node a credential';
    await until(async () => JSON.stringify(await node().client.status()).includes(text), 'status warns');
  });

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
    // Neither sees the other's objects, as in the time before a leader's check.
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

  // It needs an S3 server at LOL_S3_ENDPOINT.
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
      // The first of two may have been read before the write.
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

    // Neither sees the other's objects, as in the time before a leader's check.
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
    // The version of the format that 0.4.0 reads.
    expect(readFileSync(file)[7]).to.equal(1);
    await loseAllDisks();
    await restore([file], { groups: ['anna'] });
    expect([await read('main'), await read('anna')]).to.deep.equal(['alone', '']);
  });
});
