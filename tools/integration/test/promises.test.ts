import { rejects } from 'node:assert/strict';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { shardApp } from '@lolraft/sharding/declared';
import { freePorts, LocalCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { AppError, type DeclaredNode, defineApp, start as startNode, Table } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { describe, it } from 'mocha';

const refuse = async (): Promise<void> => {
  await (0 as unknown);
  throw new AppError('FORBIDDEN', 'not yours');
};
const later = (work: () => unknown): Promise<unknown> => Promise.resolve().then(work);
const ignore = (): void => undefined;

/** The cases by name: the code with which a command fails, and the promises that it creates. `use` uses the state. */
const CASES: Record<string, readonly [string | undefined, (use: () => unknown) => unknown]> = {
  none: [undefined, ignore],
  resolved: [undefined, () => later(ignore)],
  rejected: ['FORBIDDEN', refuse],
  caught: [undefined, () => refuse().catch(ignore)],
  rejectedThen: ['FORBIDDEN', () => refuse().then(ignore)],
  caughtThen: [undefined, () => refuse().then(ignore).catch(ignore)],
  nested: ['FORBIDDEN', () => later(() => void refuse())],
  adopted: [undefined, () => later(refuse).catch(ignore)],
  all: [undefined, () => Promise.allSettled([refuse(), Promise.all([refuse(), refuse()])])],
  awaited: [undefined, () => (async () => await refuse())().catch(ignore)],
  use: ['OUTSIDE_COMMAND', later],
  caughtUse: ['OUTSIDE_COMMAND', (use) => later(use).catch(ignore)],
  pending: [undefined, () => new Promise(ignore)],
};
const NAMES = Object.keys(CASES);
const CODES = NAMES.map((name) => CASES[name]![0]);
const PASSING = NAMES.filter((name) => CASES[name]![0] === undefined).sort();

const runs: string[] = [];
function start(name: string, use: () => unknown): void {
  runs.push(name);
  CASES[name]![1](use);
}

async function expectOutcomes(call: (name: string) => Promise<unknown>): Promise<void> {
  runs.length = 0;
  const codes = await Promise.all(
    NAMES.map((name) => call(name).then(ignore, (error: unknown) => (error as AppError).appCode)),
  );
  expect(codes).to.deep.equal(CODES);
  expect(runs).to.have.members(NAMES);
}

const rows = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table<string, { n: number }>() }),
  commands: {
    go({ rows }, name: string) {
      rows.set(name, { n: 0 });
      start(name, () => rows.has(name));
    },
    plan: (_, name: string, { after }) => void after(0, 'go', name),
  },
  queries: { has: ({ rows }, name: string) => rows.has(name) },
});

async function stored(has: (name: string) => Promise<boolean>): Promise<string[]> {
  const found = await Promise.all(NAMES.map(has));
  return NAMES.filter((_, at) => found[at]).sort();
}

describe('a command that creates promises', function () {
  this.timeout(60_000);

  it('runs once, and stores all or nothing in memory', async () => {
    await using cluster = await testCluster(rows);
    await expectOutcomes((name) => cluster.commands.go(name));
    expect(await stored((name) => cluster.queries.has(name))).to.deep.equal(PASSING);
  });

  it('does so on shards', async () => {
    await using cluster = await testCluster(shardApp(rows, { go: String, plan: String, has: String }));
    await expectOutcomes((name) => cluster.commands.go(name));
    expect(await stored((name) => cluster.queries.has(name))).to.deep.equal(PASSING);
  });

  it('does so for a timer', async () => {
    await using cluster = await testCluster(rows);
    runs.length = 0;
    for (const name of ['rejected', 'resolved']) await cluster.commands.plan(name);
    await until(() => cluster.queries.has('resolved'), 'the second timer has fired');
    expect(await cluster.queries.has('rejected')).to.equal(false);
    expect(runs).to.deep.equal(['rejected', 'resolved']);
  });

  it('does so on SQLite', async () => {
    const app = defineApp({
      name: 'sql',
      state: sqlite('CREATE TABLE t (name TEXT)'),
      commands: {
        go(db, name: string) {
          db.prepare('INSERT INTO t VALUES (?)').run(name);
          start(name, () => db.prepare('DELETE FROM t').run());
        },
      },
      queries: { has: (db, name: string) => db.prepare('SELECT 1 FROM t WHERE name = ?').get(name) !== undefined },
    });
    await using cluster = await testCluster(app, { sqlite: SQLITE_BINDING });
    await expectOutcomes((name) => cluster.commands.go(name));
    expect(await stored((name) => cluster.queries.has(name))).to.deep.equal(PASSING);
  });

  it('fails if a promise changes a field, or an object that the command has got', async () => {
    const app = defineApp({
      name: 'fields',
      state: () => ({ n: 0, list: [0], rows: new Table([['a', { n: 0 }]]) }),
      commands: {
        field: (state) => void later(() => state.n++),
        list: ({ list }) => void later(() => list.push(1)),
        row(state) {
          const row = state.rows.get('a')!;
          state.n++;
          void later(() => row.n++);
        },
      },
      queries: { n: ({ n }) => n },
    });
    await using cluster = await testCluster(app);
    for (const name of ['field', 'list', 'row'] as const)
      await rejects(cluster.commands[name](), { appCode: 'OUTSIDE_COMMAND' });
    expect(await cluster.queries.n()).to.equal(0);
  });
});

