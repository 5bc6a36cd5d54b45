import { setImmediate } from 'node:timers/promises';
import { format, inspect } from 'node:util';
import { expect } from 'chai';
import { asReleased } from '../../src/define-app.js';
import { defineApp, effect, Table } from '../../src/index.js';
import { storeState } from '../../src/state/stored-state.js';
import { Transaction } from '../../src/state/transaction.js';
import { TestLog, thrown } from '../support/log.js';

type State = Record<string, unknown>;
const withTable = (): State => ({ tax: 1, users: new Table([['anna', { age: 1 }]]) });
const withoutTable = (): State => ({ tax: 1 });
const usersOf = (state: State) => state['users'] as Table<string, object>;
const appOf = (state: () => State, run: (data: State) => unknown) =>
  defineApp({ name: 'shop', state, commands: { run } });

const SHOWS: Record<string, (value: unknown) => string> = {
  'JSON.stringify': (value) => JSON.stringify({ value }),
  inspect: (value) => inspect({ value }),
  '%o': (value) => format('%o', value),
};

/** Runs a command that creates a promise. */
async function callHeld(log: TestLog): Promise<unknown> {
  const call = log.prepare('run');
  const { appliedIndex, maxBytes } = log;
  log.evaluator.evaluate(call, { term: 1, index: appliedIndex + 1, appliedIndex, isIdle: true, maxBytes });
  await setImmediate();
  return log.append(call);
}

describe('a logger that shows the state', () => {
  for (const [title, show] of Object.entries(SHOWS)) {
    for (const state of [withTable, withoutTable]) {
      it(`does not fail a command, also after an await: ${title}, ${state.name}`, async () => {
        const texts: string[] = [];
        const app = appOf(state, (data) => {
          const values = [data, data['users']];
          texts.push(...values.map(show));
          void Promise.resolve().then(() => texts.push(...values.map(show)));
          return (data['tax'] = 2);
        });
        expect(await callHeld(new TestLog(app))).to.equal(2);
        expect(texts).to.have.length(4);
        // `%o` shows the target of a proxy, which has no fields before they are listed.
        if (title !== '%o') expect(texts[0]).to.include('tax');
        expect(texts[2]).to.include('has ended');
      });

      it(`is no late use after a command without a promise: ${title}, ${state.name}`, () => {
        let kept: State = {};
        const log = new TestLog(appOf(state, (data) => void (kept = data)));
        log.call('run');
        show(kept);
        expect(log.machine.runner.lateErrors.size).to.equal(0);
        expect(thrown(() => kept['tax']).appCode).to.equal('OUTSIDE_COMMAND');
        expect(thrown(() => (kept['tax'] = 2)).appCode).to.equal('OUTSIDE_COMMAND');
      });
    }
  }

  it('gets all rows as JSON while the command runs, because the command may store that text', () => {
    const log = new TestLog(appOf(withTable, (data) => JSON.stringify(data)));
    expect(log.call('run')).to.equal('{"tax":1,"users":[["anna",{"age":1}]]}');
  });

  it('gets a placeholder for a Table after a query', () => {
    const transaction = new Transaction(storeState(withTable()), 'read');
    transaction.end();
    expect(JSON.stringify(transaction.state)).to.match(/^{"tax":1,"users":".*has ended]"}$/);
  });

  it('never gets a part of the rows as JSON on a shard', () => {
    const { state } = new Transaction(storeState(withTable()), 'evaluate', 'bert');
    expect(inspect(state)).to.include('rows of a shard');
    expect(thrown(() => JSON.stringify(state)).appCode).to.equal('OTHER_SHARD');
  });

  it('lets no later command store the placeholder of an ended state', () => {
    let kept: State | undefined;
    const log = new TestLog(
      appOf(withoutTable, (data) => {
        if (kept === undefined) kept = data;
        else data['old'] = kept;
      }),
    );
    log.call('run');
    expect(thrown(() => log.call('run')).appCode).to.equal('OUTSIDE_COMMAND');
  });

  for (const [title, tableOf] of Object.entries({ stored: usersOf, new: () => new Table() }))
    it(`still fails a command of a log of calls, for the JSON of a ${title} Table`, () => {
      const log = new TestLog(asReleased(appOf(withTable, (data) => JSON.stringify(tableOf(data)))));
      expect(thrown(() => log.call('run')).message).to.include('a Table is no plain object');
    });
});

describe('a logger that changes a row', () => {
  const logged = (row: object) => Object.assign(row, { level: 'info', [Symbol.for('level')]: 'info' });

  it('fails the command, with advice', () => {
    const log = new TestLog(appOf(withTable, (data) => void logged(usersOf(data).get('anna')!)));
    expect(thrown(() => log.call('run')).message).to.match(/"anna".* has a symbol as a key.*log a copy/);
  });

  it('gets the released text if a command can catch and store the error', () => {
    const app = defineApp({
      name: 'shop',
      state: withoutTable,
      effects: { mail: effect<object>() },
      commands: { run: (_state, _input, { emit }) => thrown(() => emit('mail', logged({}))).message },
    });
    expect(new TestLog(asReleased(app)).call('run')).to.match(/has a symbol as a key, which cannot be stored$/);
  });
});
