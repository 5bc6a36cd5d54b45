import { until } from '@lolraft/tool-process-kit';
import { withAdvice } from '@lolraft/raft-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { AppError, type App, type AppNode } from '../src/index.js';
import { failure, freeMembers, testNodes } from './support/cluster.js';

describe('a class app', function () {
  this.timeout(300_000);
  const nodes = testNodes();

  /** Takes a snapshot, and starts `app` from it. */
  const fromSnapshot = async <A extends App>(node: Pick<AppNode<A>, 'raft' | 'close'>, app: A): Promise<AppNode<A>> => {
    await node.raft.takeSnapshot();
    await node.close();
    return await nodes.start(app);
  };
  /** Commands are checked only while there is time for it, so this writes until the warning comes. */
  const warnsOf = (text: string, write: () => Promise<unknown>): Promise<void> =>
    until(async () => {
      await write();
      return nodes.hasLogged(text);
    }, text);

  it('gets no warning if it keeps the rules', async () => {
    class Stock {
      state: Record<string, number> = { sample: 1 };
      readonly limits = { most: 5 };
      #check(count: number): void {
        if (count > this.limits.most) throw new AppError('TOO_MANY', 'no');
      }
      apply(count: number): number {
        this.#check(count);
        delete this.state['sample'];
        return (this.state['figs'] = count);
      }
    }
    const node = await nodes.start(new Stock());
    await node.write(2);
    expect((await failure(node.write(9))).outcome).to.equal('not_applied');
    await node.close();
    expect(await (await nodes.start(new Stock())).read()).to.deep.equal({ figs: 2 });
    expect(nodes.lines).to.deep.equal([]);
  });

  it('reports a restart with other code, and has its results again with the old code', async () => {
    const withFee = (fee: number) => ({
      state: 100,
      apply(cents: number): number {
        return (this.state -= cents + fee);
      },
    });
    const node = await nodes.start(withFee(1));
    await node.write(9);
    await node.close();
    const changed = await nodes.start(withFee(50));
    await nodes.logged('the replay of its log gives');
    await changed.close();
    expect(await (await nodes.start(withFee(1))).read()).to.equal(90);
  });

  it('logs throws at a limited rate, and lets newer code replay such commands', async () => {
    const old = await nodes.start({
      state: 0,
      apply(_: number): number {
        throw new Error('unknown command');
      },
    });
    for (let i = 0; i < 3; i++) expect((await failure(old.write(1))).outcome).to.equal('unknown');
    expect(nodes.lines.filter((line) => line.includes('unknown command'))).to.have.length(1);
    await old.close();
    const counter = {
      state: 0,
      apply(add: number): number {
        return (this.state += add);
      },
    };
    expect(await (await nodes.start(counter)).read()).to.equal(3);
  });

  it('never reports not_applied by itself after apply has run', async () => {
    const ends: Record<string, () => unknown> = {
      BAD_ANSWER: () => 1n,
      ASYNC_APPLY: () => Promise.resolve(),
      APPLY_FAILED: () => JSON.parse('{') as unknown,
      PARTLY_DONE: () => {
        throw new AppError('PARTLY_DONE', 'half', { outcome: 'unknown' });
      },
    };
    const node = await nodes.start({ state: 0, apply: (code: string) => ends[code]?.() });
    for (const appCode of Object.keys(ends))
      expect(await failure(node.write(appCode))).to.include({ appCode, outcome: 'unknown' });
    // Released clients decode the bytes behind the mark like this.
    const { value } = await node.client.write(new TextEncoder().encode('"PARTLY_DONE"'));
    expect(new TextDecoder().decode(value.subarray(16))).to.equal('PARTLY_DONE\nhalf');
  });

  it('warns of a refusal that comes after a change', async () => {
    const node = await nodes.start({
      state: 0,
      apply(_: number): never {
        this.state++;
        throw new AppError('NO', 'too late');
      },
    });
    await warnsOf('and then threw NO', () => failure(node.write(1)));
  });

  it('warns of a query that changes the state', async () => {
    const node = await nodes.start({
      state: [] as number[],
      apply(n: number): number {
        return this.state.push(n);
      },
      query(): number | undefined {
        return this.state.pop();
      },
    });
    await warnsOf('changed outside of apply', async () => [await node.write(1), await node.read()]);
  });

  it('keeps what it writes through a field or an object that points into the state', async () => {
    class Shop {
      state = { orders: [] as string[], stock: { figs: 5 } };
      orders = this.state.orders;
      helper = { stock: this.state.stock };
      apply(id: string): number {
        this.helper.stock.figs--;
        return this.orders.push(id);
      }
    }
    const first = await nodes.start(new Shop());
    await first.write('a');
    await nodes.logged('through a reference');
    expect((await failure(first.raft.takeSnapshot())).message).to.include('through a reference');
    await first.close();
    expect(await (await nodes.start(new Shop())).write('b')).to.equal(2);
  });

  it('works on a copy of an object that a field has given to the initial state', async () => {
    class Quota {
      defaults = { credits: 100 };
      state = { account: this.defaults };
      apply(spend: number): number[] {
        return [(this.state.account.credits -= spend), this.defaults.credits];
      }
    }
    const node = await nodes.start(new Quota());
    expect(await node.write(30)).to.deep.equal([70, 100]);
    expect(await (await fromSnapshot(node, new Quota())).write(30)).to.deep.equal([40, 100]);
  });

  it('takes no snapshot that would lose what a closure has written', async () => {
    const shop = () => {
      const orders: string[] = [];
      return { state: { orders }, apply: (id: string) => orders.push(id) };
    };
    const node = await nodes.start(shop());
    await node.write('a');
    await nodes.logged('through a reference');
    expect((await failure(node.raft.takeSnapshot())).message).to.include('through a reference');
    await node.close();
    expect(await (await nodes.start(shop())).write('b')).to.equal(2);
  });

  it('warns of data beside the state, and does not lose it at a clean restart', async () => {
    class Public {
      state = 0;
      next = 1;
      apply(_: null): number {
        return this.next++;
      }
    }
    class Private {
      state = 0;
      #next = 1;
      apply(_: null): number {
        return this.#next++;
      }
    }
    for (const [Tickets, field] of [
      [Public, ': next'],
      [Private, ': #next'],
    ] as const) {
      const options = { folder: `${nodes.folder}/${Tickets.name}` };
      const node = await nodes.start<Public | Private>(new Tickets(), options);
      await node.write(null);
      await nodes.logged(field);
      await node.close();
      expect(await (await nodes.start<Public | Private>(new Tickets(), options)).write(null)).to.equal(2);
    }
  });

  it('warns of a snapshot that lacks keys of the initial state', async () => {
    const node = await nodes.start({ state: { bank: { balance: 0 } }, apply: (_: null) => 0 });
    await node.write(null);
    await fromSnapshot(node, { state: { bank: { balance: 0, fees: 0 } }, apply: (_: null) => 0 });
    await nodes.logged('lacks keys of the initial state: state.bank.fees');
  });

  it('warns of values in the state that JSON changes, and goes on with snapshots', async () => {
    const accounts = () => ({
      state: { bob: 0, a: {}, b: {} },
      apply({ amount }: { amount?: number }): void {
        this.state.bob += amount as number;
        this.state.a = this.state.b;
      },
      query(): string {
        return `${this.state.bob} ${this.state.a === this.state.b}`;
      },
    });
    const node = await nodes.start(accounts());
    await node.write({});
    await nodes.logged('state.bob is NaN');
    await nodes.logged('are one object');
    expect(await (await fromSnapshot(node, accounts())).read()).to.equal('NaN true');
  });

  it('warns of a large state before its first snapshot', async () => {
    const node = await nodes.start({
      state: [] as string[],
      apply(length: number): number {
        return this.state.push('x'.repeat(length));
      },
    });
    await node.write(9_000_000);
    await nodes.logged('about 9 MB');
  });

  it('refuses a command that JSON would garble, and warns of one that has a JSON form', async () => {
    const node = await nodes.start({
      state: 0,
      apply: (command: unknown) => (command === 'map' ? new Map() : command),
    });
    for (const value of [new Map(), new Set(), Uint8Array.of(1), 1n])
      expect((await failure(node.write({ at: new Date(), list: [value] }))).code).to.equal('INVALID_ARGUMENT');
    expect(await node.write({ at: new Date(0) })).to.deep.equal({ at: '1970-01-01T00:00:00.000Z' });
    expect(await node.write({ limit: Infinity })).to.deep.equal({ limit: null });
    await node.write('map');
    expect(nodes.lines.join()).to.include('command.at is a Date').and.include('response is a Map');
  });

  it('logs that the state of a node differs, although all responses are equal', async () => {
    const members = await freeMembers(['n1', 'n2', 'n3']);
    const noting = (id: string) => ({
      state: [] as boolean[],
      apply(_: null): number {
        return this.state.push(id === 'n3');
      },
    });
    const started = await Promise.all(Object.keys(members).map((id) => nodes.start(noting(id), { id, members })));
    const reports: string[] = [];
    started[2]?.raft.events.on('diverged', ({ message }) => void reports.push(message));
    await started[0]?.write(null);
    await until(() => reports.length > 0, 'n3 has noticed');
    expect(nodes.lines.find((line) => line.startsWith('replicas differ'))).to.include(withAdvice(reports[0]));
  });

  it('tells a client of a declared app to try again later', async () => {
    const group = (await nodes.start({ state: 0, apply: (_: null) => 0 })).raft.host.group('main');
    await until(() => group.status().role === 'leader', 'it leads');
    const request = Uint8Array.of(0xff, 0x4c, 1);
    for (const call of [() => group.write(request), () => group.read(request)])
      expect(await failure(call())).to.include({ appCode: 'VERSION_PENDING', retryable: true, outcome: 'not_applied' });
  });
});
