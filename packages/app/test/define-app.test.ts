import { expect } from 'chai';
import { z } from 'zod';
import { defineApp, effect, hostApp } from '../src/index.js';
import { thrown } from './support/log.js';

const parts = { name: 'shop', state: () => ({ count: 0 }), commands: { add: () => 1 }, effects: { mail: effect() } };
const first = defineApp(parts);
const replicate = 'changes';
const changes = defineApp({ ...parts, replicate });
const step = () => undefined;

describe('defineApp', () => {
  const mistakes: [object, string][] = [
    [{ name: 'my shop' }, '1 to 63 letters'],
    [{ version: 1.5 }, 'must be an integer'],
    [{ querys: {} }, 'did you mean queries'],
    [{ state: { count: 0 } }, 'must be a function'],
    [{ state: () => 0 }, 'must be a plain object'],
    [{ state: () => ({ at: new URL('a:b') }) }, 'state.at is an instance of URL'],
    [{ commands: {} }, 'must have 1 to 256 commands'],
    [{ commands: { add: async () => 1 } }, 'commands.add must be a synchronous function'],
    [{ queries: { add: () => 1 } }, 'add is a command and a query'],
    [{ input: { ad: z.number() } }, 'input.ad checks nothing'],
    [{ input: { add: { cents: z.number() } } }, 'input.add must be a Standard Schema'],
    [{ effects: { mail: () => 1 } }, 'effect<T>()'],
    [{ version: 2, migrate: () => ({}) }, 'needs previous'],
    [{ version: 2, previous: first, migrate: { 2: () => ({}) } }, 'must be one function'],
    [{ version: 2, previous: parts }, 'must be the result of defineApp'],
    [{ version: 2, previous: 1 }, 'must be the result of defineApp'],
    [{ previous: first }, 'must be above 1'],
    [{ name: 'store', version: 2, previous: first }, 'the name of an app never changes'],
    [{ version: 2, previous: first, state: () => ({ count: 0, fees: 0 }) }, 'needs migrate'],
    [{ waitForVersion: 'yes' }, 'must be true or false'],
    [{ replicate: 'change' }, "must be 'changes' or 'calls'"],
    [{ migrations: { step } }, "need replicate: 'changes'"],
    [{ version: 2, previous: changes }, 'to log calls again, restore a backup'],
    [{ replicate, version: 2 }, 'remove version'],
    [{ replicate, previous: first, migrate: step }, 'remove version, migrate'],
    [{ replicate, migrateRows: {} }, 'and migrateRows'],
    [{ replicate, previous: changes }, 'Later deploys need none'],
    [{ replicate, previous: parts }, 'only for the declared app'],
    [{ replicate, previous: first, name: 'store' }, 'app of that name'],
    [{ replicate, migrations: [step] }, 'must be an object'],
    [{ replicate, migrations: new Map([['a', step]]) }, 'a property for each name'],
    [{ replicate, migrations: { a: async () => 1 } }, 'migrations.a must be a synchronous function'],
    [{ replicate, migrations: { b: 'DROP TABLE t' } }, 'migrations.b must be'],
    [{ replicate, migrations: { c: { rows: { t: 1 } } } }, 'migrations.c must be'],
    [{ replicate, migrations: { d: { rows: {}, state: step } } }, 'migrations.d must be'],
    [{ replicate, migrations: { step, 2: step } }, 'lists the migration 2 first'],
    [{ replicate, migrations: { '': step } }, 'another name'],
    [{ replicate, migrations: { ['a'.repeat(256)]: step } }, '1 to 255 characters'],
    [{ replicate, migrations: Object.fromEntries(Array(2_001).fill(step).entries()) }, 'the limit is 2000'],
  ];
  for (const [change, message] of mistakes)
    it(`refuses a wrong ${Object.keys(change).join(' and ')}: ${message}`, () => {
      const error = thrown(() => defineApp({ ...parts, ...change }));
      expect(error.code).to.equal('INVALID_ARGUMENT');
      expect(error.message).to.include(message);
    });
});

describe('background work', () => {
  it('that cannot run is refused when it is registered', () => {
    const hosted = hostApp(first);
    const job = () => undefined;
    expect(() => hosted.handle('sms' as 'mail', job)).to.throw('has no effect sms');
    expect(() => hosted.handle('mail', job, { attempts: 0 })).to.throw('attempts of mail must be');
    expect(() => hosted.cron('job', 'daily', job)).to.throw('cannot use the pattern');
    expect(() => hosted.cron('job', '0 0 30 2 *', job)).to.throw('no date matches');
    expect(() => hosted.cron('job', '0 3 * * *', job, { timeZone: 'Paris' })).to.throw('time zone Paris');
    expect(() => hosted.cron('job', '0 3 * * *', job, { timezone: 'UTC' } as object)).to.throw('did you mean timeZone');
    hosted.handle('mail', job);
    expect(() => hosted.handle('mail', job)).to.throw('has a handler already');
  });
});
