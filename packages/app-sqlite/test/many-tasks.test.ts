import { mock } from 'node:test';
import { Tasks } from '@lolraft/app/internal';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { sqlite } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import { ROWS } from './support/app.js';
import { failure } from './support/cluster.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const TASKS = 4_000;
const app = defineApp({
  name: 'timers',
  state: sqlite(ROWS),
  commands: {
    ring: () => undefined,
    plan(_db, count: number, { after }) {
      for (let i = 0; i < count; i++) after(60_000, 'ring');
    },
  },
  queries: {},
});

/** How many turns of the event loop have changed `count` while `work` ran. */
async function turnsOf(work: unknown, count: () => number): Promise<number> {
  const seen = new Set<number>();
  let timer = setImmediate(function look() {
    seen.add(count());
    timer = setImmediate(look);
  });
  await Promise.resolve(work).finally(() => clearImmediate(timer));
  return seen.size;
}

describe('many tasks in a database', function () {
  this.timeout(60_000);
  let one: TestReplica;

  beforeEach(async () => {
    one = new TestReplica(app);
    await one.batch(...Array.from({ length: TASKS / 100 }, () => ['plan', 100] as const));
    expect(one.replica.machine.tasks.byId.size).to.equal(TASKS);
  });
  afterEach(() => {
    mock.restoreAll();
    return one[Symbol.asyncDispose]();
  });

  const open = async (test: TestReplica): Promise<void> =>
    test.replica.app.durableState?.open({ ...stored(new Uint8Array(0)) });

  it('are written by an install, and read by a start, in several turns of the event loop', async () => {
    await using other = new TestReplica(app);
    const snapshot = stored(await textOf(one.replica.machine.snapshot()));
    const runs = mock.method(Connection.prototype, 'run').mock;
    expect(await turnsOf(other.replica.app.install(snapshot), () => runs.callCount())).to.be.above(5);
    const puts = mock.method(Tasks.prototype, 'put').mock;
    expect(await turnsOf(open(other), () => puts.callCount())).to.be.above(5);
    expect(other.replica.machine.tasks.byId.size).to.equal(TASKS);
    expect(await other.state()).to.equal(await one.state());
  });

  it('are not read further once the database is closed', async () => {
    const { machine } = one.replica;
    let closing: Promise<void> | undefined;
    const put = mock.method(Tasks.prototype, 'put', () => {
      closing ??= Promise.resolve().then(() => machine.close());
    });
    expect(await failure(open(one))).to.include('ClosedError');
    await closing;
    expect(put.mock.callCount()).to.be.below(TASKS);
  });
});