describe('a hold', function () {
  this.timeout(60_000);
  let during: () => unknown = ignore;
  const app = defineApp({
    name: 'hold',
    state: () => ({ list: [] as string[] }),
    commands: {
      add({ list }, text: string) {
        runs.push(text);
        void later(during);
        during = ignore;
        return list.push(text);
      },
    },
    queries: { list: ({ list }) => list },
  });
  type Nodes = LocalCluster<DeclaredNode<typeof app>>;

  async function leaderOf(cluster: Nodes, ...ids: string[]): Promise<DeclaredNode<typeof app>> {
    const ports = await freePorts(ids.length);
    cluster.members = Object.fromEntries(ids.map((id, at) => [id, `ws://127.0.0.1:${ports[at]}`]));
    const nodes = await Promise.all(
      ids.map(async (id) => cluster.adopt(await startNode({ ...cluster.options(id), app }))),
    );
    await nodes[0]!.commands.add('first');
    runs.length = 0;
    return nodes.find((node) => node.raft.status().role === 'leader')!;
  }

  it('ends, and lets later writes pass, if its caller stops waiting', async () => {
    await using cluster: Nodes = new LocalCluster();
    const node = await leaderOf(cluster, 'n1');
    const caller = new AbortController();
    during = () => caller.abort();
    await rejects(node.commands.add('held', { signal: caller.signal }));
    expect([await node.commands.add('next'), runs]).to.deep.equal([3, ['held', 'next']]);
  });

  it('delays no shutdown, and its command is stored if it is acknowledged', async () => {
    await using cluster: Nodes = new LocalCluster();
    const node = await leaderOf(cluster, 'n1');
    const stopped = Promise.withResolvers<unknown>();
    during = () => stopped.resolve(cluster.stop('n1'));
    const [outcome] = await Promise.all([node.commands.add('held').catch(ignore), stopped.promise]);
    const list = await cluster.adopt(await startNode({ ...cluster.options('n1'), app })).queries.list();
    expect(runs).to.deep.equal(['held']);
    expect(list).to.deep.equal(outcome === undefined ? ['first'] : ['first', 'held']);
  });

  it('stores its command once if the leadership moves', async () => {
    await using cluster: Nodes = new LocalCluster();
    const node = await leaderOf(cluster, 'n1', 'n2', 'n3');
    const moved = Promise.withResolvers<unknown>();
    during = () => moved.resolve(node.raft.transferLeadership());
    await Promise.all([node.commands.add('held'), moved.promise]);
    await node.commands.add('next');
    expect(await node.queries.list()).to.deep.equal(['first', 'held', 'next']);
  });
});

describe('work that outlasts its command', function () {
  this.timeout(60_000);
  let resume: () => unknown = ignore;
  const app = defineApp({
    name: 'late',
    state: () => ({ n: 0 }),
    commands: {
      use: (state) => void (resume = () => expect(() => state.n++).to.throw('after its command had ended')),
      reject: () => void new Promise((_, reject) => (resume = () => reject(new Error('too late')))),
    },
  });

  it('is a problem in the status, under the name of its command, if it uses SQLite', async () => {
    const gate = Promise.withResolvers<unknown>();
    const used = Promise.withResolvers<unknown>();
    const use = (db: Database) => void gate.promise.then(() => db.prepare('DELETE FROM t').run()).catch(used.resolve);
    const app = defineApp({ name: 'late', state: sqlite('CREATE TABLE t (a)'), commands: { use, other: ignore } });
    await using cluster = new LocalCluster<DeclaredNode<typeof app>>();
    cluster.members = { n1: `ws://127.0.0.1:${(await freePorts(1))[0]}` };
    const node = cluster.adopt(await startNode({ ...cluster.options('n1'), app, sqlite: SQLITE_BINDING }));
    await node.commands.use();
    await node.commands.other();
    gate.resolve(undefined);
    expect(await used.promise).to.include({ appCode: 'OUTSIDE_COMMAND' });
    expect(JSON.stringify(node.health())).to.include('after their end (use)');
  });

  for (const name of ['use', 'reject'] as const) {
    it(`fails a test: ${name}`, async () => {
      const cluster = await testCluster(app);
      await cluster.commands[name]();
      await resume();
      await rejects(cluster.close(), new RegExp(`the command or migration ${name} has failed after its end`));
    });

    it(`is a problem in the status: ${name}`, async () => {
      await using cluster = new LocalCluster<DeclaredNode<typeof app>>();
      cluster.members = { n1: `ws://127.0.0.1:${(await freePorts(1))[0]}` };
      const node = cluster.adopt(await startNode({ ...cluster.options('n1'), app }));
      await node.commands[name]();
      await resume();
      expect(JSON.stringify(node.health())).to.include(`after their end (${name})`);
    });
  }
});

