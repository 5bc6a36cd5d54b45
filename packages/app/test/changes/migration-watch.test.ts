import { inspect } from 'node:util';
import { complete } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { recordMigrations } from '../../src/changes/record-migrations.js';
import { versionOf } from '../../src/define-app.js';
import { defineApp, type MigrationContext, Table } from '../../src/index.js';
import { TestLog, thrown } from '../support/log.js';

type State = Record<string, unknown>;
const withTable = (): State => ({ tax: 1, users: new Table([['anna', { age: 1 }]]) });
const withoutTable = (): State => ({ tax: 1 });

function record(state: () => State, late: (data: State, context: MigrationContext) => unknown) {
  const parts = { name: 'shop', state, commands: { nothing: () => undefined } } as const;
  const { machine } = new TestLog(defineApp(parts)).begin();
  const code = versionOf(defineApp({ ...parts, migrations: { late } }));
  return recordMigrations(code, machine, code.migrations);
}

describe('a migration that leaves work undone', () => {
  const rename = (data: State) => {
    const row = (data['users'] as Table<string, { age: number }>).get('anna')!;
    return () => row.age++;
  };
  for (const schedule of [setTimeout, queueMicrotask])
    it(`fails, if it has called ${schedule.name}`, () => {
      const work = record(withTable, (data) => void schedule(rename(data)));
      expect(thrown(() => complete(work)).message).to.include('it scheduled a callback');
    });

  it('fails, if it yields a generator', () => {
    function* helper(data: State) {
      yield rename(data)();
    }
    const work = record(withTable, function* (data) {
      yield helper(data);
    });
    expect(thrown(() => complete(work)).message).to.include('write yield*');
  });
});

describe('a late use of the state of a migration', () => {
  const USES: Record<string, (data: State, context: MigrationContext) => unknown> = {
    'reads a field': (data) => data['tax'],
    'sets a field': (data) => (data['tax'] = 2),
    'reads a field that the migration has added': (data) => data['added'],
    'adds a field': (data) => (data['other'] = 2),
    'lists the tasks': (_, { tasks }) => [...tasks],
  };
  for (const state of [withTable, withoutTable])
    for (const [title, use] of Object.entries(USES))
      it(`throws, and fails a migration that is being stored: ${title}, ${state.name}`, () => {
        let late = (): unknown => undefined;
        const migration = (data: State, context: MigrationContext): void => {
          data['added'] = {};
          late = () => use(data, context);
        };
        complete(record(state, migration));
        expect(thrown(late).appCode).to.equal('OUTSIDE_COMMAND');

        const work = record(state, migration);
        work.next();
        expect(thrown(late).appCode).to.equal('OUTSIDE_COMMAND');
        expect(thrown(() => complete(work)).appCode).to.equal('MIGRATION_FAILED');
      });

  for (const state of [withTable, withoutTable])
    it(`is not what a logger does between the steps or after them, ${state.name}`, () => {
      let show = (): string => '';
      const work = record(state, function* (data) {
        show = () => JSON.stringify(data) + inspect(data);
        yield;
        expect(JSON.stringify(data)).to.include('"tax":1');
      });
      while (work.next().done !== true) expect(show()).to.include('has ended');
      expect(show()).to.include('has ended');
    });

  it('throws for a Table between the steps of a generator', () => {
    let late = (): unknown => undefined;
    const work = record(withTable, function* (data) {
      const users = data['users'] as Table;
      late = () => users.delete('anna');
      yield;
    });
    work.next();
    expect(thrown(late).appCode).to.equal('OUTSIDE_COMMAND');
    expect(thrown(() => complete(work)).appCode).to.equal('MIGRATION_FAILED');
  });
});
