import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'chai';
import { AppError, classApp, defineApp, effect, Table } from '../src/index.js';
import { AppTestError, testCluster as startCluster } from '../src/testing/index.js';
import { failure } from './support/failure.js';

/** Starts a test cluster with a timeout that a busy machine does not reach. */
const testCluster = ((app: never, options?: object) =>
  startCluster(app, { timeout: 120_000, ...options })) as unknown as typeof startCluster;

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

const shop = defineApp({
  name: 'shop',
  state: () => ({ orders: new Table<string, { item: string; expiredAt?: Date }>(), mailed: 0 }),
  effects: { mail: effect<string>() },
  commands: {
    place(state, item: string, { uuid, after, emit }) {
      const id = uuid();
      state.orders.set(id, { item });
      after(HOUR, 'expire', id);
      emit('mail', item);
      return id;
    },
    expire(state, id: string, { now }) {
      state.orders.set(id, { item: '', expiredAt: now });
    },
    mailed: (state) => ++state.mailed,
    loop: (_state, delay: number, { after }): string => after(delay, 'loop', delay),
    bug(): void {
      throw new TypeError('a bug');
    },
  },
  queries: { order: (state, id: string) => state.orders.get(id), mails: (state) => state.mailed },
});

const withFee = { ...shop, state: () => ({ ...shop.state(), fee: 0 }) };

