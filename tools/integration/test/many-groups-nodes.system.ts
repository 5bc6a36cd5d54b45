import { cpSync, createReadStream, globSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { connectionOf } from '@lolraft/cli';
import { hostOfReplica, readResourceHeader } from '@lolraft/raft-core/internal';
import { run } from '@lolraft/raftctl';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { jsonCodec, type RaftAppNode, start, type StoredSnapshot, typedApp } from 'lolraft';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';

function counter() {
  let total = 0;
  return typedApp(
    {
      apply: (add: number) => (total += add),
      query: () => total,
      install: async (from?: StoredSnapshot) => void (total = from ? Number(await text(from.read())) : 0),
      snapshot(bytes = Buffer.from(String(total))) {
        return { read: () => [bytes] };
      },
    },
    jsonCodec<number, number, null>(),
  );
}

const cluster = new LocalCluster<RaftAppNode<number, number, null>>();
const node = (id: string) => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);

const raftctl = (...args: string[]) => runWith(...args, '--endpoints', cluster.members['n1'] ?? '');

async function runWith(...args: string[]) {
  const lines: string[] = [];
  const add = (line: string) => void lines.push(line);
  const terminal = {
    isWatched: false,
    canAsk: false,
    drained: () => Promise.resolve(),
    print: add,
    note: add,
    progress: () => undefined,
    ask: () => Promise.resolve(''),
  };
  const code = await run(args, { terminal, connect: connectionOf });
  return { code, text: lines.join('\n') };
}

async function hostsOf(...groups: string[]) {
  const statuses = await Promise.all(groups.map((group) => node('n1').client.group(group).status()));
  return statuses.map(({ membership }) =>
    membership.members
      .map(({ id, role }) => (role === 'voter' ? hostOfReplica(id) : `(${id})`))
      .sort()
      .join(),
  );
}

