import { execFile } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { LockClient } from '@lolraft/lock-client';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePorts, LocalCluster, ServerProcess, until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, type NodeOptions, start } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';

const programOf = (name: string) =>
  fileURLToPath(new URL(`../../bin/${name}.cjs`, import.meta.resolve(`@lolraft/${name}`)));
const run = (name: string, ...args: string[]) => promisify(execFile)(process.execPath, [programOf(name), ...args]);

const app = defineApp({
  name: 'count',
  state: () => ({ count: 0 }),
  commands: { add: (state, amount: number) => (state.count += amount) },
  queries: { count: (state) => state.count },
});

describe('fencing tokens after data was lost', function () {
  this.timeout(180_000);
  const nodes = new LocalCluster();
  let [n1, n2] = ['', ''];
  beforeEach(async () => {
    [n1 = '', n2 = ''] = (await freePorts(2)).map((port) => `ws://127.0.0.1:${port}`);
    nodes.members = { n1 };
  });
  afterEach(() => nodes[Symbol.asyncDispose]());

  const save = (name: string) => run(name, 'snapshot', 'save', nodes.path('backup'), '--endpoints', n1);
  const recover = (from: string, into: string) =>
    run('raftctl', 'recover', nodes.path(from), '--into', nodes.path(into), '--yes-i-know');
  const startIn = async (folder: string, options: Partial<NodeOptions> = {}, id = 'n1') =>
    nodes.adopt(await start({ ...nodes.options(id), folder: nodes.path(folder), app, ...options }));

  /** Runs the lock service on a directory, and returns the tokens of three grants. */
  async function grants(name: string, flags: string[] = [], last?: () => Promise<unknown>): Promise<number[]> {
    const args = [programOf('lock'), 'serve', '--id', 'n1', '--members', `n1=${n1}`, '--data-dir', nodes.path(name)];
    const server = await ServerProcess.start(name, process.execPath, [...args, ...flags], nodes.path(`${name}.log`));
    try {
      await using client = new LockClient({ transport: new WsClientTransport(), endpoints: [n1], timeout: 60_000 });
      const tokens: number[] = [];
      for (const lock of ['a', 'b', 'c']) tokens.push((await client.acquire(lock)).token);
      await last?.();
      return tokens;
    } finally {
      await server.stop('SIGTERM');
    }
  }

  it('of lock rise with a recovery from a directory, and with each restore of one backup', async () => {
    const tokens = await grants('old', [], () => save('lock'));
    cpSync(nodes.path('old'), nodes.path('behind'), { recursive: true });
    tokens.push(...(await grants('old')));
    await recover('behind', 'recovered');
    tokens.push(...(await grants('recovered', ['--bootstrap', 'manual'])));
    for (const name of ['first', 'second']) tokens.push(...(await grants(name, ['--restore', nodes.path('backup')])));
    expect(tokens).to.deep.equal([...new Set(tokens)].sort((a, b) => a - b));
  });

  it('of lock rise above a recovery that a directory or backup has missed, by one more restore', async () => {
    const saveAs = (name: string) => () => run('lock', 'snapshot', 'save', nodes.path(name), '--endpoints', n1);
    const restoring = (name: string): string[] => ['--restore', nodes.path(name)];
    await grants('old', [], saveAs('first.backup'));
    await grants('restored', restoring('first.backup'));
    for (const into of ['recovered', 'recovered-again']) await recover('restored', into);
    const highest = Math.max(...(await grants('recovered')));
    for (const [name, flags] of [
      ['recovered-again', []],
      ['restored-again', restoring('first.backup')],
    ] as const) {
      await grants(name, [...flags], saveAs(`${name}.backup`));
      expect(Math.min(...(await grants(`${name}-final`, restoring(`${name}.backup`))))).to.be.above(highest);
    }
  });

  it('are chosen by one of the members that have the option restore, also by one with a single transport', async () => {
    await (await startIn('old')).commands.add(5);
    await save('raftctl');
    await nodes.stop('n1');
    const restore = nodes.path('backup');
    let highest = 0;
    for (const attempt of ['first', 'second']) {
      const options = { restore, members: { n1, n2 } };
      const all = await Promise.all(['n1', 'n2'].map((id) => startIn(`${attempt}-${id}`, options, id)));
      for (const node of all) expect(await node.commands.add(0)).to.equal(5);
      const { snapshotIndex, lastIndex } = all[0]!.raft.status();
      expect(all[1]!.raft.status().snapshotIndex).to.equal(snapshotIndex).and.be.above(highest);
      highest = lastIndex;
      await Promise.all(all.map((node) => node.close()));
    }
    const transport = new WsTransport({ listen: new URL(n1).host });
    const sole = await startIn('sole', { restore, transport, clientTransport: new WsClientTransport() });
    expect(await sole.commands.add(0)).to.equal(5);
    expect(sole.raft.status().snapshotIndex).to.be.above(highest);
  });

  it('of lead stay above a recovery that the archive shows, if an older backup is restored', async () => {
    await (await startIn('old')).commands.add(5);
    await save('raftctl');
    await nodes.stop('n1');
    await recover('old', 'recovered');
    const backup = { to: nodes.path('archive') };
    mkdirSync(backup.to);
    const recovered = await startIn('recovered', { backup });
    await until(async () => (await listBackups(new FsArchive(backup.to))).length > 0, 'a backup');
    const { term } = recovered.raft.status();
    await recovered.close();
    const restored = await startIn('restored', { backup, restore: nodes.path('backup') });
    expect(await restored.commands.add(0)).to.equal(5);
    expect(restored.raft.status().term).to.be.above(term);
  });
});
