import { readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect } from 'chai';
import { classApp, type DeclaredApp, type DeclaredNode, defineApp, RaftError, start } from '../src/index.js';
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
/** The results are the same, and the state is not. */
const shouting = defineApp({
  ...bank,
  commands: { ...bank.commands, note: (state, text: string) => void state.notes.push(text.toUpperCase()) },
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
  const differs = async (app: DeclaredApp, against?: DeclaredApp): Promise<AppTestError> => {
    const error = await failure(replay(app, folder(), { against }), AppTestError);
    expect(error.code, error.message).to.equal('REPLAY_DIFFERS');
    return error;
  };

  /** A running node that has applied four commands. */
  async function used(options: object = {}): Promise<DeclaredNode<typeof bank>> {
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app: bank, ...options }));
    await node.commands.add(10);
    await node.commands.note('hello');
    await node.commands.add(20);
    await node.commands.add(5);
    return node;
  }

  for (const storage of ['wal', 'rocksdb']) {
    it(`compares and migrates a directory of ${storage}, and leaves it as it is`, async () => {
      await (await used({ storage })).close();
      const before = contents(folder());
      expect(await replay(bank, folder())).to.deep.equal({ commands: 4, compared: 4, migrated: false });
      expect(await replay(bank2, folder())).to.deep.equal({ commands: 4, compared: 4, migrated: true });
      expect(contents(folder())).to.deep.equal(before);
    });

    it(`shows the exact command with the old code, while a node runs on ${storage}`, async () => {
      const node = await used({ storage });
      const { difference } = await differs(withFee, bank);
      expect(difference).to.include({ command: 'add', input: 20, recorded: 30, replayed: 29 });
      expect(await node.commands.add(1)).to.equal(36);
    });
  }

  it('finds other results and another state by the digests in the log', async () => {
    await (await used()).raft.shutdown();
    expect((await differs(withFee)).message)
      .to.include('another result')
      .and.include('add(20) gives 29');
    expect((await differs(shouting)).message)
      .to.include('another state')
      .and.include("note('hello')");
    expect((await differs(withFee, withFee)).message).to.include('the code in the option against');
  });

  it('finds the command that changes the state with the old code', async () => {
    await used();
    const { difference, message } = await differs(shouting, bank);
    expect(difference).to.include({ command: 'note', input: 'hello' });
    expect(message).to.include("state.notes[0] was 'hello', and with the new code it is 'HELLO'");
  });

  it('uses the snapshot if the log has no digests, and reports no success without either', async () => {
    const node = await used({ consensus: { checkInterval: Infinity } });
    expect(await failure(replay(bank2, folder()), AppTestError)).to.include({ code: 'NOTHING_TO_COMPARE' });
    expect(await replay(bank, folder(), { against: bank })).to.include({ compared: 4 });
    await node.raft.takeSnapshot();
    expect((await differs(withFee)).difference).to.include({ input: 5, recorded: 35, replayed: 34 });
    expect((await differs(shouting)).message).to.include("state.notes[0] is 'hello' in the snapshot");
  });

  it('begins with the snapshot if the start of the log is gone', async () => {
    const node = await used({ compaction: { trailingEntries: 0 } });
    await node.raft.takeSnapshot();
    await node.commands.add(30);
    await node.raft.shutdown();
    expect(await replay(bank, folder())).to.include({ commands: 1, compared: 1 });
    expect((await differs(withFee)).difference).to.include({ input: 30, replayed: 64 });
  });

  it('runs the migration on a backup, and says that it has compared nothing', async () => {
    const { raft } = await used();
    await raft.takeSnapshot();
    const file = path.join(nodes.folder, 'backup');
    for await (const { bytes } of raft.readSnapshot(new AbortController().signal))
      await writeFile(file, bytes, { flag: 'a' });
    expect(await replay(bank2, file)).to.deep.equal({ commands: 0, compared: 0, migrated: true });

    const migrating = (fee: (balance: number) => number): DeclaredApp =>
      defineApp({ ...v2, migrate: (old) => ({ ...old, fee: fee(old.balance) }) });
    const refuse = (balance: number): never => {
      throw new Error(`no fee for ${balance}`);
    };
    const cases: [DeclaredApp, string, string][] = [
      [withFee, 'NOTHING_TO_COMPARE', 'no command to replay'],
      [migrating(refuse), 'MIGRATION_FAILED', 'no fee for 35'],
      [migrating(() => Math.random()), 'NONDETERMINISTIC', 'migrate used Math.random()'],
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

  it('replays a class app, also as the version before a declared app', async () => {
    const counter = (step: number) => ({
      state: { count: 0 },
      apply(): number {
        return (this.state.count += step);
      },
    });
    const node = await nodes.start(counter(1));
    await node.write(null as never);
    await node.close();
    expect(await replay(() => counter(1), folder())).to.include({ commands: 1, compared: 1 });
    expect(
      await failure(
        replay(() => counter(2), folder()),
        AppTestError,
      ),
    ).to.include({ code: 'REPLAY_DIFFERS' });
    const declared = defineApp({
      ...bank,
      previous: classApp(() => counter(1)),
      migrate: ({ count }) => ({ balance: count, notes: [] }),
    });
    expect(await replay(declared, folder(), { against: () => counter(1) })).to.include({ compared: 1, migrated: true });
  });

  it('compares the calls in an archive', async () => {
    const to = path.join(nodes.folder, 'archive');
    const node = await used({ backup: { to, logInterval: 100 } });
    await until(async () => (await listBackups(new FsArchive(to))).length > 0, 'a backup');
    await node.commands.note('again');
    await node.commands.add(1);
    await node.close();
    expect((await replay(bank, to, { against: bank })).compared).to.be.at.least(2);
    const { difference } = await failure(replay(shouting, to, { against: bank }), AppTestError);
    expect(difference).to.include({ command: 'note' });
    expect((await failure(replay(bank, to, { cluster: 'other' }), RaftError)).message).to.include('the cluster other');
  });

  it('tries the pending migrations on a log of changes, and runs no command', async () => {
    const to = path.join(nodes.folder, 'archive');
    const against = defineApp({ ...bank, replicate: 'changes' });
    const node = await used({ app: against, backup: { to, logInterval: 100 } });
    await until(async () => (await listBackups(new FsArchive(to))).length > 0, 'a backup');
    await node.commands.add(20);
    await node.close();
    type State = ReturnType<typeof bank.state>;
    const app = defineApp({ ...withFee, replicate: 'changes', state: () => ({}) as State });
    const migrating = (change: (state: State) => unknown) => defineApp({ ...app, migrations: { change } });
    const failing = migrating(({ balance }) => expect.fail(`no fee for ${balance}`));
    const dropping = migrating((state) => Reflect.deleteProperty(state, 'balance'));
    for (const source of [to, folder()]) {
      expect(await replay(app, source)).to.deep.equal({ commands: 0, compared: 0, migrated: false });
      const { migrated, migrations } = await replay(dropping, source);
      expect(migrated).to.equal(true);
      expect(migrations?.[0]?.changes).to.deep.equal([{ kind: 'field', name: 'balance', change: 'removed' }]);
      expect((await failure(replay(failing, source), AppTestError)).message).to.include('no fee for 55');
    }
    expect((await failure(replay(dropping, to, { against }), AppTestError)).message).to.include('reads state.balance');
  });

  it('refuses a path that has no data', async () => {
    for (const source of [nodes.folder, folder()])
      expect(await failure(replay(bank, source), RaftError)).to.include({ code: 'INVALID_ARGUMENT' });
    expect(readdirSync(nodes.folder)).to.deep.equal([]);
  });
});
