import { randomUUID } from 'node:crypto';
import { expect } from 'chai';
import { AppError, defineApp, effect, Table } from '../src/index.js';
import { AppTestError, testCluster, type TestCluster } from '../src/testing/index.js';
import { failure } from './support/failure.js';

interface Ticket {
  title: string;
  stamp: string;
  isClosed?: boolean;
}

const desk = defineApp({
  name: 'desk',
  state: () => ({
    id: randomUUID(),
    settings: { isLocked: false, theme: 'dark' },
    visits: {} as Record<string, number>,
    tickets: new Table<string, Ticket>(),
  }),
  effects: { mail: effect<Ticket>() },
  commands: {
    open(state, title: string) {
      if (state.settings.isLocked || state.tickets.has(title)) throw new Error('refused');
      state.visits[title] = 1;
      state.tickets.set(title, { title, stamp: `${Date.now()} ${Math.random()}` });
      return state.tickets.get(title);
    },
    close(state, title: string, { after, emit }) {
      const ticket = state.tickets.get(title) as Ticket;
      emit('mail', ticket);
      state.tickets.set(title, { ...structuredClone(ticket), isClosed: true });
      after(1_000, 'purge', title);
    },
    purge: (state, title: string) => state.tickets.delete(title),
    fill: (state, length: number) => void (state.settings.theme = 'x'.repeat(length)),
  },
  queries: {
    get: (state, title: string) => state.tickets.get(title),
    count: (state) => [...state.tickets.values()].filter(({ isClosed }) => isClosed !== true).length,
    settings: (state) => state.settings,
  },
});

type State = ReturnType<typeof desk.state>;
type Change = (state: State) => unknown;

/** A build whose `state()` declares no field, so that only the previous build can object. */
const changed = (migrations: Record<string, Change>) => defineApp({ ...desk, state: () => ({}) as State, migrations });

const rename = (object: object, name: string): void => {
  Reflect.set(object, 'renamed', Reflect.get(object, name));
  Reflect.deleteProperty(object, name);
};
const eachRow =
  (change: (row: Ticket) => unknown): Change =>
  (state) => {
    for (const row of state.tickets.values()) change(row);
  };

async function used(): Promise<TestCluster<typeof desk>> {
  const cluster = await testCluster(desk, { timeout: '60s' });
  await Promise.all([cluster.commands.open('a'), cluster.commands.open('b'), cluster.commands.close('b')]);
  await cluster.queries.get('a');
  return cluster;
}

async function refused(deploy: Promise<unknown>, text: string): Promise<AppTestError> {
  const error = await failure(deploy, AppTestError);
  expect(error.message).to.include(text);
  expect(error.code).to.equal('MIGRATION_FAILED');
  return error;
}

