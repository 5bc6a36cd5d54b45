import { expect } from 'chai';
import { z } from 'zod';
import { versionOf } from '../src/define-app.js';
import { defineApp, effect, hostApp } from '../src/index.js';
import { thrown } from './support/log.js';

const parts = { name: 'shop', state: () => ({ count: 0 }), commands: { add: () => 1 }, effects: { mail: effect() } };
const first = defineApp(parts);
const replicate = 'changes';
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
    [{ replicate: 'calls' }, 'remove replicate from shop'],
    [{ replicate: 'change' }, 'remove replicate from shop'],
    [{ replicate, previous: first, migrate: step }, 'must be above 1'],
    [{ replicate, previous: parts }, 'must be the result of defineApp'],
    [{ replicate, previous: first, name: 'store' }, 'the name of an app never changes'],
    [{ migrations: [step] }, 'must be an object'],
    [{ migrations: new Map([['a', step]]) }, 'a property for each name'],
    [{ migrations: { a: async () => 1 } }, 'migrations.a must be a synchronous function'],
    [{ migrations: { b: 'DROP TABLE t' } }, 'migrations.b must be'],
    [{ migrations: { c: { rows: { t: 1 } } } }, 'migrations.c must be'],
    [{ migrations: { e: { rows: { t: step }, drops: ['email'] } } }, 'migrations.e.drops must list'],
    [{ migrations: { f: { rows: { t: step }, drops: 't.email' } } }, 'migrations.f.drops must list'],
    [{ migrations: { d: { rows: {}, state: step } } }, 'migrations.d must be'],
    [{ migrations: { step, 2: step } }, 'lists the migration 2 first'],
    [{ migrations: { '': step } }, 'another name'],
    [{ migrations: { ['a'.repeat(256)]: step } }, '1 to 255 characters'],
    [{ migrations: Object.fromEntries(Array(2_001).fill(step).entries()) }, 'the limit is 2000'],
  ];
  for (const [change, message] of mistakes)
    it(`refuses a wrong ${Object.keys(change).join(' and ')}: ${message}`, () => {
      const error = thrown(() => defineApp({ ...parts, ...change }));
      expect(error.code).to.equal('INVALID_ARGUMENT');
      expect(error.message).to.include(message);
    });

  it("ignores replicate: 'changes'", () => {
    expect(versionOf(defineApp({ ...parts, replicate })).manifest).to.deep.equal(versionOf(first).manifest);
    expect(versionOf(first).manifest).to.include({ replicate });
  });

  it('gives a log of calls the manifest that it had in 0.4.0', () => {
    expect(versionOf(first).previous.manifest).to.have.all.keys('name', 'version', 'commands', 'fields', 'sources');
  });

  it('takes version beside migrations, which a log of calls never runs', () => {
    const build = versionOf(defineApp({ ...parts, version: 2, previous: first, migrations: { step } }));
    expect([build.lastVersion, build.manifest.lastVersion]).to.deep.equal([2, 2]);
    expect(build.migrations.map(({ name }) => name)).to.deep.equal(['step']);
    expect(build.previous).to.include({ migrations: undefined, previous: versionOf(first).previous });
  });

  it('keeps the version, migrations and limits of a spread, but not its previous and migrate', () => {
    const options = { migrations: { step }, timeLimits: { command: 50 } };
    const second = defineApp({ ...parts, ...options, version: 2, previous: first, migrate: (old) => old });
    const { lastVersion, migrations, timeLimits, previous } = versionOf(defineApp({ ...second }));
    expect([lastVersion, migrations.length, timeLimits.command]).to.deep.equal([2, 1, 50]);
    expect(previous).to.include({ previous: undefined, migrate: undefined });
  });

  it('takes the move of 0.4.0, which fixes no version, and gives none to a spread', () => {
    const previous = defineApp({ ...parts, version: 3 });
    for (const source of [previous, parts]) {
      const moved = defineApp({ ...source, replicate, previous });
      expect(versionOf(moved)).to.include({ lastVersion: undefined, previous: versionOf(previous).previous });
      expect([moved.version, versionOf(defineApp({ ...moved })).lastVersion]).to.deep.equal([4, 1]);
    }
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
