import { expect } from 'chai';
import { describe, it } from 'mocha';
import { z } from 'zod';
import { asReleased } from '../src/define-app.js';
import { findMigrationError } from '../src/old-log/upgrade.js';
import { type DeclaredApp, defineApp, effect, Table } from '../src/index.js';
import { readsClockOrRandom } from '../src/manifest.js';
import { decode } from '../src/state/codec.js';
import { rejection, TestLog, thrown } from './support/log.js';

const first = defineApp({
  name: 'billing',
  state: () => ({ stock: 100, plans: new Table<string, number>([['basic', 5]]) }),
  input: { renew: z.object({ price: z.number() }) },
  effects: { charge: effect<number>() },
  commands: {
    subscribe: (_, price: number, { after }) => after(1000, 'renew', { price }),
    renew: (_, input, { after, emit, random }) => [
      emit('charge', 1),
      emit('charge', 2),
      after(1000, 'renew', input),
      random(),
    ],
    take: (state) => --state.stock + state.plans.size,
  },
});
const second = { ...first, version: 2, previous: first };
const renamed = { ...second, input: { renew: z.object({ price: z.number(), currency: z.string() }) } };

const trial = (log: TestLog, app: DeclaredApp) =>
  findMigrationError({ machine: log.replay(app).machine, log: () => undefined })?.message;
const inputsOf = ({ machine }: TestLog) => [...machine.tasks.values()].map(({ input }) => decode(input));

function subscribed(...prices: unknown[]): TestLog {
  const log = new TestLog(asReleased(first));
  for (const price of prices) log.call('subscribe', price);
  return log;
}

describe('waiting tasks in a migration of a log of calls', () => {
  it('fail the trial if only the new schema refuses them', () => {
    expect(trial(subscribed(5), defineApp(renamed))).to.match(/timers wait for the command renew.*currency/);
    expect(trial(subscribed('never valid'), defineApp(renamed))).to.equal(undefined);
  });

  it('fail the trial if their effect is removed, or has another input', () => {
    const log = subscribed();
    log.call('renew', { price: 5 });
    for (const effects of [{}, { charge: z.string() }])
      expect(trial(log, defineApp({ ...second, effects } as never))).to.include('effects of the name charge wait');
  });

  it('are rewritten or dropped by the upgrade, and not by the trial', () => {
    const app = defineApp({
      ...renamed,
      migrate(old, { tasks }) {
        for (const task of tasks) {
          const { price } = task.input as { price: number };
          if (price === 0) task.drop();
          else task.rewrite({ input: { price, currency: 'EUR' } });
        }
        return old;
      },
    });
    const leader = subscribed(5, 0).replay(app);
    const target = leader.machine.latest.manifest;
    leader.operate({ type: 'pause', target });
    expect(findMigrationError({ machine: leader.machine, log: () => undefined })).to.equal(undefined);
    expect(inputsOf(leader)).to.have.deep.members([{ price: 5 }, { price: 0 }]);
    leader.operate({ type: 'upgrade', target });
    for (const log of [leader, leader.replay(app)])
      expect(inputsOf(log)).to.deep.equal([{ price: 5, currency: 'EUR' }]);
  });
});

describe('code that changes without a version, in a log of calls', () => {
  it('replays with the initial state of the first entry', () => {
    const log = subscribed();
    log.call('take');
    const changed = defineApp({ ...first, state: () => ({ stock: 200, plans: new Table<string, number>() }) });
    expect(log.replay(changed).responses).to.deep.equal(log.responses);
  });

  it('takes a snapshot of an initial state that is too large for an entry', () => {
    const log = new TestLog(
      asReleased(defineApp({ ...first, state: () => ({ ...first.state(), text: 'x'.repeat(70_000) }) })),
    );
    log.call('take');
    expect([log.entries[0]!.payload.length < 1000, log.machine.wantsSnapshot]).to.deep.equal([true, true]);
  });

  it('may lack an added command until a call or a timer names it', async () => {
    const more = defineApp({
      ...first,
      commands: { ...first.commands, plan: (_s, _i, { after }) => after(1, 'audit'), audit: () => 1 },
    });
    const log = subscribed(5).replay(more);
    log.operate({ type: 'upgrade', target: log.machine.latest.manifest });
    for (const old of [log.replay(first), await log.restore(first)]) {
      expect(old.call('take')).to.equal(100);
      expect(thrown(() => old.call('audit')).appCode).to.equal('VERSION_PENDING');
    }
    log.call('plan');
    expect(thrown(() => log.replay(first)).message).to.include('has the commands plan');
    expect((await rejection(log.restore(first))).message).to.include('has the commands audit, plan');
  });
});

describe('a timer that fires again after a restore', () => {
  for (const derivesIds of [true, undefined] as const)
    it(
      derivesIds ? 'gives its tasks the same ids, and draws new numbers' : 'gives new ids in an older format',
      async () => {
        const log = new TestLog(derivesIds ? first : asReleased(first));
        const id = log.call('subscribe', 5) as string;
        const logs = [log, await log.restore(first)];
        const [a, b] = logs.map((each) => each.operate({ type: 'fire', id, version: 1, derivesIds }) as unknown[]);
        expect(new Set(a).size).to.equal(4);
        expect(a!.filter((value, i) => value === b![i])).to.have.length(derivesIds ? 3 : 0);
      },
    );
});

describe('the text of a command', () => {
  const reads = (run: () => unknown) =>
    readsClockOrRandom(defineApp({ name: 'a', state: () => ({}), commands: { run } }));

  it('shows a use of the clock or of random numbers, but not in a comment or a string', () => {
    expect(
      [() => Date.now(), () => `${Math.random()}`, () => new Date(), () => crypto.randomUUID()].map(reads),
    ).to.not.include(false);
    expect([() => new Date(0), () => 'Date.now()', () => /* not Date.now() */ 1].map(reads)).to.not.include(true);
  });
});