describe('raftctl changes a node in all groups of start', function () {
  this.timeout(60_000);
  let n4 = '';
  let beforeReplica: (() => Promise<unknown>) | undefined;
  const app = async () => {
    const once = beforeReplica;
    beforeReplica = undefined;
    await once?.();
    return counter();
  };

  before(async () => {
    const addresses = (await freePorts(4)).map((port) => `ws://127.0.0.1:${port}`);
    n4 = addresses.pop() ?? '';
    cluster.members = Object.fromEntries(addresses.map((address, i) => [`n${i + 1}`, address]));
    const options = { cluster: 'tenants', app, groups: [], timeout: 30_000 };
    for (const id of Object.keys(cluster.members)) cluster.adopt(await start({ ...cluster.options(id), ...options }));
    for (const [group, members] of Object.entries({ all: ['n1', 'n2', 'n3'], pair: ['n1', 'n2'], solo: ['n3'] })) {
      await node(members[0] ?? '').createGroup(group, { members });
      await node('n1').group(group).write(7);
    }
    await node('n3').leaveGroup('all');
    await node('n3').joinGroup('all');
    cluster.adopt(
      await start({ ...cluster.options('n4'), ...options, members: { ...cluster.members, n4 }, join: true }),
    );
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('refuses to remove the node that has the only copy of a group, and changes nothing', async () => {
    const { code, text: said } = await raftctl('remove', 'n3');
    expect(code).to.equal(1);
    expect(said).to.include('no other node has a running voter of group solo');
    const file = cluster.path('members.json');
    const applyWith = async (...ids: string[]) => {
      writeFileSync(file, JSON.stringify({ members: ids.map((id) => ({ id, address: cluster.members[id] })) }));
      return (await raftctl('apply', file, '--yes')).text;
    };
    expect(await applyWith('n1', 'n2')).to.include('no other node has a running voter of group solo');
    expect(await applyWith('n1', 'n3')).to.include('which change all groups');
    expect(await hostsOf('main', 'all', 'solo')).to.deep.equal(['n1,n2,n3', 'n1,n2,n3', 'n3']);
  });

  it('replaces it wherever it is a member, with the data', async () => {
    // The first replica that the command gives to n4 waits for a group that is created after the command has begun.
    beforeReplica = () => node('n3').createGroup('late', { members: ['n3'] });
    const result = await raftctl('replace', 'n3', '--with', 'n4', '--address', n4);
    expect(result.code, result.text).to.equal(0);
    await cluster.stop('n3');
    expect(await hostsOf('main', 'all', 'pair', 'solo')).to.deep.equal(['n1,n2,n4', 'n1,n2,n4', 'n1,n2', 'n4']);
    expect(await hostsOf('late')).to.deep.equal(['n4']);
    expect(await node('n1').group('solo').read(null)).to.equal(7);
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
  });

  it('changes one group with --group, and does not advise to stop the node', async () => {
    expect(await raftctl('remove', 'n2', '--group', 'pair')).to.include({ code: 0 });
    expect(await hostsOf('main', 'pair')).to.deep.equal(['n1,n2,n4', 'n1']);
    await until(async () => (await raftctl('status')).text.includes('call removeGroup'), 'status names the remedy');
    await node('n2').removeGroup('pair');
  });

  it('removes a node that is down from all its groups', async () => {
    await cluster.stop('n2');
    const result = await raftctl('remove', 'n2');
    expect(result.code, result.text).to.equal(0);
    expect(await hostsOf('main', 'all')).to.deep.equal(['n1,n4', 'n1,n4']);
  });
});

describe('raftctl and the groups of a node that is down', function () {
  this.timeout(60_000);
  const options = { cluster: 'tenants', app: counter, groups: [], timeout: 30_000 };
  let spare = '';

  /** Each group gets the total 7, and its last member a replica with a number, such as `n2.1`. */
  async function createGroups(groups: Record<string, string[]>) {
    for (const [group, members] of Object.entries(groups)) {
      await node('n1').createGroup(group, { members });
      await node('n1').group(group).write(7);
      await node(members.at(-1) ?? '').leaveGroup(group);
      await node(members.at(-1) ?? '').joinGroup(group);
    }
  }

  async function startSuccessor() {
    const members = { ...cluster.members, n4: spare };
    cluster.adopt(await start({ ...cluster.options('n4'), ...options, members, join: true }));
  }

  /** A leader without its majority may still append entries, and a recovery refuses a log that changes. */
  async function untilSurvivorStepsDown() {
    const status = () => node('n1').client.group('pair').status(cluster.members['n1']);
    await until(async () => (await status()).role !== 'leader', 'n1 does not lead');
  }

  const replace = (...flags: string[]) => raftctl('replace', 'n2', '--with', 'n4', '--address', spare, ...flags);

  beforeEach(async () => {
    const addresses = (await freePorts(4)).map((port) => `ws://127.0.0.1:${port}`);
    spare = addresses.pop() ?? '';
    cluster.members = Object.fromEntries(addresses.map((address, i) => [`n${i + 1}`, address]));
    for (const id of Object.keys(cluster.members)) cluster.adopt(await start({ ...cluster.options(id), ...options }));
  });
  afterEach(() => cluster[Symbol.asyncDispose]());

  for (const { title, members, flags, needsJoin } of [
    { title: 'that has kept it', members: ['n2', 'n1'], flags: ['--keep-members'], needsJoin: false },
    { title: 'that has removed it', members: ['n2', 'n1'], flags: [], needsJoin: true },
    {
      title: 'that cannot keep its numbered replica',
      members: ['n1', 'n2'],
      flags: ['--keep-members'],
      needsJoin: true,
    },
  ])
    it(`replaces it in a group of two, by the steps of a recovery ${title}`, async () => {
      await createGroups({ pair: members });
      await cluster.stop('n2');
      await startSuccessor();
      await untilSurvivorStepsDown();
      const failed = await replace('--timeout', '2000');
      expect(failed.code, failed.text).to.equal(1);
      expect(failed.text).to.include('"raftctl recover --group pair --keep-members --host ID"');
      const recovered = await raftctl('recover', '--group', 'pair', '--host', 'n2', '--yes-i-know', ...flags);
      expect(recovered.code, recovered.text).to.equal(0);
      expect(recovered.text).to.include('repeat "raftctl replace" or "raftctl remove"').and.not.include('raftctl add');
      expect(recovered.text.includes('call joinGroup for group pair'), recovered.text).to.equal(needsJoin);
      const replaced = await replace();
      expect(replaced.code, replaced.text).to.equal(0);
      if (needsJoin) await node('n4').joinGroup('pair');
      expect(await hostsOf('main', 'pair')).to.deep.equal(['n1,n3,n4', 'n1,n4']);
      await node('n1').leaveGroup('pair');
      expect(await node('n4').group('pair').read(null)).to.equal(7);
    });

  it('gives a group of two back to it after the loss of its disk, and a recovery', async () => {
    await createGroups({ pair: ['n2', 'n1'] });
    await cluster.stop('n2');
    const empty = { folder: cluster.path('new-disk'), bootstrap: 'manual' } as const;
    cluster.adopt(await start({ ...cluster.options('n2'), ...options, ...empty }));
    await untilSurvivorStepsDown();
    const recovered = await raftctl('recover', '--group', 'pair', '--host', 'n2', '--keep-members', '--yes-i-know');
    expect(recovered.code, recovered.text).to.equal(0);
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
    expect(await hostsOf('main', 'pair')).to.deep.equal(['n1,n2,n3', 'n1,n2']);
    await node('n1').leaveGroup('pair');
    expect(await node('n2').group('pair').read(null)).to.equal(7);
  });

  it('recovers a group only with consent if the archive has a newer backup of it', async () => {
    const backup = { to: cluster.path('archive'), every: 1_000, logInterval: 100 };
    for (const id of Object.keys(cluster.members)) {
      await cluster.stop(id);
      cluster.adopt(await start({ ...cluster.options(id), ...options, backup }));
    }
    await node('n2').createGroup('eu', { members: ['n1', 'n2', 'n3'] });
    await node('n2').createGroup('duo', { members: ['n2', 'n3'] });
    await node('n2').group('eu').write(7);
    await until(async () => (await node('n1').group('eu').read(null, { level: 'local' })) === 7, 'n1 has the group');
    await cluster.stop('n1');
    const { index } = await node('n2').group('eu').write(100);
    const isArchived = async (name: string) =>
      (await readResourceHeader(createReadStream(path.join(backup.to, name)))).index >= index;
    await until(async () => {
      const names = globSync('groups/*/eu/*', { cwd: backup.to });
      return (await Promise.allSettled(names.map(isArchived))).some((each) => 'value' in each && each.value);
    }, 'the archive has the write');
    await until(() => globSync('groups/*/duo/*', { cwd: backup.to }).length > 0, 'the archive has the other group');
    await until(() => globSync('verified/*/*', { cwd: backup.to }).length > 0, 'the archive has main');
    await Promise.all([cluster.stop('n2'), cluster.stop('n3')]);
    // An empty file that counts as the newest backup must not hide the intact ones, of its group or of others.
    for (const history of globSync('groups/*', { cwd: backup.to }))
      for (const folder of ['eu', 'damaged'].map((group) => path.join(backup.to, history, group))) {
        mkdirSync(folder, { recursive: true });
        writeFileSync(path.join(folder, `${Date.now()}-999999-00000000-1000`), '');
      }
    // The backup of one group in the folder of another is damaged too.
    for (const folder of globSync('groups/*/duo', { cwd: backup.to }).map((name) => path.join(backup.to, name)))
      cpSync(folder, path.join(folder, '../mixed'), { recursive: true });
    const words = ['recover', cluster.path('n1'), '--into', cluster.path('recovered'), '--yes-i-know'];
    const refused = await runWith(...words);
    expect([refused.code, refused.text.includes('group eu up to entry')], refused.text).to.deep.equal([1, true]);
    expect(refused.text, 'the log has no write of eu').not.to.include('archive log');
    const recovered = await runWith(...words, '--drop-archived');
    expect([recovered.code, recovered.text.includes('lacks: duo.')], recovered.text).to.deep.equal([0, true]);
    for (const { text: said } of [refused, recovered])
      expect(said).to.match(/newest backup of 3 groups \(damaged, eu, mixed\) is damaged/);
  });

  it('retires it only with consent if it may have the only copy of a group', async () => {
    await createGroups({ all: ['n1', 'n2', 'n3'] });
    await node('n2').createGroup('solo', { members: ['n2'] });
    await node('n1').createGroup('moved', { members: ['n1'] });
    await node('n2').joinGroup('moved');
    await node('n1').leaveGroup('moved');
    await cluster.stop('n2');
    await startSuccessor();
    const results = [await raftctl('remove', 'n2', '--yes', '--force'), await replace()];
    for (const words of [
      ['replace', 'n2'],
      ['renew', 'n2'],
      ['renew', 'n2', '--group', 'main'],
      ['change', 'renew n2'],
    ])
      results.push(await raftctl(...words));
    for (const { code, text: said } of results) {
      expect(code, said).to.equal(1);
      expect(said).to.match(
        /n2 does not respond.* may have the only copy of these groups: moved, solo\..*--drop-groups/,
      );
    }
    expect(await hostsOf('main', 'all')).to.deep.equal(['n1,n2,n3', 'n1,n2,n3']);
    const removed = await raftctl('remove', 'n2', '--drop-groups');
    expect(removed.code, removed.text).to.equal(0);
    expect(removed.text).to.include('this gives up these groups: moved, solo.');
    expect(await hostsOf('main', 'all')).to.deep.equal(['n1,n3', 'n1,n3']);
  });

  it('moves it in all its groups', async () => {
    await createGroups({ first: ['n2', 'n1', 'n3'], returned: ['n1', 'n3', 'n2'], without: ['n1', 'n3'] });
    // A running node would report its new address by itself.
    await cluster.stop('n2');
    const moved = await raftctl('move', 'n2', spare);
    expect(moved.code, moved.text).to.equal(0);
    for (const group of ['main', 'first', 'returned']) {
      const { members } = (await node('n1').client.group(group).status()).membership;
      expect(members.find(({ id }) => hostOfReplica(id) === 'n2')?.address, group).to.equal(spare);
    }
    cluster.adopt(await start({ ...cluster.options('n2'), ...options, address: spare }));
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
    // Now each write needs n2.
    await cluster.stop('n3');
    for (const group of ['first', 'returned'])
      expect(await node('n1').group(group).write(1), group).to.include({ value: 8 });
  });

  it('advises first to start it, if a group needs it for a move', async () => {
    await createGroups({ pair: ['n1', 'n2'] });
    await cluster.stop('n2');
    const { code, text: said } = await raftctl('move', 'n2', spare, '--timeout', '3000');
    expect(code, said).to.equal(1);
    expect(said).to.match(/in group pair: .*Start its stopped nodes.*Only if .* lost for good, run "raftctl recover/s);
    cluster.adopt(await start({ ...cluster.options('n2'), ...options, address: spare }));
    const moved = await raftctl('move', 'n2', spare);
    expect(moved.code, moved.text).to.equal(0);
    expect(await node('n1').group('pair').write(1)).to.include({ value: 8 });
  });
});

describe('raftctl init --from', () => {
  after(() => cluster[Symbol.asyncDispose]());

  it('warns that it has restored only main, if the nodes run groups', async () => {
    cluster.members = { n1: `ws://127.0.0.1:${(await freePorts(1))[0]}` };
    const startNode = async (options: object) =>
      cluster.adopt(await start({ ...cluster.options('n1'), cluster: 'tenants', app: counter, ...options }));
    await (await startNode({})).write(7);
    const file = cluster.path('main.backup');
    expect(await raftctl('snapshot', 'save', file)).to.include({ code: 0 });
    for (const groups of [undefined, []]) {
      await cluster.stop('n1');
      const started = startNode({ groups, bootstrap: 'manual', folder: cluster.path(`new-${groups?.length}`) });
      const { code, text: said } = await raftctl('init', '--from', file);
      expect([code, said.includes('the backup may lack groups')], said).to.deep.equal([0, groups !== undefined]);
      await started;
    }
  }).timeout(60_000);
});

describe('raftctl recover of a directory', () => {
  after(() => cluster[Symbol.asyncDispose]());

  it('keeps the names of the groups that only lost nodes had', async () => {
    const addresses = (await freePorts(2)).map((port) => `ws://127.0.0.1:${port}`);
    cluster.members = Object.fromEntries(addresses.map((address, i) => [`n${i + 1}`, address]));
    const startNode = async (id: string, options = {}) =>
      cluster.adopt(await start({ ...cluster.options(id), cluster: 'tenants', app: counter, groups: [], ...options }));
    for (const id of ['n1', 'n2']) await startNode(id);
    await node('n2').createGroup('solo', { members: ['n2'] });
    for (const id of ['n1', 'n2']) await cluster.stop(id);
    renameSync(cluster.path('n1'), cluster.path('old'));
    const { code, text: said } = await runWith(
      'recover',
      cluster.path('old'),
      '--into',
      cluster.path('n1'),
      '--yes-i-know',
    );
    expect(code, said).to.equal(0);
    const [, clusterId] = /is now cluster ([0-9a-f]{32})/.exec(said) ?? expect.fail(said);
    const n1 = await startNode('n1', { clusterId });
    expect([await n1.createGroup('solo'), await n1.createGroup('new')]).to.deep.equal([false, true]);
  }).timeout(60_000);
});
