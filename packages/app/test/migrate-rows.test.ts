import { expect } from 'chai';
import { describe, it } from 'mocha';
import { asReleased, versionOf } from '../src/define-app.js';
import { type DeclaredApp, defineApp, Table } from '../src/index.js';
import { TestLog } from './support/log.js';

const ROWS = 300;
const first = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table(Array.from({ length: ROWS }, (_, n) => [n, { n }])), count: 0 }),
  commands: { later: (_state, _: undefined, { after }) => after(1, 'later') },
  queries: { row: ({ rows }, key: number) => rows.get(key) },
});
const next = { ...first, version: 2, previous: first };

function paused(app: DeclaredApp) {
  const old = new TestLog(asReleased(first));
  old.call('later');
  const log = old.replay(app);
  const target = log.machine.latest.manifest;
  log.operate({ type: 'pause', target });
  return { log, upgrade: { type: 'upgrade', target } as const };
}

describe('migrateRows', () => {
  it('runs in steps, which queries do not see, and which the entry continues', () => {
    let calls = 0;
    const rows = ({ n }: { n: number }, key: number) => {
      calls++;
      return { n: n + key };
    };
    const app = defineApp({ ...next, migrateRows: { rows } });
    const { log, upgrade } = paused(app);
    log.machine.calls.migrate(log.machine.latest, true).next();
    expect([calls, log.query('row', 1)]).to.deep.equal([32, { n: 1 }]);
    const payload = log.replica.entries.own(upgrade);
    log.replica.app.applyInSteps!([{ index: 3, term: 1, time: 0, payload }]).next();
    expect(calls).to.equal(64);
    log.append(payload);
    expect([calls, log.query('row', 1), log.query('row', 299)]).to.deep.equal([ROWS, { n: 2 }, { n: 598 }]);
    log.call('later');
    expect(log.replay(app).responses).to.deep.equal(log.responses);
  });

  it('gives migrate the new rows, with their type', () => {
    const app = defineApp({
      name: 'rows',
      version: 2,
      previous: first,
      state: () => ({ rows: new Table<number, { parity: 'even' | 'odd' }>(), last: '' }),
      migrateRows: { rows: ({ n }) => ({ parity: n % 2 === 0 ? 'even' : 'odd' }) },
      migrate: ({ rows }) => ({ rows, last: rows.get(ROWS - 1)!.parity }),
      commands: { later: ({ rows, last }) => [rows.size, last] },
    });
    const { log, upgrade } = paused(app);
    log.operate(upgrade);
    expect(log.call('later')).to.deep.equal([ROWS, 'odd']);
  });

  it('fails the trial with the key of a row for which it throws or returns nothing', () => {
    for (const fail of [() => undefined as never, () => expect.fail('no')]) {
      const app = defineApp({ ...next, migrateRows: { rows: (row) => (row.n === 100 ? fail() : row) } });
      const { machine } = paused(app).log;
      expect(() => machine.calls.tryMigration(machine.latest)).to.throw('state.rows.get(100)');
    }
  });

  it('fails the trial if it changes a row and returns the assigned value', () => {
    const { machine } = paused(defineApp({ ...next, migrateRows: { rows: (row) => (row.n += 1) as never } })).log;
    expect(() => machine.calls.tryMigration(machine.latest)).to.throw('returned no row for state.rows.get(0)');
  });

  it('does not compile without a changed table, or with another type of key', () => {
    const table = <K extends string | number, V>() => new Table<K, V>();
    const [name, commands, a] = ['two', { go: () => 1 }, table<string, number>()];
    const previous = defineApp({ name, commands, state: () => ({ a, b: table<string, number>() }) });
    const base = { name, commands, version: 2, previous };
    const texts = () => ({ a: table<string, string>(), b: table<string, string>() });
    expect(defineApp({ ...base, state: texts, migrateRows: { a: String, b: String } }).version).to.equal(2);
    // @ts-expect-error -- The rows of b stay numbers.
    defineApp({ ...base, state: texts, migrateRows: { a: String } });
    // @ts-expect-error -- The keys of b stay strings.
    defineApp({ ...base, state: () => ({ a, b: table<number, string>() }), migrateRows: { b: String } });
  });

  it('needs a table of both versions', () => {
    // @ts-expect-error -- The field is no table.
    expect(() => defineApp({ ...next, migrateRows: { count: (row) => row } })).to.throw('needs a Table');
    expect(() => defineApp({ ...first, migrateRows: { rows: () => ({ n: 1 }) } })).to.throw('needs a Table');
  });

  it('is part of the code that all members must have', () => {
    const [one, other] = [() => ({ n: 1 }), () => ({ n: 2 })].map(
      (rows) => versionOf(defineApp({ ...next, migrateRows: { rows } })).previous.manifest,
    );
    expect(one).not.to.deep.equal(other);
  });
});

describe('the result of a trial', () => {
  for (const readsTasks of [false, true])
    it(readsTasks ? 'is dropped if tasks change that it has read' : 'outlasts a change of unread tasks', () => {
      let runs = 0;
      const app = defineApp({
        ...next,
        migrate(old, { tasks }) {
          runs++;
          if (readsTasks) for (const task of tasks) task.drop();
          return old;
        },
      });
      const { log, upgrade } = paused(app);
      log.machine.calls.tryMigration(log.machine.latest);
      log.operate({ type: 'schedule', name: 'job', schedule: '* * * * *', next: 0 });
      log.operate(upgrade);
      expect(runs).to.equal(readsTasks ? 2 : 1);
    });
});
