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
