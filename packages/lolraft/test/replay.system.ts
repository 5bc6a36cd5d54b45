import { readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { type DeclaredApp, type DeclaredNode, defineApp, RaftError, start } from '../src/index.js';
import { AppTestError, replay } from '../src/testing/index.js';
import { testNodes } from './support/cluster.js';
import { failure } from './support/failure.js';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { until } from '@lolraft/tool-process-kit';

const bank = defineApp({
  name: 'bank',
  state: () => ({ balance: 0, notes: [] as string[] }),
  commands: {
    add: (state, amount: number) => (state.balance += amount),
    note: (state, text: string) => void state.notes.push(text),
  },
});
/** From 20 on, `add` takes a fee. */
const withFee = defineApp({
  ...bank,
  commands: { ...bank.commands, add: (state, amount: number) => (state.balance += amount < 20 ? amount : amount - 1) },
});
const v2 = { ...bank, version: 2, previous: bank, state: () => ({ ...bank.state(), fee: 0 }) };
const bank2 = defineApp({ ...v2, migrate: (old) => ({ ...old, fee: 1 }) });

function contents(folder: string): unknown[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name));
  return files.map((file) => [file, statSync(file).isFile() && readFileSync(file).toString('base64')]);
}

describe('replay', () => {
  const nodes = testNodes();
  const folder = (): string => path.join(nodes.folder, 'n1');

  /** A running node that has applied four commands, by default in a log of calls. */
  async function used(options: object = {}): Promise<DeclaredNode<typeof bank>> {
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app: asReleased(bank), ...options }));
    await node.commands.add(10);
    await node.commands.note('hello');
    await node.commands.add(20);
    await node.commands.add(5);
    return node;
  }

  for (const storage of ['wal', 'rocksdb']) {
    it(`replays and migrates a directory of ${storage}, and leaves it as it is`, async () => {
      await (await used({ storage })).close();
      const before = contents(folder());
      expect(await replay(bank, folder())).to.deep.equal({ commands: 4, migrated: false });
      expect(await replay(bank2, folder())).to.deep.equal({ commands: 4, migrated: true });
      expect(contents(folder())).to.deep.equal(before);
    });

    it(`reads the directory of a node that runs on ${storage}`, async () => {
      const node = await used({ storage });
      expect(await replay(withFee, folder())).to.deep.equal({ commands: 4, migrated: false });
      expect(await node.commands.add(1)).to.equal(36);
    });
  }

  it('names each command that exceeds a limit of a log of changes, until that is raised', async () => {
    const heavy = defineApp({
      ...bank,
      timeLimits: { command: 50 },
      commands: {
        ...bank.commands,
        add(state, amount: number) {
          // Only the time of this thread counts, less an allowance of up to 2.5 s that grows with the heap.
          const start = process.threadCpuUsage();
          while (amount === 20 && process.threadCpuUsage(start).user < 2_700_000) for (let i = 0; i < 1e6; i++);
          return (state.balance += amount);
        },
        note: (state, text: string) => void state.notes.push(text.repeat(500_000)),
      },
    });
    await (await used()).close();
    const { code, message } = await failure(replay(heavy, folder()), AppTestError);
    expect(code).to.equal('LIMIT_EXCEEDED');
    expect(message).to.match(/the command note has changed 2.4 MiB.* maxEntryBytes: 3145728 /);
    expect(message).to.match(/the command add has taken \d+ ms, and the limit will be 50 ms/);
    const raised = defineApp({ ...heavy, timeLimits: { command: '10s' } });
    expect(await replay(raised, folder(), { limits: { maxEntryBytes: 3145728 } })).to.include({ commands: 4 });
  }).timeout(180_000);

  it('begins with the snapshot if the start of the log is gone', async () => {
    const node = await used({ compaction: { trailingEntries: 0 } });
    await node.raft.takeSnapshot();
    await node.commands.add(30);
    await node.raft.shutdown();
    expect(await replay(bank, folder())).to.include({ commands: 1 });
  });

  it('runs the migration on a backup', async () => {
    const { raft } = await used();
    await raft.takeSnapshot();
    const file = path.join(nodes.folder, 'backup');
    for await (const { bytes } of raft.readSnapshot(new AbortController().signal))
      await writeFile(file, bytes, { flag: 'a' });
    expect(await replay(bank2, file)).to.deep.equal({ commands: 0, migrated: true });

    const migrating = (fee: (balance: number) => number): DeclaredApp =>
      defineApp({ ...v2, migrate: (old) => ({ ...old, fee: fee(old.balance) }) });
    const refuse = (balance: number): never => {
      throw new Error(`no fee for ${balance}`);
    };
    const cases: [DeclaredApp, string, string][] = [
      [migrating(refuse), 'MIGRATION_FAILED', 'no fee for 35'],
      [defineApp({ ...bank, state: v2.state }), 'NODE_FAILED', 'with the unchanged program first'],
      [defineApp({ ...bank, name: 'other' }), 'NODE_FAILED', 'belongs to the app bank'],
    ];
    for (const [app, code, text] of cases) {
      const error = await failure(replay(app, file), AppTestError);
      expect(error.code).to.equal(code);
      expect(error.message).to.include(text);
    }
    truncateSync(file, statSync(file).size - 1);
    expect(await failure(replay(bank2, file), RaftError)).to.include({ code: 'CORRUPTION' });
  });

  it('replays the calls in an archive', async () => {
    const to = path.join(nodes.folder, 'archive');
    const node = await used({ backup: { to, logInterval: 100 } });
    await until(async () => (await listBackups(new FsArchive(to))).length > 0, 'a backup');
    await node.commands.note('again');
    await node.commands.add(1);
    await node.close();
    expect((await replay(bank, to)).commands).to.be.at.least(2);
    expect((await failure(replay(bank, to, { cluster: 'other' }), RaftError)).message).to.include('the cluster other');
  });

  it('tries the pending migrations on a log of changes, and runs no command', async () => {
    const to = path.join(nodes.folder, 'archive');
    const against = defineApp({ ...bank, privateInputs: false });
    const node = await used({ app: against, backup: { to, logInterval: 100 } });
    await until(async () => (await listBackups(new FsArchive(to))).length > 0, 'a backup');
    await node.commands.add(20);
    await node.close();
    type State = ReturnType<typeof bank.state>;
    const app = defineApp({ ...withFee, state: () => ({}) as State });
    const migrating = (change: (state: State) => unknown) => defineApp({ ...app, migrations: { change } });
    const failing = migrating(({ balance }) => expect.fail(`no fee for ${balance}`));
    const dropping = migrating((state) => Reflect.deleteProperty(state, 'balance'));
    for (const source of [to, folder()]) {
      expect(await replay(app, source)).to.deep.equal({ commands: 0, migrated: false });
      const { migrated, migrations } = await replay(dropping, source);
      expect(migrated).to.equal(true);
      expect(migrations?.[0]?.changes).to.deep.equal([{ kind: 'field', name: 'balance', change: 'removed' }]);
      expect((await failure(replay(failing, source), AppTestError)).message).to.include('no fee for 55');
    }
    expect((await failure(replay(dropping, to, { against }), AppTestError)).message).to.include('reads state.balance');
  });

  it('names the commands of the older build for which the log has no input', async () => {
    await used({ app: bank });
    const next = defineApp({ ...bank, migrations: { clear: (state) => void (state.notes = []) } });
    expect((await replay(next, folder(), { against: bank })).untried).to.deep.equal(['add', 'note']);
  });

  it('refuses a path that has no data', async () => {
    for (const source of [nodes.folder, folder()])
      expect(await failure(replay(bank, source), RaftError)).to.include({ code: 'INVALID_ARGUMENT' });
    expect(readdirSync(nodes.folder)).to.deep.equal([]);
  });
});