describe('the changes and migrations of a test cluster', function () {
  this.timeout(60_000);

  it('runs random commands once, with effects, timers, cron jobs, watches and the limit of an entry', async () => {
    await using cluster = await used();
    const seen: string[] = [];
    cluster.handle('mail', ({ title }) => seen.push(title));
    cluster.cron('report', '* * * * *', () => seen.push('report'));
    const counts = cluster.watch.count();
    expect((await counts.next()).value).to.equal(1);
    const ticket = await cluster.commands.open('c', { idempotencyKey: 'k' });
    expect(await cluster.commands.open('c', { idempotencyKey: 'k' })).to.deep.equal(ticket);
    expect((await counts.next()).value).to.equal(2);
    await cluster.advance('1m');
    expect(seen).to.deep.equal(['b', 'report']);
    expect(await cluster.queries.get('b')).to.equal(undefined);
    expect((await failure(cluster.commands.open('a'), AppError)).cause).to.be.an('error');
    expect((await failure(cluster.commands.fill(2_090_000), AppError)).appCode).to.equal('CHANGES_TOO_LARGE');
    await cluster.commands.fill(2_070_000);
  });

  it('migrates once, rolls back, and keeps the old build after a failure or a conflict', async () => {
    await using cluster = await used();
    const titles = cluster.watch.get('a');
    await titles.next();
    const mark = eachRow((row) => (row.title += '!'));
    for (const app of [changed({ mark }), desk, changed({ mark })]) await cluster.deploy(app);
    expect((await titles.next()).value).to.include({ title: 'a!' });
    const bad = (): unknown => JSON.parse('{');
    const { cause } = await refused(cluster.deploy(changed({ mark, bad })), 'the migration bad has failed');
    expect(cause).to.be.instanceOf(SyntaxError);
    await refused(cluster.deploy(changed({ other: mark })), 'lacks the applied mark');
    await cluster.commands.open('c');
    expect(await cluster.queries.get('a')).to.include({ title: 'a!' });
    expect((await cluster.status()).migrations).to.deep.equal(['mark']);
  });

  it('finds old code that uses what a migration has removed', async () => {
    await using cluster = await used();
    const cases: [Change, string][] = [
      [(state) => rename(state, 'tickets'), "get('a') reads state.tickets, which is gone"],
      [(state) => rename(state.settings, 'isLocked'), 'reads state.settings.isLocked'],
      [(state) => rename(state.settings, 'theme'), 'settings() returns an object without state.settings.theme'],
      [eachRow((row) => delete row.isClosed), 'count() reads state.tickets[*].isClosed'],
      [eachRow((row) => delete row.isClosed), "close('b') writes state.tickets[*].isClosed"],
      // On the last state, `open` refuses its inputs.
      [eachRow((row) => rename(row, 'stamp')), "open('b') writes state.tickets[*].stamp"],
      [eachRow((row) => Reflect.set(row, 'stamp', 1)), 'as String, which is now Number'],
      [(state) => Reflect.set(state, 'tickets', []), 'state.tickets is now Array'],
    ];
    for (const [change, text] of cases) await refused(cluster.deploy(changed({ change })), text);
  });

  it('finds a removed property that only a single call has written', async () => {
    await using cluster = await testCluster(desk, { timeout: '60s' });
    await cluster.commands.open('a');
    await refused(cluster.deploy(changed({ change: eachRow((row) => rename(row, 'stamp')) })), "open('a') writes");
  });

  it('accepts additions, the removal of unused properties, deleted data, and new refusals', async () => {
    await using cluster = await used();
    const add = eachRow((row) => Reflect.set(row, 'extra', Math.random()));
    await cluster.deploy(changed({ add }));
    const clean: Change = (state) => {
      eachRow((row) => Reflect.deleteProperty(row, 'extra'))(state);
      state.tickets.delete('b');
      state.visits = {};
    };
    await cluster.deploy(changed({ add, clean }));
    await cluster.deploy(changed({ add, clean, lock: (state) => (state.settings.isLocked = true) }));
    expect((await cluster.status()).migrations).to.have.length(3);
  });

  it('allows an incompatible deploy on request, and refuses a rollback across it', async () => {
    await using cluster = await used();
    await cluster.deploy(changed({ drop: eachRow((row) => delete row.isClosed) }), { rolling: false });
    expect(await cluster.queries.count()).to.equal(2);
    await refused(cluster.deploy(desk), 'Migrations stay');
  });

  it('finds a field that no migration creates, and a timer that the build cannot run', async () => {
    await using cluster = await used();
    const state = () => ({ ...desk.state(), settings: { ...desk.state().settings, fee: 1 } });
    for (const migrations of [{}, { empty: () => undefined }])
      await refused(cluster.deploy(defineApp({ ...desk, state, migrations })), 'state() has settings.fee');
    await refused(
      cluster.deploy(defineApp({ ...desk, commands: { open: desk.commands.open.bind(null) } })),
      'timers wait for',
    );
    await cluster.deploy(defineApp({ ...desk, state, migrations: { fee: (old) => (old.settings.fee = 2) } }));
    expect(await cluster.queries.settings()).to.include({ fee: 2 });
  });

  it('refuses a computed key only in a changed build, as a node does', async () => {
    const onDay = (day: string, queries = {}) =>
      defineApp({ name: 'visits', state: () => ({ visits: { [day]: 0 } }), commands: { visit: () => 1 }, queries });
    await using cluster = await testCluster(onDay('monday'));
    await cluster.deploy(onDay('tuesday'));
    await refused(cluster.deploy(onDay('friday', { other: () => 1 })), 'state() has visits.friday');
  });

  it('deploys the move that the manual of 0.4.0 shows', async () => {
    const first = defineApp({
      name: 'sum',
      state: () => ({ n: 0 }),
      commands: { add: (state, n: number) => (state.n += n) },
    });
    const migrations = { double: (state: { n: number }) => (state.n *= 2) };
    for (const previous of [first, defineApp({ ...first, version: 2, previous: first })]) {
      await using cluster = await testCluster(previous, { timeout: '60s' });
      await cluster.commands.add(2);
      const moved = defineApp({ ...previous, replicate: 'changes', previous });
      expect(await (await cluster.deploy(moved)).commands.add(1)).to.equal(3);
      expect(await (await cluster.deploy(defineApp({ ...previous, migrations }))).commands.add(1)).to.equal(7);
    }
  });
});
