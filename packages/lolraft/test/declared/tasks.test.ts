import { shardApp } from '@lolraft/sharding/declared';
import { expect } from 'chai';
import { defineApp, effect, PermanentError, RetryAfterError, Table, type TaskInfo } from '../../src/index.js';
import { type TestCluster, testCluster } from '../../src/testing/index.js';
import { rejection } from './support/service.js';

interface Emit {
  readonly ids: number[];
  readonly name?: 'sync' | 'erase';
  readonly orderingKey?: string | number;
}

const app = defineApp({
  name: 'work',
  state: () => ({ rows: new Table<string, number>() }),
  effects: { sync: effect<number>(), erase: effect<number>() },
  commands: {
    emit: (_state, { ids, name = 'sync', orderingKey }: Emit, { emit }) =>
      ids.map((id) => emit(name, id, { orderingKey })),
    later: (_state, delay: number, { after }): string => after(delay, 'later', delay),
  },
});
const sharded = shardApp(app, { emit: () => 'a', later: () => 'b' });
const range = (length: number) => Array.from({ length }, (_, i) => i);

for (const hasShards of [false, true])
  describe(`the tasks of an app ${hasShards ? 'with' : 'without'} shards`, () => {
    let cluster: TestCluster<typeof app>;
    let started: number[];
    /** By input: what its handler throws. */
    let errors: Map<number, Error>;
    const options = { timeout: 60_000 };
    const handler = (id: number) => {
      started.push(id);
      if (errors.has(id)) throw errors.get(id)!;
    };
    beforeEach(async () => {
      cluster = hasShards ? ((await testCluster(sharded, options)) as never) : await testCluster(app, options);
      [started, errors] = [[], new Map()];
    });
    afterEach(() => cluster.close());

    it('start in order by their ordering key, which a failure blocks until it succeeds or is dropped', async () => {
      const sequences: number[] = [];
      for (const name of ['sync', 'erase'] as const)
        cluster.handle(name, (id, { sequence, orderingKey }) => {
          handler(id);
          if (orderingKey === '7') sequences.push(sequence);
        });
      errors.set(1, new Error('down')).set(3, new PermanentError('refused')).set(5, new PermanentError('refused'));
      await cluster.commands.emit({ ids: [1], orderingKey: 7 });
      await cluster.commands.emit({ ids: [2], orderingKey: '7', name: 'erase' });
      const [three, , five] = await cluster.commands.emit({ ids: [3, 4, 5, 6], orderingKey: 7 });
      await cluster.commands.emit({ ids: [9], orderingKey: 'other' });
      expect(started).to.deep.equal([1, 9]);
      expect(await cluster.status()).to.include({ effects: 6 });
      errors.delete(1);
      await cluster.advance(3_600_000);
      expect(started).to.deep.equal([1, 9, 1, 2, 3]);
      const { tasks } = await cluster.tasks();
      expect(tasks.map(({ input, isBlocked }) => [input, isBlocked])).to.have.deep.members([
        ...[4, 5, 6].map((id) => [id, true]),
        [3, undefined],
      ]);
      expect((await cluster.tasks({ orderingKey: 7 })).tasks).to.deep.equal(tasks);
      expect((await cluster.tasks({ orderingKey: 'other' })).tasks).to.deep.equal([]);
      errors.delete(3);
      await cluster.retry(three!);
      await cluster.drop(five!);
      expect(started.slice(5)).to.deep.equal([3, 4, 5, 6]);
      expect(new Set(sequences.toSorted((a, b) => a - b))).to.have.lengthOf(5);
      expect(sequences).to.deep.equal(sequences.toSorted((a, b) => a - b));
      // A restored cluster must not repeat the numbers of the lost one.
      expect(sequences[0]).to.equal(Date.UTC(2030, 0) * 1_000);
    });

    it('do not start while their whole ordering key is dropped', async () => {
      cluster.handle('sync', handler);
      errors.set(0, new PermanentError('refused'));
      await cluster.commands.emit({ ids: range(70), orderingKey: 'a' });
      expect(await cluster.drop({ name: 'sync' })).to.equal(70);
      expect(started).to.deep.equal([0]);
    });

    it('are listed by kind, name and state, in pages, and can be retried and dropped', async () => {
      cluster.handle('sync', handler);
      for (const id of range(5))
        errors.set(id, id < 3 ? new PermanentError('gone') : new Error('down', { cause: 'refused' }));
      const timer = await cluster.commands.later(500);
      await cluster.commands.emit({ ids: range(5) });
      await cluster.commands.emit({ ids: range(7), name: 'erase' });
      const all: TaskInfo[] = [];
      for (let after: string | undefined, pages = 0; pages === 0 || after !== undefined; pages++) {
        const page = await cluster.tasks({ limit: 4, after });
        all.push(...page.tasks);
        after = page.next;
        expect(pages).to.be.below(4);
      }
      expect(new Set(all.map(({ key }) => key))).to.have.lengthOf(13);
      expect(all.map(({ due }) => Number(due))).to.deep.equal(all.map(({ due }) => Number(due)).sort());
      expect((await cluster.tasks({ kind: 'timer' })).tasks).to.deep.equal([
        {
          ...{ key: timer, kind: 'timer', name: 'later', state: 'pending', input: 500, attempts: 0 },
          due: new Date(Number(cluster.now) + 500),
          ...(hasShards && { shardKey: 'b' }),
        },
      ]);
      const waiting = await cluster.tasks({ name: 'sync', state: 'pending' });
      expect(waiting.tasks.map(({ error }) => error)).to.deep.equal(['down: refused', 'down: refused']);

      errors.clear();
      expect(await cluster.retry({})).to.equal(5);
      expect(started.slice(5)).to.have.members(range(5));
      await cluster.drop(timer);
      expect(await cluster.drop({ kind: 'effect' })).to.equal(7);
      expect(await cluster.tasks()).to.deep.equal({ tasks: [], next: undefined });
    });
  });

