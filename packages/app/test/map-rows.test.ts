import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp, type MigrationContext, Table } from '../src/index.js';
import { TestLog } from './support/log.js';

const ROWS = 300;
const first = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table(Array.from({ length: ROWS }, (_, n) => [n, { n }])), index: new Table<number>() }),
  commands: {
    later: (_state, _: undefined, { after }) => after(1, 'later'),
  },
  queries: { sizes: ({ rows, index }) => [rows.size, index.size], row: ({ rows }, key: number) => rows.get(key) },
});
type State = ReturnType<typeof first.state>;

function paused(migrate: (old: State, context: MigrationContext) => Generator<undefined, State>) {
  const old = new TestLog(first);
  old.call('later');
  const app = defineApp({ ...first, version: 2, previous: first, migrate });
  const log = old.replay(app);
  const target = log.machine.latest.manifest;
  log.operate({ type: 'pause', target });
  return { log, app, upgrade: { type: 'upgrade', target } as const };
}

describe('mapRows', () => {
  it('runs in steps in a migration, which queries do not see, and which its entry continues', () => {
    let calls = 0;
    const { log, app, upgrade } = paused(function* ({ rows, index }) {
      const mapped = yield* rows.mapRows(({ n }, key) => {
        calls++;
        index.set(-n, key);
        return { n: n + 1 };
      });
      return { rows: mapped, index };
    });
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

  for (const readsTasks of [false, true])
    it(`${readsTasks ? 'begins again' : 'continues'} if tasks change that migrate has ${readsTasks ? '' : 'not '}read`, () => {
      let runs = 0;
      const { log, upgrade } = paused(function* (old, { tasks }) {
        runs++;
        if (readsTasks) for (const task of tasks) task.drop();
        return { ...old, rows: yield* old.rows.mapRows((row) => row) };
      });
      log.machine.migrate(log.machine.latest, true).next();
      log.operate({ type: 'schedule', name: 'job', schedule: '* * * * *', next: 0 });
      log.operate(upgrade);
      expect(runs).to.equal(readsTasks ? 2 : 1);
    });

  it('sees the changes before it, and none after it', () => {
    const { log, upgrade } = paused(function* (old) {
      old.rows.set(ROWS, { n: 1 }).get(0)!.n = 7;
      old.rows = yield* old.rows.mapRows(({ n }) => ({ n: n + 7 + old.index.size }));
      old.index.set(1, 1);
      return old;
    });
    log.operate(upgrade);
    expect([0, 5, ROWS].map((key) => log.query('row', key))).to.deep.equal([{ n: 14 }, { n: 12 }, { n: 8 }]);
  });

  it('fails the trial if its function returns nothing or uses its table, or without yield*', () => {
    const trial = (migrate: (old: State) => unknown) => () => {
      const { machine } = paused(migrate as never).log;
      machine.tryMigration(machine.latest);
    };
    expect(trial((old) => old.rows.mapRows(({ n }) => (n === 100 ? undefined : n)))).to.throw('state.rows.get(100)');
    expect(trial((old) => old.rows.mapRows(() => old.rows.get(0)!.n++))).to.throw('during its mapRows');
    expect(trial((old) => [old.rows.mapRows(String), old][1])).to.throw('write yield*');
    expect(
      trial(async function* () {
        yield;
      }),
    ).to.throw('remove async');
    expect(trial((old) => ({ ...old, rows: old.rows.mapRows(String) }))).to.throw('write yield*');
    expect(
      trial(function* (old) {
        yield old.rows.mapRows(String);
      }),
    ).to.throw('write yield*');
  });
});
