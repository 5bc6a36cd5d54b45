import { type DeclaredApp, DeclaredClient, defineApp, hostApp, Table } from '@lolraft/app';
import { encodeMessage } from '@lolraft/app/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, DEFAULT_GROUP, RaftHost } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';

let runs: string[] = [];
let outside = 0;
let onRun: (() => void) | undefined;
function ran<T>(name: string, result: T): T {
  runs.push(name);
  onRun?.();
  return result;
}

const app = defineApp({
  name: 'live',
  state: () => ({ rows: new Table<number, number>(), count: 0 }),
  commands: {
    set: (state, [key, value]: [number, number]) => void state.rows.set(key, value),
    remove: (state, key: number) => state.rows.delete(key),
    add: (state) => ++state.count,
    touch: (state) => void state.rows.set(-1, (state.rows.get(-1) ?? 0) + 1),
  },
  queries: {
    row: (state, key: number) => ran('row', state.rows.get(key)),
    first: (state, from: number) => ran('first', [...state.rows.values({ from, limit: 1 })]),
    many: (state) => Array.from({ length: 1_500 }, (_, key) => state.rows.get(key) ?? 0).reduce((a, b) => a + b),
    count: (state) => ran('count', state.count),
    timed: (_state, _input: undefined, { now }) => ran('timed', now.getTime() > 0),
    impure: () => outside,
  },
});

class Cluster extends MemoryCluster<RaftHost> {
  readonly lines: string[] = [];

  constructor() {
    super({ name: 'live', ids: nodeIds(3) });
  }

  protected override createNode(defaults: NodeDefaults): Promise<RaftHost> {
    const hosted = hostApp<DeclaredApp>(app, { log: (line) => this.lines.push(line) });
    const services = hosted.servicesToMount ?? [];
    return RaftHost.start({ ...defaults, services, groups: { [DEFAULT_GROUP]: { app: hosted } } });
  }

  async follower(): Promise<RaftHost> {
    return this.others(await this.leader())[0]!;
  }

  /** A client whose watches go to a follower. */
  async client(): Promise<DeclaredClient<typeof app>> {
    const raft = new RaftClient({ ...this.connection(), maxWaiting: 4_096 });
    raft.homeAddress = this.world.address((await this.follower()).id);
    const client = this.use(new DeclaredClient(app, raft));
    await client.commands.touch();
    return client;
  }

  /** The queries that run from now until some seconds after `work`. */
  async runsOf(work?: Promise<unknown>): Promise<string[]> {
    runs = [];
    await work;
    await waitFor(this.clock, 2_500);
    return runs;
  }

  /** Takes the first results, and lets the streams open. */
  async open(...watches: AsyncGenerator[]): Promise<void> {
    await this.runsOf(Promise.all(watches.map(next)));
  }
}

const next = async <T>(watch: AsyncGenerator<T>): Promise<T> => (await watch.next()).value as T;

