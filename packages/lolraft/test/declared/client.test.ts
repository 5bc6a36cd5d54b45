import { deepStrictEqual } from 'node:assert';
import { DeclaredClient, hostApp } from '@lolraft/app';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { AppError, connect, defineApp, RaftClient, RaftNode, WsClientTransport, WsTransport } from '../../src/index.js';
import { freeMembers } from '../support/cluster.js';
import { rejection, Service } from './support/service.js';

const counter = defineApp({
  name: 'counter',
  state: () => ({ count: 0, other: 0 }),
  commands: {
    add(state, amount: number) {
      state.count += amount;
      if (state.count < 0) throw new AppError('NEGATIVE', 'the count would be negative');
      return state.count;
    },
    touch: (state) => ++state.other,
    echo: (_state, value: unknown) => value,
    later: (_state, amount: number, { after }) => after(1, 'add', amount),
  },
  queries: {
    count: (state) => state.count,
    small(state) {
      if (state.count > 5) throw new AppError('LARGE', 'the count is large');
      return state.count;
    },
  },
});

describe('a client of a declared app', () => {
  it('gets values as they were, and errors with their code', async () => {
    await using service = await Service.of(counter, 1);
    await using client = connect(counter, service.addresses);
    const value = [new Map([[1n, new Date(5)]]), new Set([NaN]), Uint8Array.of(1), undefined];
    deepStrictEqual(await client.commands.echo(value), value);
    expect(await rejection(client.commands.add(-1))).to.include({ appCode: 'NEGATIVE', outcome: 'not_applied' });
    expect(await rejection(client.commands.echo(() => 1))).to.include({ appCode: 'INVALID_VALUE' });
    expect(() => client.commands.add(1, 5 as never)).to.throw('takes one input');
    expect(() => client.commands.add(1, { amount: 5 } as never)).to.throw('has no option "amount"');
    expect(await service.node.queries.count()).to.equal(0);
  });

  it('is refused by another app and by another cluster', async () => {
    await using service = await Service.of(counter, 1);
    await using ofBank = connect(defineApp({ ...counter, name: 'bank' }), service.addresses, { cluster: 'counter' });
    await using ofStaging = new DeclaredClient(counter, connect(counter, service.addresses).client, {
      cluster: 'staging',
    });
    await using ofClass = connect(counter, service.addresses);
    expect((await rejection(ofBank.commands.add(1))).appCode).to.equal('WRONG_APP');
    expect((await rejection(ofClass.client.write(Buffer.from('1')))).appCode).to.equal('WRONG_APP');
    for (const call of [
      () => ofStaging.commands.add(1),
      () => ofStaging.queries.count(),
      () => ofStaging.watch.count().next(),
    ])
      expect((await rejection(call())).appCode).to.equal('WRONG_CLUSTER');
    expect(await service.node.queries.count()).to.equal(0);
  });

  it('calls a node that is composed from parts, with timers and watches', async () => {
    const { n1: address } = (await freeMembers(['n1'])) as { n1: string };
    await using _node = await RaftNode.start({
      id: 'n1',
      cluster: { name: 'counter', token: 'test' },
      initial: 'new',
      members: [{ id: 'n1', address }],
      app: hostApp(counter),
      transport: new WsTransport({ listen: new URL(address).host }),
      storage: new MemoryStorage(),
    });
    const raft = new RaftClient({ transport: new WsClientTransport(), endpoints: [address] });
    await using client = new DeclaredClient(counter, raft);
    await client.commands.later(7);
    for await (const count of client.watch.count()) if (count !== 0) return void expect(count).to.equal(7);
    expect.fail('the watch has ended');
  });
});

describe('watch', () => {
  it('yields only changes of its result, and goes on after its node has stopped', async () => {
    await using service = await Service.of(counter, 3);
    await using client = connect(counter, service.addresses);
    const counts = client.watch.count();
    expect((await counts.next()).value).to.equal(0);
    await client.commands.touch();
    await client.commands.add(1);
    expect((await counts.next()).value).to.equal(1);
    await service.stop(await service.leader());
    await client.commands.add(1);
    expect((await counts.next()).value).to.equal(2);
  });

  it('never yields an older result, and reaches the last one', async () => {
    await using service = await Service.of(counter, 1);
    const { commands, watch } = service.node;
    const writes = (async () => {
      for (let i = 0; i < 100; i++) await commands.add(1);
    })();
    let last = -1;
    for await (const count of watch.count()) {
      expect(count).to.be.above(last);
      last = count;
      if (count === 100) break;
    }
    await writes;
    expect(last).to.equal(100);
  });

  it('ends with the error of its query, and quietly by its signal, by return and by close', async () => {
    await using service = await Service.of(counter, 1);
    const client = connect(counter, service.addresses);
    const stop = new AbortController();
    const watches = [
      client.watch.count(undefined, { signal: stop.signal }),
      client.watch.count(),
      client.watch.count(),
    ];
    const small = client.watch.small();
    await Promise.all([...watches, small].map((each) => each.next()));
    const waiting = watches.map((each) => each.next());
    stop.abort();
    await watches[1]!.return();
    expect((await Promise.all(waiting.slice(0, 2))).map(({ done }) => done)).to.deep.equal([true, true]);
    await client.commands.add(6);
    expect((await rejection(small.next())).appCode).to.equal('LARGE');
    await waiting[2];
    const last = watches[2]!.next();
    await client.close();
    expect((await last).done).to.equal(true);
  });

  it('polls if its client has no stream left, and ends when that client closes', async () => {
    await using service = await Service.of(counter, 1);
    const raft = new RaftClient({ transport: new WsClientTransport(), endpoints: service.addresses, maxWaiting: 1 });
    await using client = new DeclaredClient(counter, raft);
    // This watch takes the client's only stream.
    const other = new DeclaredClient(counter, raft).watch.count();
    await other.next();
    const watches = [client.watch.count(), client.watch.count(), other];
    await Promise.all(watches.slice(0, 2).map((watch) => watch.next()));
    const next = () => Promise.all(watches.map(async (watch) => (await watch.next()).value));
    for (const count of [1, 2]) {
      await client.commands.add(1);
      expect(await next()).to.deep.equal([count, count, count]);
    }
    await raft.close();
    expect(await next()).to.deep.equal([undefined, undefined, undefined]);
  });

  it('fails if no node gives a first result within the timeout', async () => {
    await using client = connect(counter, Object.values(await freeMembers(['n1'])), { timeout: 200 });
    expect((await rejection(client.watch.count().next())).code).to.equal('DEADLINE_EXCEEDED');
  });
});
