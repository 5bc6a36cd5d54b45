import { expect } from 'chai';
import { ErrorCounts } from '../src/group/error-counts.js';
import { FailedEntries } from '../src/inspect/failed-entries.js';
import { AppError, defineApp } from '../src/index.js';
import { TestLog, thrown } from './support/log.js';

const app = defineApp({
  name: 'test',
  state: () => ({ count: 0 }),
  commands: { add: (state) => ++state.count },
  queries: { count: (state) => state.count },
});

const countsOf = (log: TestLog) => log.workers.calls.list().map(({ name, calls }) => `${name} ${calls}`);

describe('the counts of calls', () => {
  it('have only declared names', () => {
    const log = new TestLog(app);
    log.call('add');
    log.query('count');
    thrown(() => log.call('other'));
    thrown(() => log.query('other'));
    expect(countsOf(log)).to.deep.equal(['add 1', 'count 1']);
  });

  it('leave out a replay, after a restart and for a repair', async () => {
    const log = new TestLog(app);
    log.call('add');
    expect(countsOf(log.replay(app))).to.deep.equal(['add 0', 'count 0']);
    await log.replica.app.install(undefined);
    await log.replica.app.apply(log.entries);
    expect(countsOf(log)).to.deep.equal(['add 1', 'count 0']);
  });
});

describe('the failures that a node remembers', () => {
  it('are the latest codes', () => {
    const errors = new ErrorCounts();
    for (let i = 0; i < 300; i++)
      for (const code of [`RARE_${i}`, 'COMMON']) errors.add('command', 'add', new AppError(code, ''), i);
    expect(errors.list()).to.have.length(200);
    expect(errors.list()[0]).to.include({ code: 'COMMON', count: 300, date: 299 });
  });

  it('are the latest entries, and earlier ones count as unknown', () => {
    const failures = new FailedEntries();
    for (let index = 1; index <= 10_001; index++) failures.add(index, 'NO');
    expect([1, 2].map((index) => failures.knows(index) && failures.codeOf(index))).to.deep.equal([false, 'NO']);
  });
});
