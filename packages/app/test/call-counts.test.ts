import { expect } from 'chai';
import { defineApp } from '../src/index.js';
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
