import { defineApp, type MigrationContext, Table } from '@lolraft/app';
import { decodeMessage, type Entry } from '@lolraft/app/internal';
import { expect } from 'chai';
import { bank1, inCents, rejection } from './support/bank.js';
import { Group } from './support/group.js';

type State = ReturnType<typeof bank1.state>;

const withMigration = (change: (state: State, context: MigrationContext) => unknown) =>
  defineApp({ ...bank1, migrations: { change } });
const typeOf = (payload: Uint8Array): string => decodeMessage<Entry>(payload).header.type;

describe('a named migration on a shard', () => {
  let source: Group;
  before(async () => {
    source = await Group.create(bank1);
    for (const owner of ['fig', 'pear']) source.call('deposit', { owner, amount: 1 });
    source.call('promise', { owner: 'kiwi', delay: 1_000 });
    source.call('deposit', { owner: 'plum', amount: 0 }, 'first');
    expect(() => source.call('deposit', { owner: 'lime', amount: -1 }, 'refused')).to.throw('too little');
  });

  it('runs once without rows, and once for each key with only its rows and tasks', async () => {
    const runs: string[] = [];
    const app = withMigration(
      ({ balances }, { tasks }) => void runs.push(`${[...balances.keys()]}/${[...tasks].length}`),
    );
    await Group.withKeysOf(source, app).migrate();
    expect(runs).to.deep.equal(['/0', 'fig/0', '/1', 'pear/0', 'plum/0']);
  });

  it('keeps the rows of a table that it renames, and gives them to a new group', async () => {
    const app = defineApp({
      name: 'map',
      state: () => ({ accounts: new Table<string, number>() }),
      commands: bank1.commands as never,
      queries: { balance: ({ accounts }, owner: string) => accounts.get(owner) },
      migrations: {
        rename(state: { accounts?: unknown; balances?: unknown }) {
          state.accounts = state.balances;
          delete state.balances;
        },
      },
    });
    const group = Group.withKeysOf(source, app);
    await group.migrate();
    const moved = Group.withKeysOf(group, app);
    expect(moved.shard.describeLog()?.shape).to.equal(
      'version 1, the migrations ["rename"] and the tables ["accounts","notes"]',
    );
    expect(['fig', 'pear'].map((owner) => moved.query('balance', owner))).to.deep.equal([1, 1]);
  });

  const failures: Record<string, Parameters<typeof withMigration>[0]> = {
    'must keep their shard key': ({ balances }) => {
      if (balances.has('fig')) balances.set('other', 1);
    },
    'for no shard key': ({ balances }) => void balances.set('fig', 1),
    'has only tables': (state) => void Object.assign(state, { total: 0 }),
    'the same tables': (state) => {
      if (state.balances.has('fig')) Object.assign(state, { more: new Table() });
    },
    'the limit is 1 MiB': ({ balances, notes }) => {
      if (balances.has('pear')) notes.set(['pear', 0], 'x'.repeat(2 ** 20));
    },
    'the limit is 256 KiB': (_, { tasks }) => {
      for (const task of tasks) task.rewrite({ input: 'é'.repeat(200_000) });
    },
  };
  for (const [message, change] of Object.entries(failures))
    it(`changes nothing if it fails with "${message}"`, async () => {
      const group = Group.withKeysOf(source, withMigration(change));
      const { digest } = group.machine;
      expect((await rejection(group.migrate())).message).to.include(message);
      expect([group.machine.digest, group.machine.meta.migrations]).to.deep.equal([digest, []]);
    });

  it('has no effect during a move, and runs after it', async () => {
    const group = Group.withKeysOf(source, inCents().app);
    const { digest } = group.machine;
    const setMoving = (isMoving: boolean) => group.shard.servingChanged([], { isMoving, hasMoved: true });
    await group.migrate((payload) => typeOf(payload) === 'commitMigration' && setMoving(true));
    expect([group.machine.digest, group.machine.meta.attempts?.count]).to.deep.equal([digest, 0]);
    setMoving(false);
    await group.migrate();
    expect(group.query('balance', 'fig')).to.equal(100);
  });

  it('begins again if keys have arrived between its fragments and its commit', async () => {
    const group = new Group(inCents().app);
    group.importFrom(source, { from: '', to: 'm' });
    await group.migrate((payload) => typeOf(payload) === 'commitMigration' && group.importFrom(source, { from: 'm' }));
    expect(group.machine.tasks.byId.valuesArray().map(({ kind }) => kind)).not.to.include('fragment');
    await group.migrate();
    expect(['fig', 'pear'].map((owner) => group.query('balance', owner))).to.deep.equal([100, 100]);
  });

  it('keeps out the keys of a group that lacks it, has it alone, or has other tables by a correction', async () => {
    const groups = [Group.withKeysOf(source, bank1)];
    for (const table of ['first', 'corrected']) {
      const group = Group.withKeysOf(
        source,
        withMigration((state) => void Object.assign(state, { [table]: new Table() })),
      );
      await group.migrate();
      groups.push(group);
    }
    for (const target of groups) {
      expect(() => target.shard.checkImport(target.piece())).to.throw('wait for a new leader');
      target.lead();
      for (const other of groups) {
        const check = () => target.shard.checkImport(other.piece());
        if (other === target) check();
        else expect(check).to.throw().with.property('appCode', 'SHARDS_DIFFER');
      }
    }
  });
});
