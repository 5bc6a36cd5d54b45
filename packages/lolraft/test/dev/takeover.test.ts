import { AppError, RaftError } from '@lolraft/raft-core';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { connect, defineApp, effect } from '../../src/index.js';
import { failure } from '../support/failure.js';
import { Laptop } from './support.js';

const counter = (step: number) =>
  defineApp({
    name: 'counter',
    state: () => ({ count: 0 }),
    effects: { mail: effect<number>() },
    commands: { add: (state) => (state.count += step), send: (_, id: number, { emit }) => void emit('mail', id) },
    queries: { count: (state) => state.count },
  });

describe('a second start in development', function () {
  this.timeout(60_000);
  const laptop = new Laptop();

  it('serves the calls and watches of earlier node objects, and leaks no listener', async () => {
    const first = await laptop.start(counter(1));
    const listeners = process.listenerCount('SIGTERM');
    const watch = first.watch.count();
    expect((await watch.next()).value).to.equal(0);
    const [, last] = await Promise.all([laptop.start(counter(10)), laptop.start(counter(10))]);
    await first.close();
    expect(await first.commands.add()).to.equal(10);
    expect((await watch.next()).value).to.equal(10);
    expect(first.raft).to.equal(last.raft);
    expect(process.listenerCount('SIGTERM')).to.equal(listeners);
    const pending = watch.next();
    await watch.return();
    expect((await pending).done).to.equal(true);
  });

  it('goes on with the old code if the new one cannot start', async () => {
    const node = await laptop.start(counter(1));
    const watch = node.watch.count();
    await watch.next();
    const mail = new Promise((resolve) => node.handle('mail', resolve));
    await failure(laptop.start(counter(10), { consensus: { electionTimeoutMin: -1 } }), RaftError);
    await node.commands.send(7);
    expect(await mail).to.equal(7);
    expect([await node.commands.add(), (await watch.next()).value]).to.deep.equal([1, 1]);
    await node.close();
    await failure(laptop.start(counter(10), { consensus: { electionTimeoutMin: -1 } }), RaftError);
    expect((await failure(node.commands.add(), RaftError)).code).to.equal('CLOSED');
  });

  it('loses and repeats no command of callers that never pause', async () => {
    const node = await laptop.start(counter(1));
    const results: number[] = [];
    const stop = new AbortController();
    const callers = [1, 2, 3].map(async () => {
      while (!stop.signal.aborted) results.push(await node.commands.add());
    });
    for (let i = 0; i < 3; i++) {
      const { length } = results;
      await until(() => results.length > length + 5, 'more commands');
      await laptop.start(counter(1));
    }
    stop.abort();
    await Promise.all(callers);
    expect(results.sort((a, b) => a - b)).to.deep.equal(results.map((_, i) => i + 1));
    expect(await node.queries.count()).to.equal(results.length);
    expect(laptop.lines).to.deep.equal([]);
  });

  it('keeps the clients of other processes, and their idempotency keys', async () => {
    const members = { n1: `ws://127.0.0.1:${await freePort()}` };
    await laptop.start(counter(1), { members });
    await using client = connect(counter(1), members.n1);
    expect(await client.commands.add(undefined, { idempotencyKey: 'a' })).to.equal(1);
    await laptop.start(counter(10), { members });
    expect(await client.commands.add(undefined, { idempotencyKey: 'a' })).to.equal(1);
    expect(await client.commands.add()).to.equal(11);
    const unfit = defineApp({
      name: 'counter',
      state: () => ({ count: [] as number[] }),
      commands: { add: (state) => 5 * state.count.push(1) },
    });
    await laptop.start(unfit, { members });
    expect(await client.commands.add()).to.equal(5);
  });

  it('lets a running handler finish, and then runs only the new one', async () => {
    const runs: string[] = [];
    const first = await laptop.start(counter(1));
    let second: ReturnType<typeof laptop.start<ReturnType<typeof counter>>> | undefined;
    first.handle('mail', async (id) => {
      second = laptop.start(counter(1));
      for (let i = 0; i < 20; i++) await first.commands.add();
      runs.push(`old ${id}`);
    });
    await first.commands.send(1);
    await until(() => second !== undefined, 'the handler');
    (await second)?.handle('mail', (id) => runs.push(`new ${id}`));
    await first.commands.send(2);
    await until(() => runs.includes('new 2'), 'the new handler');
    expect(runs).to.deep.equal(['old 1', 'new 2']);
  });

  it('recovers from a start that fails, and names a command that is gone', async () => {
    const first = await laptop.start(counter(1));
    await first.commands.add();
    await failure(laptop.start(counter(1), { members: { n1: 'no address' } }), RaftError);
    await laptop.start(defineApp({ ...counter(1), commands: { other: () => 0 } }));
    expect(await first.queries.count()).to.equal(1);
    expect((await failure(first.commands.add(), AppError)).appCode).to.equal('UNKNOWN_COMMAND');
  });
});
