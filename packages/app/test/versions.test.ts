import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { type DeclaredApp, defineApp, Table } from '../src/index.js';
import { rejection, stored, TestLog, thrown } from './support/log.js';

const v1 = defineApp({
  name: 'bank',
  state: () => ({ balance: 1_000, settings: { currency: 'EUR' }, payments: new Table<number, number>() }),
  commands: {
    pay(state, cents: number) {
      state.payments.set(state.payments.size, cents);
      return (state.balance -= cents + 1);
    },
  },
  queries: { all: (state) => ({ ...state, payments: [...state.payments.values()] }) },
});
const secondVersion = (migrate: (old: ReturnType<typeof v1.state>) => unknown) =>
  defineApp({
    ...v1,
    version: 2,
    previous: v1,
    state: () => ({ ...v1.state(), fees: 0 }),
    migrate: migrate as never,
    commands: { pay: (state, cents: number) => (state.balance -= cents + 20), fee: (state) => ++state.fees },
  });
const v2 = secondVersion((old) => ({ ...old, fees: old.payments.size }));
const v3 = defineApp({ ...v2, version: 3, previous: v2, migrate: (old) => ({ ...old, fees: old.fees * 100 }) });

/** Two payments under version 1, replayed by the code `app`. */
function deployed(app: DeclaredApp): TestLog {
  const log = new TestLog(asReleased(v1));
  log.call('pay', 100);
  log.call('pay', 100);
  return log.replay(app);
}

function upgrade(log: TestLog): TestLog {
  const target = log.machine.latest.manifest;
  log.operate({ type: 'pause', target });
  log.operate({ type: 'upgrade', target });
  return log;
}

describe('the versions of a log of calls', () => {
  it('apply each entry by the rules in force at its index, at every replay', async () => {
    const log = deployed(v2);
    expect(log.call('pay', 100)).to.equal(697);
    expect(thrown(() => log.call('fee')).appCode).to.equal('VERSION_PENDING');
    expect(upgrade(log).call('pay', 100)).to.equal(577);
    expect(log.call('fee')).to.equal(4);
    const replayed = log.replay(v3);
    expect(replayed.responses).to.deep.equal(log.responses);
    expect(await replayed.snapshot()).to.deep.equal(await log.snapshot());
  });

  it('allow a rollback until the upgrade, even after a pause', async () => {
    const log = deployed(v2);
    log.operate({ type: 'pause', target: log.machine.latest.manifest });
    for (const old of [log.replay(v1), await log.restore(v1)]) {
      old.operate({ type: 'resume' });
      expect(old.call('pay', 100)).to.equal(697);
    }
  });

  it('run all migrations between two versions, and begin a new cluster at the latest', () => {
    expect(upgrade(deployed(v3)).query('all')).to.include({ fees: 200 });
    expect(new TestLog(v3).call('fee')).to.equal(1);
  });

  it('apply no command during a pause, and none that an older version has checked', () => {
    const log = deployed(v2);
    const [first, second] = [log.prepare('pay', 1), log.prepare('pay', 1)];
    const target = log.machine.latest.manifest;
    log.operate({ type: 'pause', target });
    expect(thrown(() => log.append(first)).appCode).to.equal('VERSION_PENDING');
    log.operate({ type: 'upgrade', target });
    expect(thrown(() => log.append(second)).appCode).to.equal('VERSION_PENDING');
    expect(log.query('all')).to.include({ balance: 798 });
  });

  it('ignore an upgrade without its pause, and a repeated pause or upgrade', () => {
    const log = deployed(v3);
    log.operate({ type: 'upgrade', target: log.machine.latest.manifest });
    expect(log.replica.requests.status().version).to.equal(1);
    expect(upgrade(upgrade(log)).call('fee')).to.equal(201);
  });

  it('leave the state as it is when the leader tries a migration', async () => {
    const log = deployed(
      secondVersion((old) => {
        old.payments.delete(0);
        old.payments.set(1, 0);
        return { ...old, fees: 0 };
      }),
    );
    const before = await log.snapshot();
    log.machine.calls.tryMigration(log.machine.latest);
    expect(await log.snapshot()).to.deep.equal(before);
  });

  const migrations: [string, (old: object) => unknown, string][] = [
    ['returns nothing', () => undefined, 'must return the new state'],
    ['forgets a new field', (old) => old, 'returned a state without fees'],
    ['forgets an old field', () => ({ fees: 0 }), 'without balance, payments (Table), settings'],
    ['turns a table into an object', (old) => ({ ...old, fees: 0, payments: {} }), 'without payments (Table)'],
    ['forgets a nested field', (old) => ({ ...old, fees: 0, settings: {} }), 'without settings.currency'],
    ['misspells a field', (old: { fee?: number }) => ({ ...old, fees: old.fee }), 'without fees'],
    ['is asynchronous', async (old) => old, 'must be synchronous'],
    ['stores a function', (old) => ({ ...old, fees: () => 1 }), 'state.fees is a function'],
  ];
  for (const [what, migrate, message] of migrations)
    it(`fail a migration that ${what}`, () => {
      const { machine } = deployed(secondVersion(migrate));
      expect(() => machine.calls.tryMigration(machine.latest)).to.throw(message);
    });

  it('put a new command of the same version in force by a stored entry', () => {
    const log = deployed(defineApp({ ...v1, commands: { ...v1.commands, reset: (state) => (state.balance = 0) } }));
    expect(thrown(() => log.call('reset')).appCode).to.equal('VERSION_PENDING');
    log.operate({ type: 'upgrade', target: log.machine.latest.manifest });
    expect(log.call('reset')).to.equal(0);
    expect(() => log.replay(v1)).to.throw('has the commands reset, and this code lacks them');
  });
});

describe('code that cannot apply the data stops', () => {
  const withFee = () => ({ ...v1.state(), settings: { currency: 'EUR', fee: 1 } });
  const cases: [string, DeclaredApp, DeclaredApp, string][] = [
    ['is too old', v2, v1, 'the cluster runs version 2 of bank, and this code is version 1'],
    [
      'lacks the version in force',
      v1,
      defineApp({ ...v1, version: 2 }),
      'pass the declaration of version 1 as previous',
    ],
    ['is another app', v1, defineApp({ ...v1, name: 'shop' }), 'the data belongs to the app bank'],
    ['has a new field', v1, defineApp({ ...v1, state: withFee }), 'changed without a new version, in settings.fee'],
    ['lacks a command', v1, defineApp({ ...v1, commands: { other: () => 1 } }), 'has the commands pay'],
  ];
  for (const [what, inForce, code, message] of cases)
    it(`if it ${what}`, async () => {
      const log = upgrade(deployed(inForce));
      expect(() => log.replay(code)).to.throw(message);
      expect((await rejection(log.restore(code))).message).to.include(message);
    });

  it('if its migration fails although that of the leader has succeeded', () => {
    expect(() => upgrade(deployed(v2)).replay(secondVersion(() => undefined))).to.throw('fails in this code');
  });

  it('if the data is that of a class app', async () => {
    const log = new TestLog(v1);
    expect(() => log.append(Buffer.from('{"add":1}'))).to.throw('classApp');
    expect((await rejection(log.machine.install(stored(Buffer.from('{"state":1}'))))).message).to.include('classApp');
  });
});
