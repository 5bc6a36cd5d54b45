import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp, Table } from '../../src/index.js';
import { AppTestError, testCluster } from '../../src/testing/index.js';
import { failure } from '../support/failure.js';
import { Laptop } from './support.js';

const state = () => ({ config: { tax: 1 }, users: new Table<string, { name: string }>() });
type State = ReturnType<typeof state>;
const parts = {
  name: 'shop',
  state,
  commands: { add: ({ users }: State) => void users.set('a', { name: 'a' }) },
} as const;
const old = defineApp(parts);
const withMigration = (tax: (data: State) => void) => defineApp({ ...parts, migrations: { tax } });

describe('a migration with asynchronous work', function () {
  this.timeout(60_000);
  const laptop = new Laptop();
  async function startAfterOld(app: typeof old): Promise<void> {
    const first = await laptop.start(old);
    await first.commands.add();
    await first.close();
    await laptop.start(app);
  }

  const PROMISES: Record<string, (data: State) => void> = {
    'changes the state': (data) => void Promise.resolve().then(() => (data.config.tax = 2)),
    'is rejected': () => void Promise.reject(new Error('boom')),
  };
  for (const [title, migration] of Object.entries(PROMISES)) {
    const refusal = 'the migration tax has failed: it created a promise';

    it(`fails in the development mode if its promise ${title}`, async () => {
      await startAfterOld(withMigration(migration));
      expect(laptop.lines.join()).to.include(refusal).and.not.include('is applied');
    });

    it(`fails in a test cluster if its promise ${title}`, async () => {
      await using cluster = await testCluster(old);
      const { message } = await failure(cluster.deploy(withMigration(migration)), AppTestError);
      expect(message).to.include(refusal).and.not.include('Drizzle');
    });
  }

  it('is logged in the development mode if it uses the state later', async () => {
    let late = (): unknown => undefined;
    await startAfterOld(withMigration((data) => void (late = () => (data.config.tax = 2))));
    expect(late).to.throw('after the migration tax had returned');
    expect(laptop.lines.join()).to.include('the migration tax lacks the changes of a late callback');
  });

  it('fails a test cluster if it uses the state later', async () => {
    let late = (): unknown => undefined;
    await using cluster = await testCluster(old);
    const next = await cluster.deploy(withMigration((data) => void (late = () => (data.config.tax = 2))));
    expect(late).to.throw('after the migration tax had returned');
    expect(await failure(next.close(), AppTestError)).to.include({ code: 'LATE_WORK' });
  });
});
