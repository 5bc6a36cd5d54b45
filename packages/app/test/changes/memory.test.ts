import { rejects } from 'node:assert/strict';
import { expect } from 'chai';
import { asReleased } from '../../src/define-app.js';
import { oldSpaceBytes } from '../../src/guard/heap-size.js';
import { AppError, defineApp, Table } from '../../src/index.js';
import { memoryLimitOf, memoryProblem, memoryUsedBy } from '../../src/machine/memory.js';
import { combineReports } from '../../src/status.js';
import { AppCluster, MINUTE } from '../support/cluster.js';
import { TestLog, thrown } from '../support/log.js';

const MIB = 2 ** 20;
const HEAP = MIB;
const LIMIT = memoryLimitOf(HEAP);
const FULL = { appCode: 'MEMORY_FULL', outcome: 'not_applied' };

const app = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table<string, string>(), note: '', count: 9 }),
  effects: { mail: { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } },
  commands: {
    put: ({ rows }, [key, length]: [string, number]) => void rows.set(key, 'x'.repeat(length)),
    remove: (state, key: string) => (state.rows.delete(key), ++state.count),
    removeAndMail: ({ rows }, key: string, { emit }) => void (rows.delete(key), emit('mail', key)),
    clear: ({ rows }) => rows.clear(),
    note: (state, length: number) => void (state.note = 'x'.repeat(length)),
    putLater: (_, length: number, { after }) => void after(1_000, 'put', [`later ${length}`, length]),
    refuse() {
      throw new AppError('NO', 'no');
    },
  },
  queries: { has: ({ rows }, key: string) => rows.has(key) },
});

async function started(count = 1): Promise<AppCluster<typeof app>> {
  const cluster = new AppCluster(app, count);
  cluster.heaps.set(`n${count}`, HEAP);
  await cluster.start();
  for (const key of ['a', 'b']) await cluster.client.commands.put([key, 1]);
  return cluster;
}

describe('a state at its memory limit', () => {
  it('refuses rows, fields, timers and effects, and stores no refusal under a key', async () => {
    await using cluster = await started();
    const { commands, queries } = cluster.client;
    await commands.put(['large', LIMIT]);
    const put = () => commands.put(['c', 1], { idempotencyKey: 'put' });
    await rejects(put(), { ...FULL, message: /put cannot add to it.*--max-old-space-size/ });
    await rejects(commands.put(['a', 100]), FULL);
    await rejects(commands.note(100), FULL);
    await rejects(commands.putLater(1), FULL);
    await rejects(commands.removeAndMail('none'), FULL);
    expect(await queries.has('c')).to.equal(false);
    expect(await commands.remove('none', { idempotencyKey: 'count' })).to.equal(10);
    await commands.removeAndMail('a');
    await commands.clear();
    await put();
    expect(await queries.has('c')).to.equal(true);
  });

  it('takes a key only for a delete once its reserve is used', async () => {
    await using cluster = await started();
    const { commands } = cluster.client;
    await commands.put(['large', 2 * LIMIT]);
    const keyed = { idempotencyKey: 'a' };
    await rejects(commands.put(['a', 2]), FULL);
    await rejects(commands.put(['a', 1], keyed), FULL);
    await rejects(commands.refuse(undefined, keyed), FULL);
    await rejects(commands.refuse(), { appCode: 'NO' });
    await commands.put(['a', 1]);
    expect([await commands.remove('a', keyed), await commands.remove('a', keyed)]).to.deep.equal([10, 10]);
  });

  it('postpones a timer that adds more than it frees', async () => {
    await using cluster = await started();
    const { commands, queries } = cluster.client;
    for (const length of [1, 5_000]) await commands.putLater(length);
    await commands.put(['large', LIMIT]);
    await cluster.pass(2_000);
    expect([await queries.has('later 1'), await queries.has('later 5000')]).to.deep.equal([true, false]);
    await commands.clear();
    await cluster.pass(MINUTE);
    expect(await queries.has('later 5000')).to.equal(true);
  });

  it('has the limit of the smallest member, also while that is down', async () => {
    await using cluster = await started(3);
    const { commands } = cluster.client;
    await cluster.makeLeader('n1');
    await cluster.pass(6_000);
    await commands.put(['large', LIMIT]);
    await cluster.stop('n3');
    await cluster.pass(12_000);
    await rejects(commands.put(['c', 1]), FULL);
    cluster.heaps.clear();
    await cluster.start(['n3']);
    await cluster.until(() => cluster.node('n1').replica.report().memory?.isFull === false, 'the limit rises');
    await commands.put(['c', 1]);
  });

  it('counts the entries in flight', () => {
    const leader = new TestLog(app).begin();
    Object.defineProperty(leader.machine, 'memoryLimit', { value: LIMIT });
    const [first, second] = ['a', 'b'].map((key) => leader.evaluate(leader.prepare('put', [key, LIMIT])));
    leader.commit(first!);
    expect(thrown(() => leader.commit(second!))).to.include(FULL);
  });
});

describe('the memory of an app', () => {
  it('depends only on the present state', async () => {
    const leader = new TestLog(app).begin();
    for (const input of [
      ['a', 900],
      ['€', 10],
      ['a', 5],
      ['b', 7],
    ])
      leader.call('put', input);
    leader.call('removeAndMail', 'b');
    leader.call('putLater', 1);
    const [task] = leader.machine.tasks.values();
    leader.operate({ type: 'dismiss', id: task!.id, orPending: true });
    for (const { machine } of [leader.replay(app), await leader.restore(app)])
      expect(memoryUsedBy(machine)).to.equal(memoryUsedBy(leader.machine));
  });

  it('is summed over the shards of a host, and only warns in a log of calls', () => {
    const log = new TestLog(asReleased(app));
    Object.defineProperty(log.machine, 'memoryLimit', { value: 0 });
    log.call('put', ['a', 100_000]);
    const memory = combineReports([log.replica.report(), log.replica.report()]).memory!;
    expect(memoryProblem({ ...memory, limit: 300_000 })).to.equal(undefined);
    expect(memoryProblem({ ...memory, limit: 240_000 })).to.include('is near its memory limit');
    expect(memoryProblem({ ...memory, isFull: true, limit: 1 })).to.include('to SQLite (docs/reference/growth.md)');
    expect(memoryProblem({ ...memory, limit: 200_000 })).to.include('may crash the node');
  });

  it('leaves the young generation out of the heap', () => {
    const old = (total: number, flags: string) => oldSpaceBytes(total * MIB, flags) / MIB;
    expect(old(288, '--max-old-space-size=200 --max_old_space_size=96')).to.equal(96);
    expect([old(4_288, ''), old(4_864, '--max-semi-space-size=256')]).to.deep.equal([4_096, 4_096]);
    expect(old(400, '--max-old-space-size=8192')).to.equal(300);
  });
});
