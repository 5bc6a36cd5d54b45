import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { asReleased } from '@lolraft/app/internal';
import { sqlite } from '@lolraft/app-sqlite';
import { freePort, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { classApp, defineApp, jsonCodec, start, typedApp } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const raftctl = (...args: string[]) => promisify(execFile)(process.execPath, [RAFTCTL, ...args]);

describe('raftctl and a declared app', function () {
  this.timeout(120_000);
  let folder = '';
  let address = '';
  const counter = { runs: 0, step: 1 };
  const app = defineApp({
    name: 'count',
    state: () => ({ count: 0 }),
    commands: {
      later: (_state, _: undefined, { after }): string => after(0, 'add'),
      add(state) {
        counter.runs++;
        return (state.count += counter.step);
      },
    },
    queries: { count: (state) => state.count },
  });
  const runCalls = (consensus = {}) => {
    const options = { id: 'n1', members: { n1: address }, folder, consensus, endOnSignals: false };
    return start({ ...options, app: asReleased(app), log: () => undefined });
  };

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-app-repairs-'));
    address = `ws://127.0.0.1:${await freePort()}`;
    Object.assign(counter, { runs: 0, step: 1 });
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('log skip turns a timer in a log of calls into a failure, so that it does not fire again', async () => {
    const first = await runCalls();
    const key = await first.commands.later();
    await until(() => counter.runs === 1, 'the timer');
    // Unlike `close`, `shutdown` takes no snapshot.
    await first.raft.shutdown();
    await first.close();
    const { stdout } = await raftctl('log', 'dump', folder, '--json');
    const entries = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { index: number; kind: string });
    const index = entries.findLast(({ kind }) => kind === 'command')?.index;
    expect((await raftctl('log', 'skip', folder, String(index), '--unchecked', '--yes')).stdout).to.include(
      'it fired a timer',
    );

    await using node = await runCalls();
    expect(await node.status()).to.include({ timers: 0, failures: 1 });
    expect((await node.failures())[0]).to.include({ key, name: 'add' });
    expect([counter.runs, await node.queries.count()]).to.deep.equal([1, 0]);
  });

  it('recover makes a folder that starts with or without the printed id, and that new nodes can join', async () => {
    const at = async () => `ws://127.0.0.1:${await freePort()}`;
    const open = (id: string, members: Record<string, string>, more = {}) =>
      start({ id, members, app, folder: path.join(folder, id), endOnSignals: false, log: () => undefined, ...more });
    const before = { n1: address, n2: await at(), n3: await at() };
    const old = await Promise.all(Object.keys(before).map((id) => open(id, before)));
    await old[0]?.commands.add();
    expect(await Promise.all(old.map(({ queries }) => queries.count()))).to.deep.equal([1, 1, 1]);
    await old[0]?.close();
    // The nodes that will be lost go on to higher terms than the survivor knows.
    const term = () => Math.max(...old.slice(1).map(({ raft }) => raft.status().term));
    const known = term();
    await until(async () => {
      await Promise.allSettled([old[1]?.client.transferLeadership()]);
      return term() > known + 1;
    }, 'two more terms');
    const lastToken = term();
    await Promise.all(old.map((node) => node.close()));

    const recovered = path.join(folder, 'recovered');
    const { stdout } = await raftctl('recover', path.join(folder, 'n1'), '--into', recovered, '--yes-i-know');
    const clusterId = /is now cluster ([0-9a-f]+),/.exec(stdout)?.[1];
    const members = { n1: address, n4: await at() };
    const unnamed = await open('n1', before, { folder: recovered });
    await unnamed.close();
    expect(unnamed.raft.clusterId).to.equal(clusterId);
    expect(await open('n1', members, { clusterId }).catch(String)).to.include(
      'needs the directory that the recovery has written',
    );
    await using survivor = await open('n1', members, { clusterId, folder: recovered });
    expect(await survivor.commands.add()).to.equal(2);
    expect(await new Promise((resolve) => survivor.lead(({ token }) => resolve(token)))).to.be.above(lastToken);
    await using added = await open('n4', members, { clusterId });
    await raftctl('add', 'n4', members.n4, '--endpoints', address);
    expect(await added.commands.add()).to.equal(3);
    expect(added.raft.status().role).to.equal('follower');
  });

  it('keep ends the wait of SQLite nodes whose rows differ, which a rollback does not', async () => {
    const members = { n1: address, n2: `ws://127.0.0.1:${await freePort()}` };
    const open = (id: string, fee: number, more = {}) => {
      const bank = defineApp({
        name: 'bank',
        state: sqlite('CREATE TABLE payments (cents)'),
        commands: { pay: (db) => void db.prepare('INSERT INTO payments VALUES (?)').run(100 + fee) },
        queries: { payments: (db) => db.prepare('SELECT cents FROM payments').all() },
      });
      const options = { sqlite: SQLITE_BINDING, endOnSignals: false, timeout: 60_000, log: () => undefined };
      return start({ id, members, app: asReleased(bank), folder: path.join(folder, id), ...options, ...more });
    };
    const fees = { n1: 20, n2: 30 } as Record<string, number>;
    const nodes = await Promise.all([open('n1', 20), open('n2', 30)]);
    try {
      await nodes[0].commands.pay();
      const odd = await until(() => nodes.find(({ raft }) => raft.status().divergence?.repairing), 'a node stops');
      const leader = nodes.find((node) => node !== odd)!;
      expect(odd.raft.status().divergence?.message).to.include('other results than the leader');
      await odd.close();
      await using again = await open(odd.id, fees[leader.id]!);
      await until(() => again.raft.status().divergence?.repairing, 'the difference is found again');
      await until(() => again.raft.status().leader === leader.id, 'the leader');
      expect(await raftctl('keep', again.id, '--endpoints', address).catch(String))
        .to.include('will be lost')
        .and.include('start the previous code instead');
      expect((await raftctl('keep', leader.id, '--endpoints', address)).stdout).to.include(`the state of ${leader.id}`);
      await raftctl('transfer', again.id, '--endpoints', address);
      expect(await again.queries.payments()).to.deep.equal([{ cents: 100 + fees[leader.id]! }]);
      await raftctl('status', '--endpoints', address);
      expect((await raftctl('keep', again.id, '--endpoints', address)).stdout).to.include('nothing was changed');

      const saved = `$(find ${odd.id}/snapshots -type f -path '*${'0'.repeat(32)}*')`;
      await promisify(execFile)('sh', ['-c', `tail -c +65 ${saved} > saved.backup`], { cwd: folder });
      const scratch = {
        members: { x: `ws://127.0.0.1:${await freePort()}` },
        restore: path.join(folder, 'saved.backup'),
      };
      await using restored = await open('x', 0, scratch);
      expect(await restored.queries.payments()).to.deep.equal([{ cents: 100 + fees[odd.id]! }]);
      expect(restored.raft.status().clusterVersion).to.equal(11);
    } finally {
      await Promise.all(nodes.map((node) => node.close()));
    }
  });

  it('recover leaves the data of a class readable after a start with declared code that lacks it', async () => {
    class Counter {
      state = { count: 0 };
      apply() {
        return ++this.state.count;
      }
    }
    const options = { id: 'n1', cluster: 'count', members: { n1: address }, endOnSignals: false, log: () => undefined };
    const [old, recovered] = [path.join(folder, 'old'), path.join(folder, 'recovered')];
    // This `RaftApp` writes the same log as a class app.
    const withClassLog = () =>
      typedApp(
        { apply: () => 1, query: () => 0, install: () => undefined, snapshot: () => expect.fail('no snapshot is due') },
        jsonCodec<null, number>(),
      );
    const first = await start({ ...options, app: withClassLog, folder: old });
    await first.write(null);
    await first.close();
    const { stdout } = await raftctl('recover', old, '--into', recovered, '--yes-i-know');
    const again = { ...options, folder: recovered, clusterId: /is now cluster ([0-9a-f]+),/.exec(stdout)![1]! };
    const wrongStart = async () => {
      await using wrong = await start({ ...again, app });
      throw new Error(await until(() => wrong.raft.status().failure, 'the failure'));
    };
    expect(await wrongStart().catch(String)).to.include('written by a class app');
    const afterClass = defineApp({ ...app, previous: classApp(() => new Counter()), migrate: (state) => state });
    await using node = await start({ ...again, app: afterClass });
    expect(await node.commands.add()).to.equal(2);
  });

  it('snapshot save warns if the replica differs', async () => {
    const first = await runCalls();
    await first.commands.add();
    await first.raft.shutdown();
    await first.close();

    counter.step = 2;
    await using node = await runCalls({ repair: false });
    await until(() => node.raft.status().divergence !== undefined, 'the alarm');
    const { stderr } = await raftctl('snapshot', 'save', '--node', address, path.join(folder, 'backup'));
    expect(stderr).to.include('this backup may have a wrong state');
  });
});
