import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp, type Migration, Table } from '../src/index.js';
import { testCluster } from '../src/testing/index.js';
import { failure } from './support/failure.js';

type Row = Record<string, unknown>;
const state = () => ({ fee: 1, legacy: { a: 1 }, users: new Table<number, Row>(), old: new Table<number, number>() });
type State = ReturnType<typeof state>;

const shop = defineApp({
  name: 'shop',
  state,
  commands: { add: ({ users }, row: Row) => void users.set(users.size, row) },
});
const build = (migrations: Record<string, Migration<State>>) =>
  defineApp({ ...shop, state: () => ({}) as State, migrations });
const rows = (added: number, changed: number, removed: number) => ({ added, changed, removed });

async function used() {
  const cluster = await testCluster(shop, { timeout: '60s' });
  const row = { name: 'secret', at: new Date(0), cents: 1 };
  await Promise.all([row, row, { ...row, cents: 0 }].map((each) => cluster.commands.add(each)));
  return cluster;
}

/** Returns the lines of the console, with a time of 0. */
async function printed(run: () => Promise<unknown>): Promise<string[]> {
  const { log, error } = console;
  const lines: string[] = [];
  console.log = console.error = (text: string) => void lines.push(...text.replace(/[\d,]+ ms/, '0 ms').split('\n'));
  await run().finally(() => Object.assign(console, { log, error }));
  return lines;
}

describe('the report of a deploy', function () {
  this.timeout(60_000);

  it('has what each migration did to each field, table and property', async () => {
    await using cluster = await used();
    const { migrations } = await cluster.deploy(
      build({
        reshape: {
          rows: { users: ({ name, cents, at }: Row) => ({ at, cents: Number(cents) * 100, label: name }) },
          drops: ['users.name'],
        },
        copy: (s) => (s.users = new Table(s.users)),
        rest(s) {
          s.users.set(7, {}).delete(0);
          Object.assign(s, { fee: 2, limit: 0, tags: new Table([['a', 1]]) });
          for (const name of ['legacy', 'old']) Reflect.deleteProperty(s, name);
        },
      }),
      { rolling: false },
    );
    expect(migrations.map(({ name }) => name)).to.deep.equal(['reshape', 'copy', 'rest']);
    for (const { milliseconds } of migrations) expect(milliseconds).to.be.above(0);
    expect(migrations.map(({ changes }) => changes)).to.deep.equal([
      [
        { kind: 'table', name: 'users', change: 'changed', rows: rows(0, 3, 0) },
        { kind: 'property', name: 'users.cents', change: 'changed', rows: rows(0, 2, 0) },
        { kind: 'property', name: 'users.label', change: 'added', rows: rows(3, 0, 0) },
        { kind: 'property', name: 'users.name', change: 'removed', rows: rows(0, 0, 3) },
      ],
      [],
      [
        { kind: 'field', name: 'fee', change: 'changed' },
        { kind: 'field', name: 'legacy', change: 'removed' },
        { kind: 'field', name: 'limit', change: 'added' },
        { kind: 'table', name: 'users', change: 'changed', rows: rows(1, 0, 1) },
        { kind: 'table', name: 'old', change: 'removed', rows: rows(0, 0, 0) },
        { kind: 'table', name: 'tags', change: 'added', rows: rows(1, 0, 0) },
      ],
    ]);
    expect((await cluster.deploy(build({ reshape() {}, copy() {}, rest() {} }))).migrations).to.deep.equal([]);
  });

  it('counts the entries of a dictionary together', async () => {
    await using cluster = await used();
    const entries = Object.fromEntries(Array.from({ length: 150 }, (_, at) => [`id${at}`, at]));
    const { migrations } = await cluster.deploy(build({ fill: (s) => Object.assign(s.users.get(0)!, entries) }));
    expect(migrations[0]?.changes).to.have.length(102);
    expect(migrations[0]?.changes[1]).to.deep.include({ name: 'users.*', rows: rows(50, 0, 0) });
  });

  const accidents: [string, Migration<State>][] = [
    ['users', (s) => s.users.forEach((row, key) => s.users.set(key, (row['deletedAt'] = null as never)))],
    ['users', { rows: { users: (row: Row) => ({ ...row, items: (row['items'] as Row[]).map((i) => (i['n'] = 1)) }) } }],
    ['users', { rows: { users: (row: Row) => ((row['byId'] as Map<number, unknown>).set(1, 1), row) } }],
    ['legacy', (s) => void (s.legacy = s.legacy.a = null as never)],
  ];
  for (const [position, [field, accident]] of accidents.entries())
    it(`warns if an object becomes a primitive (${position + 1})`, async () => {
      await using cluster = await testCluster(shop, { timeout: '60s' });
      await cluster.commands.add({ items: [{ n: 0 }], byId: new Map([[1, {}]]), at: new Date(0) });
      const dates = { rows: { users: (row: Row) => ({ ...row, at: Number(row['at']) }) } };
      expect(await printed(() => cluster.deploy(build({ dates, accident }), { rolling: false }))).to.deep.equal([
        `lolraft: check the migration accident: it replaces an object in ${field} by null or another primitive`,
      ]);
    });

  it('warns if a table is created again', async () => {
    await using cluster = await used();
    const app = build({ again: (s) => void (s.users = new Table()) });
    expect(await printed(() => cluster.deploy(app, { rolling: false }))).to.deep.equal([
      'lolraft: check the migration again: it removes all rows of users',
    ]);
  });

  it('prints each warning once, and the rest on request', async () => {
    await using cluster = await used();
    const summary = () => ({ migrated: 0 });
    const warnings = await printed(() => cluster.deploy(build({ summary })));
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.include('check the migration summary: it returns a value of the kind Object');
    const app = build({ summary, idle() {}, unwrap: { rows: { users: (row: Row) => row['at'] }, drops: ['users.*'] } });
    expect(await printed(() => cluster.deploy(app, { print: true, rolling: false }))).to.deep.equal([
      'migration idle: 0 ms',
      '  no changes',
      'migration unwrap: 0 ms',
      '  table users changed (rows: 3 changed)',
      ...['at', 'cents', 'name'].map((name) => `  property users.${name} removed in 3 rows`),
    ]);
    await failure(cluster.deploy(app, { print: 'yes' as never }), InvalidArgumentError);
  });
});