describe('the retries of effects', () => {
  it('have jitter, and follow the delay that a handler names', async () => {
    await using cluster = await testCluster(app);
    const dates = new Map<number, number>();
    const start = Number(cluster.now);
    cluster.handle('sync', (id, { attempt }) => {
      if (attempt > 1) dates.set(id, Number(cluster.now) - start);
      else throw id === 0 ? new RetryAfterError('429', 3_600_000) : new RetryAfterError('no header', NaN);
    });
    await cluster.commands.emit({ ids: range(20) });
    await cluster.advance(1_000);
    expect(new Set(dates.values()).size).to.be.above(10);
    expect([dates.size, Math.min(...dates.values()) >= 500]).to.deep.equal([19, true]);
    await cluster.advance(3_600_000);
    expect(dates.get(0)).to.equal(3_600_000);
  });
});

describe('failed timers', () => {
  it('keep the message of their error, and do not flood the log', async () => {
    const lines: string[] = [];
    const broken = defineApp({
      name: 'broken',
      state: () => ({}),
      commands: {
        set: (_state, count: number, { after }): string[] => range(count).map(() => after(0, 'fail')),
        fail() {
          throw new Error('no stock');
        },
      },
    });
    await using cluster = await testCluster(broken, { log: (line) => lines.push(line) });
    await cluster.commands.set(30);
    expect((await cluster.tasks()).tasks[29]?.error).to.equal('COMMAND_FAILED: no stock');
    expect((await cluster.failures())[29]?.error).to.equal('COMMAND_FAILED');
    const ofTimers = lines.filter((line) => !line.includes('command fail'));
    // The others have the stacks, from one node.
    expect([ofTimers.length, lines.length]).to.deep.equal([11, 22]);
    expect(ofTimers[10]).to.include('further failures (timer) are not logged');
  });
});

describe('the calls for tasks', () => {
  it('refuse bad input, and a drop of everything', async () => {
    await using cluster = await testCluster(app);
    const messages = await Promise.all(
      [
        cluster.drop({ name: undefined }),
        cluster.drop(undefined as never),
        cluster.drop({ nmae: 'sync' } as never),
        cluster.drop('none'),
        cluster.retry(undefined as never),
        cluster.tasks({ limit: 0 }),
        cluster.tasks({ after: 'x' }),
        cluster.tasks({ state: 'done' as never }),
        cluster.commands.emit({ ids: [1], orderingKey: 'x'.repeat(257) }),
      ].map(async (call) => (await rejection(call)).appCode ?? (await rejection(call)).code),
    );
    expect(messages.join(' ').replaceAll('INVALID_ARGUMENT', '-')).to.equal('- - - UNKNOWN_TASK - - - - INVALID_VALUE');
  });
});