describe('live queries', () => {
  beforeEach(() => {
    outside = 0;
    onRun = undefined;
  });

  it('run once for equal watches, and only if something that they have read changes', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    const rows = [watch.row(1), (await cluster.client()).watch.row(1)];
    const first = watch.first(10);
    await cluster.open(...rows, first, watch.count());
    expect(await cluster.runsOf(commands.touch())).to.deep.equal([]);
    expect(await cluster.runsOf(commands.add())).to.deep.equal(['count']);
    expect(await cluster.runsOf(commands.set([1, 7]))).to.deep.equal(['row']);
    expect(await cluster.runsOf(commands.set([1, 7]))).to.deep.equal([]);
    expect(await cluster.runsOf(commands.set([20, 1]))).to.deep.equal(['first']);
    expect(await cluster.runsOf(commands.set([30, 2]))).to.deep.equal([]);
    expect(await cluster.runsOf(commands.remove(20))).to.deep.equal(['first']);
    expect(await Promise.all([...rows.map(next), next(first)])).to.deep.equal([7, 7, [2]]);
    await first.return();
    expect(await cluster.runsOf(commands.remove(30))).to.deep.equal([]);
  });

  it('see each end of a large read set', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    const sum = watch.many();
    await cluster.open(sum);
    for (const [i, key] of [0, 1_499].entries()) {
      await commands.set([key, 1]);
      expect(await next(sum)).to.equal(i + 1);
    }
    expect(cluster.lines).to.deep.equal([]);
  });

  it('run each second if they use now, or once an audit has found a missed change', async () => {
    await using cluster = await new Cluster().start();
    const { watch } = await cluster.client();
    const impure = watch.impure();
    await cluster.open(watch.timed(), impure);
    expect((await cluster.runsOf()).length).to.be.within(2, 3);
    for (outside = 1; outside < 3; outside++) expect(await next(impure)).to.equal(outside);
    expect(cluster.lines).to.have.length(1);
    expect(cluster.lines[0]).to.include('the watched query impure');
  });

  it('leave a node that is cut off, and end the stream of an older client there', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch, client } = await cluster.client();
    const count = watch.count();
    const query = encodeMessage({ type: 'query', app: 'live', cluster: 'live', version: 1, name: 'count' });
    const old = client.stream('lol.app.v1.App', 'Watch', query, { node: client.homeAddress! });
    await cluster.open(count, old);
    cluster.isolate(await cluster.follower());
    await commands.add();
    expect(await cluster.fails(old.next())).to.have.property('retryable', true);
    expect(await next(count)).to.equal(1);
  });

  it('get no first result from a node that is behind', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    cluster.isolate(await cluster.follower());
    await commands.add();
    const count = watch.count();
    await cluster.open(count);
    const second = next(count);
    await commands.add();
    expect(await second).to.equal(2);
  });

  it('pause for twice the time that they have run', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    await cluster.open(...[1, 2, 3, 4].map((from) => watch.first(from)));
    const { clock } = cluster;
    const now = clock.now.bind(clock);
    const starts: number[] = [];
    // Each run takes 10 ms of the virtual clock.
    clock.now = () => now() + 10 * starts.length;
    onRun = () => void starts.push(clock.now());
    expect(await cluster.runsOf(commands.set([9, 1]))).to.have.length(4);
    expect(starts[3]! - starts[0]!).to.be.at.least(90);
  });

  it('refuse a damaged message', async () => {
    await using cluster = await new Cluster().start();
    const { client } = await cluster.client();
    for (const bytes of [3, 20]) {
      const stream = client.duplex('lol.app.v1.App', 'WatchMany', [new Uint8Array(), new Uint8Array(bytes)]);
      expect(await cluster.fails(stream.next())).to.have.property('code', 'INVALID_ARGUMENT');
    }
  });

  it('include all resolved commands of a client that never pauses', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    let resolved = 0;
    let results = 0;
    const writers = Array.from({ length: 4 }, async (_, i) => {
      await waitFor(cluster.clock, i);
      while (results < 10) resolved = await commands.add();
    });
    for await (const count of watch.count()) {
      expect(count).to.be.at.least(resolved);
      if (++results === 10) break;
      await waitFor(cluster.clock, results);
    }
    await Promise.all(writers);
  });

  it('poll if the transport of the client has no duplex calls', async () => {
    await using cluster = await new Cluster().start();
    const { transport, ...connection } = cluster.connection();
    const withoutDuplex: ClientTransport = {
      connect: async (...args) => Object.assign(await transport.connect(...args), { duplex: undefined }),
    };
    await using raft = new RaftClient({ ...connection, transport: withoutDuplex });
    const { commands, watch } = new DeclaredClient(app, raft);
    const count = watch.count();
    await commands.touch();
    expect(await next(count)).to.equal(0);
    await commands.add();
    expect(await next(count)).to.equal(1);
    await count.return(undefined);
  });

  it('need no polling beyond 1,024 watches of a client', async () => {
    await using cluster = await new Cluster().start();
    const { commands, watch } = await cluster.client();
    await cluster.open(...Array.from({ length: 1_100 }, (_, key) => watch.row(key)));
    expect(await cluster.runsOf(commands.set([1_099, 1]))).to.deep.equal(['row']);
  });
});