describe('testCluster', () => {
  it('runs effects before a write resolves, also if they wait for I/O and write themselves', async () => {
    await using cluster = await testCluster(shop);
    cluster.handle('mail', async () => {
      await sleep(5);
      await cluster.commands.mailed();
    });
    const id = await cluster.commands.place('tea');
    expect(await cluster.queries.order(id)).to.deep.equal({ item: 'tea' });
    expect(await cluster.queries.mails()).to.equal(1);
    expect(await cluster.status()).to.include({ timers: 1, effects: 0 });
  });

  it('accepts concurrent writes, and more writes than a node replays', async () => {
    await using cluster = await testCluster(shop);
    const counts = await Promise.all(Array.from({ length: 50 }, () => cluster.commands.mailed()));
    for (let i = 0; i < 40; i++) counts.push(await cluster.commands.mailed());
    expect(counts).to.deep.equal(Array.from({ length: 90 }, (_, i) => i + 1));
  });

  it('gives the same ids for the same seed', async () => {
    const id = async (seed: number): Promise<string> => {
      await using cluster = await testCluster(shop, { seed });
      return await cluster.commands.place('tea');
    };
    expect(await id(1))
      .to.equal(await id(1))
      .and.not.equal(await id(2));
  });

  it('gives the error of a command its original as the cause', async () => {
    await using cluster = await testCluster(shop);
    const error = await failure(cluster.commands.bug(), AppError);
    expect(error.cause).to.be.instanceOf(TypeError);
  });

  it('runs timers, retries and cron jobs in order, each at its date', async () => {
    await using cluster = await testCluster(shop, { now: 0 });
    const runs: string[] = [];
    cluster.cron('daily', '0 3 * * *', () => runs.push(`cron ${cluster.now.getTime() / HOUR}`));
    const fail = (): never => {
      runs.push(`mail ${cluster.now.getTime()}`);
      throw new Error('down');
    };
    cluster.handle('mail', fail, { attempts: 3 });
    const id = await cluster.commands.place('tea');
    await cluster.advance(HOUR - 1);
    expect(await cluster.queries.order(id)).to.deep.equal({ item: 'tea' });
    await cluster.advance(30 * DAY - HOUR + 1);
    expect((await cluster.queries.order(id))?.expiredAt).to.deep.equal(new Date(HOUR));
    const days = Array.from({ length: 30 }, (_, day) => `cron ${24 * day + 3}`);
    expect(runs).to.deep.equal(['mail 0', 'mail 1000', 'mail 3000', ...days]);

    const [failed] = await cluster.failures();
    cluster.handle('mail', () => runs.push('sent'));
    await cluster.retry(failed?.key ?? '');
    expect(runs.at(-1)).to.equal('sent');
  });

  it('fails a write after which a watch would be stale', async () => {
    let outside = 0;
    await using cluster = await testCluster(defineApp({ ...shop, queries: { outside: () => outside } }));
    await cluster.watch.outside().next();
    await cluster.commands.mailed();
    outside++;
    expect(await failure(cluster.commands.mailed(), Error)).to.have.property('code', 'MISSED_CHANGE');
  });

  it('serves watch and lead, also across a deploy, and ends them at close', async () => {
    const cluster = await testCluster(shop);
    const signals: AbortSignal[] = [];
    cluster.lead(({ signal }) => signals.push(signal));
    const mails = cluster.watch.mails();
    expect((await mails.next()).value).to.equal(0);
    await cluster.commands.mailed();
    expect((await mails.next()).value).to.equal(1);
    const next = await cluster.deploy(defineApp({ ...shop }));
    await next.commands.mailed();
    expect((await mails.next()).value).to.equal(2);
    expect(signals.map(({ aborted }) => aborted)).to.deep.equal([true, false]);
    const last = mails.next();
    await cluster.close();
    expect((await last).done).to.equal(true);
    expect((await failure(next.commands.mailed(), Error)).message).to.include('closed');
  });

  it('stores dates if fake timers have replaced Date by a subclass', async () => {
    const original = Date;
    globalThis.Date = class ClockDate extends original {} as DateConstructor;
    try {
      await using cluster = await testCluster(shop, { now: 7 });
      await cluster.commands.expire('id');
      expect((await cluster.queries.order('id'))?.expiredAt?.getTime()).to.equal(7);
    } finally {
      globalThis.Date = original;
    }
  });

  it('names a handler that never ends', async () => {
    await using cluster = await testCluster(shop, { timeout: 1_500 });
    cluster.handle('mail', () => new Promise(() => undefined));
    const error = await failure(cluster.commands.place('tea'), AppTestError);
    expect(error.code).to.equal('TIMEOUT');
    expect(error.message).to.include('the handler of mail');
  });

  for (const delay of [0, 1])
    it(`names a loop of timers with a delay of ${delay} ms`, async () => {
      await using cluster = await testCluster(shop, { timeout: 1_500 });
      const error = await failure(
        cluster.commands.loop(delay).then(() => cluster.advance(DAY)),
        AppTestError,
      );
      expect(error.code).to.equal('TIMEOUT');
      expect(error.message).to.include(`the command loop(${delay}) of a timer`);
    });

  it('refuses bad arguments', async () => {
    await using cluster = await testCluster(shop);
    const calls = [
      () => testCluster({ ...shop }),
      () => testCluster(shop, { now: new Date(NaN) }),
      () => testCluster(shop, { timeout: 0 }),
      () => testCluster(shop, { clock: 1 } as object),
      () => cluster.advance(-1),
      () => cluster.advance(Infinity),
      () => cluster.deploy({ ...shop }),
    ];
    for (const call of calls) expect(await failure(call(), Error)).to.include({ code: 'INVALID_ARGUMENT' });
  });

  it('refuses a class app, with the declaration to write', async () => {
    class Bank {
      state = { balance: 0 };
      apply(): void {}
    }
    for (const app of [() => new Bank(), new Bank()])
      expect((await failure(testCluster(app as never), Error)).message).to.include('classApp(() => new Bank())');
  });

  it('begins with state() and a log of changes, also if the app has previous versions or follows a class', async () => {
    const previous = classApp(() => ({ state: { mailed: 7 }, apply: () => undefined }));
    const first = defineApp({ ...shop, previous, migrate: (old) => ({ ...shop.state(), ...old }) });
    const second = defineApp({ ...shop, version: 2, previous: first, migrate: (old) => ({ ...old, mailed: 9 }) });
    await using cluster = await testCluster(second);
    expect(await cluster.commands.mailed()).to.equal(1);
    expect(await cluster.status()).to.deep.include({ version: 2, migrations: [] });
    const moved = await cluster.deploy(defineApp({ ...second, replicate: 'changes', previous: second }));
    expect(await moved.commands.mailed()).to.equal(2);
  });

  describe('deploy', () => {
    it('migrates, and keeps handlers, timers and old clients', async () => {
      await using cluster = await testCluster(shop);
      const mails: string[] = [];
      cluster.handle('mail', (item) => mails.push(item));
      const id = await cluster.commands.place('tea');
      const next = await cluster.deploy(
        defineApp({
          ...withFee,
          migrations: { fee: (state) => (state.fee = state.orders.size) },
          queries: { ...shop.queries, fee: (state) => state.fee },
        }),
      );
      expect(await next.queries.fee()).to.equal(1);
      await cluster.commands.place('jam');
      await next.advance(HOUR);
      expect(await next.queries.order(id)).to.include({ item: '' });
      expect(mails).to.deep.equal(['tea', 'jam']);
    });

    it('fails with the error of the migration, and goes back', async () => {
      await using cluster = await testCluster(shop);
      await cluster.commands.mailed();
      const thrown = new Error('no fee');
      const fee = (): never => {
        throw thrown;
      };
      const error = await failure(cluster.deploy(defineApp({ ...withFee, migrations: { fee } })), AppTestError);
      expect(error).to.include({ code: 'MIGRATION_FAILED', cause: thrown });
      expect(await cluster.commands.mailed()).to.equal(2);
      const next = await cluster.deploy(defineApp({ ...withFee, migrations: { fee: (state) => (state.fee = 1) } }));
      expect((await next.status()).migrations).to.deep.equal(['fee']);
    });

    it('fails if a timer waits for a command that the new build lacks', async () => {
      await using cluster = await testCluster(shop);
      await cluster.commands.place('tea');
      const app = defineApp({ ...shop, commands: { mailed: shop.commands.mailed } });
      expect((await failure(cluster.deploy(app), AppTestError)).message).to.include('timers wait for the command');
    });

    it('refuses another version before any node restarts, and says what to write', async () => {
      await using cluster = await testCluster(shop);
      const signals: AbortSignal[] = [];
      cluster.lead(({ signal }) => signals.push(signal));
      await cluster.commands.mailed();
      const error = await failure(cluster.deploy(defineApp({ ...shop, version: 2, previous: shop })), AppTestError);
      expect(error.code).to.equal('MIGRATION_FAILED');
      expect(error.message).to.include('write version: 1').and.include('named migration');
      expect(signals.map(({ aborted }) => aborted)).to.deep.equal([false]);
      expect(await cluster.commands.mailed()).to.equal(2);
    });

    it('runs an edited command on the stored state, and repeats no call', async () => {
      await using cluster = await testCluster(shop);
      await cluster.commands.mailed();
      const app = defineApp({ ...shop, commands: { ...shop.commands, mailed: (state) => (state.mailed += 2) } });
      expect(await (await cluster.deploy(app)).commands.mailed()).to.equal(3);
    });
  });
});
