import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp, type MigrationContext, Table } from '../src/index.js';
import { TestLog, thrown } from './support/log.js';

const ROWS = 300;
const first = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table(Array.from({ length: ROWS }, (_, n) => [n, { n }])), index: new Table<number>() }),
  commands: {
    later: (_state, _: undefined, { after }) => after(1, 'double'),
    double(state) {
      state.rows.get(1)!.n = 50;
      state.rows = state.rows.mapRows(({ n }) => ({ n: 2 * n }));
    },
  },
  queries: { sizes: ({ rows, index }) => [rows.size, index.size], row: ({ rows }, key: number) => rows.get(key) },
});
type State = ReturnType<typeof first.state>;

function paused(migrate: (old: State, context: MigrationContext) => State) {
  const old = new TestLog(first);
  old.call('later');
  const app = defineApp({ ...first, version: 2, previous: first, migrate });
  const log = old.replay(app);
  const target = log.machine.latest.manifest;
  log.operate({ type: 'pause', target });
  return { log, app, upgrade: { type: 'upgrade', target } as const };
}

describe('mapRows', () => {
  it('runs at once in a command, and sees its changes', () => {
    const log = new TestLog(first);
    log.call('double');
    expect([log.query('row', 1), log.query('row', 7)]).to.deep.equal([{ n: 100 }, { n: 14 }]);
  });

  it('runs in steps in a migration, which queries do not see, and which its entry continues', () => {
    let calls = 0;
    const { log, app, upgrade } = paused((old) => ({
      ...old,
      rows: old.rows.mapRows(({ n }, key) => {
        calls++;
        old.index.set(-n, key);
        return { n: n + 1 };
      }),
    }));
    log.machine.migrate(log.machine.latest, true).next();
    expect([calls, log.query('row', 0), log.query('sizes')]).to.deep.equal([32, { n: 0 }, [ROWS, 0]]);
    const payload = log.replica.requests.entry(upgrade);
    log.replica.app.applyInSteps!([{ index: 3, term: 1, time: 0, payload }]).next();
    expect(calls).to.equal(64);
    log.append(payload);
    expect([calls, log.query('row', 0), log.query('sizes')]).to.deep.equal([ROWS, { n: 1 }, [ROWS, ROWS]]);
    log.call('later');
    expect(log.replay(app).responses).to.deep.equal(log.responses);
  });

  it('begins again if the tasks change meanwhile', () => {
    let runs = 0;
    const { log, upgrade } = paused((old) => ({ ...old, rows: old.rows.mapRows((row) => row), runs: ++runs }));
    log.machine.migrate(log.machine.latest, true).next();
    log.operate({ type: 'schedule', name: 'job', schedule: '* * * * *', next: 0 });
    log.operate(upgrade);
    expect(runs).to.equal(2);
  });

  it('completes its table if migrate uses that', () => {
    const { log, upgrade } = paused((old) => ({ ...old, rows: old.rows.mapRows(() => ({ n: 1 })).set(5, { n: 9 }) }));
    log.operate(upgrade);
    expect([log.query('row', 5), log.query('row', ROWS - 1)]).to.deep.equal([{ n: 9 }, { n: 1 }]);
  });

  it('fails the trial if its function returns nothing, also if migrate catches that', () => {
    for (const catches of [false, true]) {
      const { machine } = paused((old) => {
        const rows = old.rows.mapRows((row) => (row.n === 100 ? undefined! : row));
        if (catches) thrown(() => rows.size);
        return { ...old, rows };
      }).log;
      expect(() => machine.tryMigration(machine.latest)).to.throw(catches ? 'incomplete' : 'state.rows.get(100)');
    }
  });
});
