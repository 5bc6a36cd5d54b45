import { execFile } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { LockClient } from '@lolraft/lock-client';
import { listBackups } from '@lolraft/node/internal';
import { RaftClient } from '@lolraft/raft-client';
import { termAfterRecovery, termsByDate } from '@lolraft/raft-core/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePorts, isListening, LocalCluster, ProcessCluster, ServerProcess, until } from '@lolraft/tool-process-kit';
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
  async function grants(
    name: string,
    flags: string[] = [],
    last?: () => Promise<unknown>,
    program = programOf('lock'),
  ): Promise<number[]> {
    const args = [program, 'serve', '--id', 'n1', '--members', `n1=${n1}`, '--data-dir', nodes.path(name)];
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

  it('of lock rise above the restores and recoveries that a directory or backup has missed', async () => {
    const saveAs = (name: string) => () => run('lock', 'snapshot', 'save', nodes.path(name), '--endpoints', n1);
    const restoring = (name: string): string[] => ['--restore', nodes.path(name)];
    const tokens = await grants('old', [], saveAs('first.backup'));
    const recovering = async (from: string, into: string): Promise<void> => {
      await recover(from, into);
      tokens.push(...(await grants(into)));
    };
    tokens.push(...(await grants('restored', restoring('first.backup'), saveAs('second.backup'))));
    await recovering('restored', 'recovered');
    await recovering('restored', 'recovered-again');
    tokens.push(...(await grants('after-a-recovery', restoring('first.backup'))));
    tokens.push(...(await grants('from-the-second', restoring('second.backup'))));
    tokens.push(...(await grants('after-two-restores', restoring('first.backup'))));
    await recovering('old', 'missed-all');
    // A restart continues from the snapshot, or replays the command.
    tokens.push(...(await grants('missed-all')));
    expect(tokens).to.deep.equal([...new Set(tokens)].sort((a, b) => a - b));
    expect(tokens.at(-1), 'no gap puts them ahead of the clock').to.be.below(Date.now() * 1_000);
  });

  it('of lock and of leaders rise with an online recovery, also above a recovery that it has missed', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2');
    await cluster.startAll(({ id }) => cluster.serveCommand(programOf('lock'), id));
    const { address, dataDir } = cluster.node('n1');
    const grant = async (): Promise<number> => {
      await using client = new LockClient({
        transport: new WsClientTransport(),
        endpoints: [address],
        timeout: 60_000,
      });
      return (await client.acquire('a')).token;
    };
    const termNow = async (): Promise<number> => {
      await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: [address], session: false });
      return (await client.status(address)).term;
    };
    const tokens = [await grant()];
    await run('lock', 'snapshot', 'save', nodes.path('backup'), '--endpoints', address);
    for (const id of ['n2', 'n1']) await cluster.kill(id);
    cpSync(dataDir, nodes.path('survivor'), { recursive: true });
    cluster.wipe('n1');
    await run('raftctl', 'recover', nodes.path('survivor'), '--into', dataDir, '--yes-i-know');
    await cluster.start('n1');
    tokens.push(await grant());
    const missed = await termNow();
    await cluster.kill('n1');

    cluster.wipe('n1');
    cpSync(nodes.path('survivor'), dataDir, { recursive: true });
    await cluster.launch('n1');
    await until(() => isListening(cluster.node('n1').port), 'the survivor listens');
    await until(() => termsByDate(Date.now()) > missed - termAfterRecovery(0, 0), 'the clock is ahead of the terms');
    await run('raftctl', 'recover', '--host', 'n2', '--yes-i-know', '--endpoints', address);
    tokens.push(await grant());
    expect(await termNow()).to.be.above(missed);
    await cluster.kill('n1');
    tokens.push(...(await grants('restored', ['--restore', nodes.path('backup')])));
    expect(tokens).to.deep.equal([...new Set(tokens)].sort((a, b) => a - b));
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

  it('that are terms stay above a recovery that the archive shows, if an older backup is restored', async () => {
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

  // Only a released build shows that the step is needed, because this one takes the clock in any case.
  it('of lock rise with --restore-index, as the runbook of a rollback demands', async () => {
    const kvs = process.env['LOL_RELEASED_KVS'];
    const old = kvs === undefined ? programOf('lock') : path.resolve(kvs, '../../../lock/bin/lock.cjs');
    const restore = ['--restore', nodes.path('backup')];
    const tokens = await grants('old', [], () => save('lock'), old);
    tokens.push(...(await grants('upgraded', restore)));
    const index = Date.now() * 1_000;
    const last = await grants('rolled-back', [...restore, '--restore-index', String(index)], undefined, old);
    expect(last[0])
      .to.be.above(index)
      .and.above(Math.max(...tokens));
  });
});
