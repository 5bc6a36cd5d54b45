import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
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
  const run = (consensus = {}) =>
    start({ id: 'n1', members: { n1: address }, app, folder, consensus, endOnSignals: false, log: () => undefined });

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-app-repairs-'));
    address = `ws://127.0.0.1:${await freePort()}`;
    Object.assign(counter, { runs: 0, step: 1 });
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('log skip turns the timer of the entry into a failure, so that it does not fire again', async () => {
    const first = await run();
    const key = await first.commands.later();
    await until(() => counter.runs === 1, 'the timer');
    // Unlike close, this takes no snapshot.
    await first.raft.shutdown();
    await first.close();
    const { stdout } = await raftctl('log', 'dump', folder, '--json');
    const entries = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { index: number; kind: string });
    const index = entries.findLast(({ kind }) => kind === 'command')?.index;
    expect((await raftctl('log', 'skip', folder, String(index), '--yes')).stdout).to.include('it fired a timer');

    await using node = await run();
    expect(await node.status()).to.include({ timers: 0, failures: 1 });
    expect((await node.failures())[0]).to.include({ key, name: 'add' });
    expect([counter.runs, await node.queries.count()]).to.deep.equal([1, 0]);
  });

  it('recover makes a folder that starts with the printed id, and that new nodes can join', async () => {
    const at = async () => `ws://127.0.0.1:${await freePort()}`;
    const open = (id: string, members: Record<string, string>, more = {}) =>
      start({ id, members, app, folder: path.join(folder, id), endOnSignals: false, log: () => undefined, ...more });
    const before = { n1: address, n2: await at(), n3: await at() };
    const old = await Promise.all(Object.keys(before).map((id) => open(id, before)));
    await old[0]?.commands.add();
    await until(() => counter.runs === 3, 'all nodes have the write');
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
    expect(await open('n1', before, { folder: recovered }).catch(String)).to.include('set the option clusterId');
    expect(await open('n1', members, { clusterId }).catch(String)).to.include('needs the folder of --into');
    await using survivor = await open('n1', members, { clusterId, folder: recovered });
    expect(await survivor.commands.add()).to.equal(2);
    expect(await new Promise((resolve) => survivor.lead(({ token }) => resolve(token)))).to.be.above(lastToken);
    await using added = await open('n4', members, { clusterId });
    await raftctl('add', 'n4', members.n4, '--endpoints', address);
    expect(await added.commands.add()).to.equal(3);
    expect(added.raft.status().role).to.equal('follower');
  });

  it('snapshot save warns if the replica differs', async () => {
    const first = await run();
    await first.commands.add();
    await first.raft.shutdown();
    await first.close();

    counter.step = 2;
    await using node = await run({ repair: false });
    await until(() => node.raft.status().divergence !== undefined, 'the alarm');
    const { stderr } = await raftctl('snapshot', 'save', '--node', address, path.join(folder, 'backup'));
    expect(stderr).to.include('this backup may have a wrong state');
  });
});
