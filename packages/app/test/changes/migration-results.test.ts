import { complete } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { withChecksum } from '../../src/changes/plan.js';
import { recordMigrations } from '../../src/changes/record-migrations.js';
import { versionOf } from '../../src/define-app.js';
import { defineApp, type Migration, Table } from '../../src/index.js';
import { migrateByKey } from '../../src/shards/migrate-by-key.js';
import { TestLog, thrown } from '../support/log.js';

const newRow = () => ({ name: 'anna', at: new Date(NaN), tags: ['b', 'a'], inner: { x: 0 }, byId: new Map([[1, {}]]) });
const declared = () => ({
  price: 1,
  cfg: { a: {} },
  items: [{ x: 0 }],
  users: new Table<string, Row>([['anna', newRow()]]),
  counts: new Table([['anna', 1]]),
  lists: new Table([['anna', [2, 1]]]),
});
const stored = () => ({ ...declared(), legacy: 'old' });
type Loose<T> = T & Record<string, unknown>;
type State = Loose<ReturnType<typeof declared>>;
type Row = Loose<ReturnType<typeof newRow>>;

/** Runs a migration in a build that has dropped the field `legacy`. Returns the warnings. */
function migrate(migration: Migration<never>, old: () => object = stored, state: () => object = declared): string[] {
  const parts = { name: 'shop', commands: { nothing: () => undefined } } as const;
  const { machine } = new TestLog(defineApp({ ...parts, state: old })).begin();
  const code = versionOf(defineApp({ ...parts, state, migrations: { migration: migration as () => void } }));
  const all: string[] = [];
  const observe = () => (_: unknown, warnings: readonly string[]) => void all.push(...warnings);
  complete(recordMigrations(code, machine, code.migrations, observe));
  return all;
}

function check<F extends (value: never) => unknown>(
  migrationOf: (change: F) => Migration<never>,
  cases: { readonly fails: F[]; readonly warns?: F[]; readonly runs: F[] },
  advice: string,
): void {
  const titleOf = (change: F): string => String(change).replaceAll(/\s+/g, ' ');
  for (const change of cases.fails)
    it(`fails: ${titleOf(change)}`, () => {
      const error = thrown(() => migrate(migrationOf(change)));
      expect(error.appCode).to.equal('MIGRATION_FAILED');
      expect(error.message).to.include(advice);
    });
  for (const change of cases.warns ?? [])
    it(`warns: ${titleOf(change)}`, () => void expect(migrate(migrationOf(change))).to.have.length(1));
  for (const change of cases.runs)
    it(`runs: ${titleOf(change)}`, () => void expect(migrate(migrationOf(change))).to.deep.equal([]));
}

describe('the result of a migration function', () => {
  check<(state: State) => unknown>(
    (change) => change,
    {
      fails: [
        (s) => ({ ...s, price: 100 }),
        ({ legacy: _, ...rest }) => rest,
        ({ legacy: _, ...rest }) => ((rest.cfg.a = 1), { ...rest, price: 100 }),
        (s) => ((s.price = 2), { ...s, more: 1 }),
        (s) => ({ items: s.items.map(({ x }) => ({ x: x + 1 })) }),
        () => ({ users: new Table() }),
        function* (s) {
          yield;
          return { ...s, price: 100 };
        },
      ],
      warns: [
        () => ({ migrated: 0 }),
        () => ({ users: 12 }),
        () => ({ price: 0 }),
        (s) => ((s.price = 2), { items: ['a summary'] }),
        (s) => (delete s['legacy'], { ...s }),
        (s) => s.items.pop(),
        (s) => s.items.map((item) => (item.x = 1)),
        (s) => new Table(s.counts),
        () => (draft: State) => draft,
      ],
      runs: [
        (s) => s,
        (s) => (s['fees'] = 0),
        (s) => (s.cfg = { a: {} }),
        (s) => (s.cfg.a = { items: [], price: 1 }),
        (s) => s.users.set('bert', newRow()),
        (s) => (s['more'] = new Table()),
        (s) => (s.users.get('anna')!['own'] = { items: [] }),
        (s) => s.users.get('anna'),
        function* (s) {
          yield s.price++;
        },
      ],
    },
    'change the state in place',
  );

  it('does not excuse the loss of a Table that state() still has', () => {
    const replace = (s: State) => void (s.users = new Map(s.users) as never);
    expect(() => migrate(replace)).to.throw('state() still has users (Table)');
    const { users: _, ...without } = declared();
    const remove = (s: Partial<State>) => delete s.users;
    expect(migrate(remove, stored, () => ({ ...without, counts: new Table(), lists: new Table() }))).to.deep.equal([]);
  });

  it('may be a summary with the name of the only table, but no new state of numbers', () => {
    const tables = () => ({ users: new Table() });
    expect(migrate(() => ({ users: 0 }), tables, tables)).to.have.length(1);
    const [old, state] = [() => ({ price: 1, fee: 1 }), () => ({ price: 1 })];
    expect(() => migrate(() => ({ price: 100 }), old, state)).to.throw('change the state in place');
  });
});