describe('a late change of a value that a command has held', function () {
  this.timeout(60_000);
  const newRow = () => ({ n: 0, list: [0], map: new Map([[0, { n: 0 }]]), set: new Set([0]), at: new Date(0) });
  type Row = ReturnType<typeof newRow>;
  const CHANGES: Record<string, (row: Row) => unknown> = {
    property: (row) => row.n++,
    list: (row) => row.list.push(1),
    map: (row) => row.map.get(0)!.n++,
    set: (row) => row.set.add(1),
    date: (row) => row.at.setTime(1),
  };
  const REPORT = /was changed after \w+ had returned.*make the helper synchronous/;
  const own = { n: 0 };
  let gate = Promise.withResolvers<unknown>();
  let done: Promise<unknown>;
  let change: (row: Row) => unknown;
  const defer = (row: Row): void => void (done = gate.promise.then(() => change(row)));
  const app = defineApp({
    name: 'held',
    state: () => ({ rows: new Table<string, Row>(), own: new Table<string, { n: number }>() }),
    commands: {
      add: ({ rows }, key: string) => void rows.set(key, newRow()),
      old: ({ rows }, key: string) => defer(rows.get(key)!),
      fresh: ({ rows }, key: string) => defer(rows.set(key, newRow()).get(key)!),
      timeout({ rows }, key: string) {
        const row = rows.get(key)!;
        setTimeout(() => gate.resolve(change(row)), 0);
      },
      bump(state, key: string) {
        own.n++;
        state.own.set(key, own);
        state.rows.get(key)!.n++;
        defer(state.rows.get(key)!);
      },
    },
    queries: { row: ({ rows }, key: string) => rows.get(key) },
  });
  const keys = { add: String, old: String, fresh: String, timeout: String, bump: String, row: String };
  const fields = defineApp({
    name: 'held',
    state: () => ({ row: newRow() }),
    commands: { field: ({ row }) => defer(row) },
  });

  function prepare(next: typeof change): void {
    gate = Promise.withResolvers();
    change = next;
  }

  function resume(): Promise<unknown> {
    gate.resolve(undefined);
    return done;
  }

  for (const [where, open] of [
    ['in memory', () => testCluster(app)],
    ['on shards', () => testCluster(shardApp(app, keys))],
  ] as const) {
    for (const name of ['old', 'fresh', 'timeout'] as const)
      it(`fails a test ${where}, and reaches no later call: ${name}`, async () => {
        prepare(CHANGES['property']!);
        const cluster = await open();
        await cluster.commands.add('a');
        const outcome = (async () => {
          await cluster.commands[name]('a');
          await (name === 'timeout' ? gate.promise : resume());
          expect(await cluster.queries.row('a')).to.deep.equal(newRow());
          await cluster.close();
        })();
        await rejects(outcome, { code: 'LATE_WORK', message: REPORT }).finally(() => cluster.close());
      });

    it(`is not reported ${where} for a logger, later commands, or an object of the app`, async () => {
      prepare((row) => JSON.stringify(row));
      await using cluster = await open();
      await cluster.commands.add('a');
      for (let i = 0; i < 3; i++) await cluster.commands.bump('a');
      own.n++;
      await resume();
    });
  }

  for (const [name, each] of Object.entries(CHANGES))
    it(`fails a test for a field: ${name}`, async () => {
      prepare(each);
      const cluster = await testCluster(fields);
      await cluster.commands.field();
      await resume();
      await rejects(cluster.close(), REPORT);
    });

  it('is looked for once more when newer values replace those of a promise that never settles', async () => {
    const rows: { text: string }[] = [];
    const large = defineApp({
      name: 'large',
      state: () => ({ rows: new Table<string, { text: string }>() }),
      commands: {
        add: (state) => void state.rows.set('a', { text: 'x'.repeat(1.5 * 2 ** 20) }),
        hold(state) {
          rows.push(state.rows.get('a')!);
          void new Promise(ignore);
        },
      },
    });
    await using cluster = await testCluster(large);
    await cluster.commands.add();
    for (let i = 0; i < 10; i++) await cluster.commands.hold();
    rows[0]!.text = '';
    await rejects(cluster.commands.hold(), REPORT);
  });

  it('is a problem in the status', async () => {
    prepare(CHANGES['property']!);
    await using cluster = new LocalCluster<DeclaredNode<typeof app>>();
    cluster.members = { n1: `ws://127.0.0.1:${(await freePorts(1))[0]}` };
    const node = cluster.adopt(await startNode({ ...cluster.options('n1'), app }));
    await node.commands.add('a');
    await node.commands.old('a');
    await resume();
    await until(() => JSON.stringify(node.health()).includes('after their end (old)'), 'the change is reported');
    expect(await node.queries.row('a')).to.deep.equal(newRow());
  });
});