describe('the result of a row function', () => {
  check<(row: Row) => unknown>(
    (users) => ({ rows: { users } }),
    {
      fails: [
        (row) => (row['deletedAt'] = null),
        (row) => (row['n'] = 1),
        (row) => (row['labels'] ??= []),
        (row) => (row.at = new Date(0)),
        (row) => (row['address'] = { city: '' }),
        (row) => (row.inner = { ...row.inner }),
        (row) => (row.byId.set(2, {}), row.byId.get(2)),
        (row) => row.tags.sort(),
        (row) => row.byId.set(2, {}),
        (row) => void (row.name = ''),
        (row) => row.inner,
        (row) => ((row.inner.x = 1), row.inner),
        (row) => row.tags,
        (row) => row.name,
        () => null,
        () => ({ role: 'user' }),
        (row) => ({ name: row.name }),
        (row) => (Reflect.deleteProperty(row, 'name'), row),
        (row) => (Reflect.deleteProperty(row, 'name'), [row]),
        (row) => (row['before'] = { ...row }),
        (row) => (row.tags.pop(), new Map(Object.entries(row))),
      ],
      runs: [
        (row) => row,
        (row) => Object.assign(row, { x: 1 }),
        (row) => ((row['x'] = 1), { ...row }),
        (row) => ({ profile: row }),
        (row) => ((row['x'] = 1), [row]),
      ],
    },
    'return the new row',
  );

  check<(list: number[]) => unknown>(
    (lists) => ({ rows: { lists } }),
    {
      fails: [
        (list) => list.push(3),
        (list) => (list[0] = null as never),
        (list) => (list[0] = [] as never),
        (list) => list.splice(0, 1),
        (list) => list.map((_, at) => (list[at] = 0)).concat(1),
        (list) => ({ items: list.sort().slice(0, 1) }),
      ],
      runs: [(list) => list.filter((item) => item > 1), (list) => [...list.sort()]],
    },
    'return the new row',
  );

  for (const [kind, result] of Object.entries({ null: null, 'a string': 'anna', 'a boolean': false }))
    it(`is not told to add drops if it is ${kind}`, () => {
      const { message } = thrown(() => migrate({ rows: { users: () => result } }));
      expect(message).to.include(`users returned ${kind}`).and.include('To delete rows').and.not.include('drops');
    });

  it('may lose only what drops names', () => {
    const rows = { users: ({ name, at: _, tags: __, ...rest }: Row) => ({ ...rest, label: name }) };
    const some = ['users.name'];
    expect(() => migrate({ rows, drops: some })).to.throw('write drops: ["users.name", "users.at", "users.tags"]');
    for (const drops of [[...some, 'users.at', 'users.tags'], ['users.*']])
      expect(migrate({ rows, drops })).to.deep.equal([]);
    const accident = { users: (row: Row) => (row['deletedAt'] = null) };
    expect(() => migrate({ rows: accident, drops: ['users.*'] })).to.throw('it changed the row');
  });

  it('is no edit of its migration if drops is added', () => {
    const migration = { name: 'a', rows: { users: () => ({}) } };
    expect(withChecksum({ ...migration, drops: ['users.*'] })).to.deep.equal(withChecksum(migration));
  });

  for (const [where, run] of [
    ['', undefined],
    [' on shards', migrateByKey],
  ] as const)
    it(`is refused with the losses of all rows${where}`, () => {
      const many = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`id${at}`, at]));
      const state = () => ({
        users: new Table<string, object>([
          ['a', { x: 1, unset: undefined }],
          ['b', { y: 1 }],
        ]),
        votes: new Table([['a', many]]),
      });
      const parts = { name: 'shop', state, commands: { nothing: () => undefined } };
      const { machine } = new TestLog(defineApp(parts)).begin();
      const rows = { users: () => ({}), votes: () => ({}) };
      const code = versionOf(defineApp({ ...parts, migrations: { clear: { rows } } }));
      const error = thrown(() => complete(recordMigrations(code, machine, code.migrations, undefined, run)));
      expect(error.message).to.include('write drops: ["users.x", "users.y", "votes.*"] beside rows');
    });

  it('may have another kind than a primitive row, or wrap the row', () => {
    const rows = { counts: (count: number) => ({ count }), lists: (list: number[]) => ({ list: list.sort() }) };
    expect(migrate({ rows })).to.deep.equal([]);
  });
});
