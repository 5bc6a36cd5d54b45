import { asText, type Change, deleteKey, KvsClient, type Mirror, putKey } from '@lolraft/kvs-client';
import { type ClientConnection, type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { StoreCluster } from '../support/cluster.js';
import { failure } from '../support/failure.js';
import { PROGRAM } from '../support/program.js';
import { Processes } from './support/processes.js';
import { ShardedStore } from './support/sharded-store.js';

/** A client's network, which a test can cut. */
class Link implements ClientTransport {
  target: ClientTransport;
  isCut = false;
  /** Runs before each read of the store. */
  beforeQuery: (() => Promise<void>) | undefined;
  readonly #connections: ClientConnection[] = [];

  constructor(target: ClientTransport) {
    this.target = target;
  }

  async connect(...[to, options]: Parameters<ClientTransport['connect']>): Promise<ClientConnection> {
    const connection = await this.target.connect(to, options);
    if (this.isCut) {
      await connection.close();
      throw new UnavailableError(to, 'not_applied');
    }
    this.#connections.push(connection);
    const call = connection.call.bind(connection);
    const { beforeQuery } = this;
    if (beforeQuery === undefined) return connection;
    return {
      closed: connection.closed,
      stream: connection.stream.bind(connection),
      ...(connection.duplex && { duplex: connection.duplex.bind(connection) }),
      close: () => connection.close(),
      call: async (request, callOptions) => {
        if (request.type === 'query') await beforeQuery();
        return call(request, callOptions);
      },
    };
  }

  async cut(): Promise<void> {
    this.isCut = true;
    await Promise.all(this.#connections.splice(0).map((connection) => connection.close()));
  }
}

const show = (mirror: Mirror): string =>
  Array.from(mirror, ([key, { value }]) => `${key}=${asText(value)}`)
    .sort()
    .join(' ');

const shows = (mirror: Mirror, expected: string): Promise<unknown> =>
  until(
    () => show(mirror) === expected,
    () => `${expected}, but: ${show(mirror)}`,
  );

/** Waits until no node has the history that a watch of this revision needs. */
async function compactEverywhere(client: KvsClient, processes: Processes): Promise<void> {
  await client.compact();
  const { lastIndex } = await client.status();
  for (const { id } of processes.cluster.running)
    await processes.cluster.waitForStatus(id, 'has compacted', ({ appliedIndex }) => appliedIndex >= lastIndex);
}

describe('a mirror', function () {
  this.timeout(300_000);

  describe('of three processes', () => {
    let processes: Processes;
    let client: KvsClient;
    const connect = (transport: ClientTransport = processes.cluster.transport): KvsClient =>
      new KvsClient({ transport, endpoints: processes.cluster.addresses, timeout: 60_000 });

    before(async () => {
      processes = await Processes.start();
      client = connect();
    });
    after(async () => {
      await client.close();
      await processes[Symbol.asyncDispose]();
    });

    it('reads as a map, also with keys that are not text, and drops the keys of a lease', async () => {
      const [first, second] = [Uint8Array.of(0x6d, 0xfe), Uint8Array.of(0x6d, 0xff)];
      const lease = await client.leases.hold(60_000);
      await client.put('mü', '1');
      await client.put(first, '2', { lease });
      await client.put(second, '3', { lease });
      await using mirror = await client.mirror({ prefix: 'm' });
      expect(new Map(mirror).size).to.equal(3);
      expect(mirror.get('mü')).to.deep.equal(await client.get('mü'));
      expect([asText(mirror.get(first)?.value), mirror.get(second)?.lease]).to.deep.equal(['2', lease.id]);
      expect([mirror.has('mü'), mirror.has('m')]).to.deep.equal([true, false]);
      await lease.revoke();
      await shows(mirror, 'mü=1');
      expect([[...mirror.keys()], [...mirror.values()].length, mirror.size]).to.deep.equal([['mü'], 1, 1]);
    });

    it('replaces its map at once after a compaction while it was cut off', async () => {
      for (const key of ['c/gone', 'c/same', 'c/changed']) await client.put(key, '1');
      const link = new Link(processes.cluster.transport);
      await using own = connect(link);
      await using mirror = await own.mirror({ prefix: 'c/' });
      const steps: string[][] = [];
      const describeChange = ({ type, key, prevKv }: Change): string =>
        `${type} ${asText(key)} ${asText(prevKv?.value)}`;
      mirror.onChange((changes) => steps.push([...changes.map(describeChange), show(mirror)]));
      await link.cut();
      await client.delete('c/gone');
      for (const value of ['2', '3']) await client.put('c/changed', value);
      await client.put('c/new', '1');
      await compactEverywhere(client, processes);
      expect(show(mirror)).to.equal('c/changed=1 c/gone=1 c/same=1');
      link.isCut = false;
      await until(() => steps.length > 0, 'the new listing');
      expect(steps).to.deep.equal([
        ['put c/changed 1', 'put c/new undefined', 'delete c/gone 1', 'c/changed=3 c/new=1 c/same=1'],
      ]);
      await client.delete('c/new');
      await shows(mirror, 'c/changed=3 c/same=1');
    });

    it('lists again if the revision is compacted between two pages', async () => {
      for (let i = 0; i < 8; i++) await client.put(`p/${i}`, 'x'.repeat(1_000_000));
      const link = new Link(processes.cluster.transport);
      let queries = 0;
      link.beforeQuery = async () => {
        // The first two queries read the revision and the first page.
        if (++queries !== 3) return;
        await client.txn([], [deleteKey('p/0'), deleteKey('p/7')]);
        await compactEverywhere(client, processes);
      };
      await using own = connect(link);
      await using mirror = await own.mirror({ prefix: 'p/' });
      expect([...mirror.keys()]).to.have.members(['p/1', 'p/2', 'p/3', 'p/4', 'p/5', 'p/6']);
    });

    it('ends with its scope, its signal, its client or a failed listener, and then refuses reads', async () => {
      await client.put('e', '1');
      const closed = await client.mirror({ key: 'e' });
      const keys = closed.keys();
      keys.next();
      await closed[Symbol.asyncDispose]();
      for (const read of [() => closed.size, () => closed.has('e'), () => [...closed], () => keys.next()])
        expect(read).to.throw().that.includes({ code: 'CLOSED' });

      const controller = new AbortController();
      const { signal } = controller;
      const aborted = await client.mirror({ key: 'e' }, { signal });
      controller.abort();
      expect(() => aborted.get('e'))
        .to.throw()
        .that.includes({ code: 'ABORTED' });
      expect(await failure(client.mirror('all', { signal }))).to.include({ code: 'ABORTED' });

      const own = connect();
      const orphan = await own.mirror({ key: 'e' });
      await own.close();
      expect(() => orphan.get('e'))
        .to.throw()
        .that.includes({ code: 'CLOSED' });
      expect(await failure(own.mirror('all'))).to.include({ code: 'CLOSED' });

      const failed = await client.mirror({ key: 'e' });
      const error = new Error('the listener has failed');
      failed.onChange(() => Promise.reject(new Error('it was removed')))();
      failed.onChange(() => Promise.reject(error));
      await client.put('e', '2');
      await until(() => failed.signal.aborted, 'it has failed');
      expect(() => failed.get('e')).to.throw(error);
    });

    it('shows each transaction as a whole while the leader is killed', async () => {
      await using mirror = await client.mirror({ prefix: 't/' });
      const seen: string[] = [];
      mirror.onChange(() => seen.push(show(mirror)));
      const expected: string[] = [];
      for (let i = 0; i < 10; i++) {
        if (i === 5) await processes.cluster.kill((await processes.leader()).id);
        await client.txn([], [putKey('t/a', `${i}`), putKey('t/b', `${i}`)]);
        expected.push(`t/a=${i} t/b=${i}`);
      }
      await shows(mirror, 't/a=9 t/b=9');
      expect(seen).to.deep.equal(expected);
    });
  });

  it('outlasts an outage that is longer than the timeout of its calls', async () => {
    await using cluster = await StoreCluster.start({ ids: ['n1'] });
    await cluster.client().put('a', '1');
    const link = new Link(cluster.network.client());
    await using own = new KvsClient({ transport: link, endpoints: ['mem:n1'], timeout: 200 });
    await link.cut();
    const opening = own.mirror('all');
    for (let i = 0; i < 2; i++) expect(await failure(own.get('a'))).to.include({ retryable: true });
    link.isCut = false;
    await using mirror = await opening;
    expect(show(mirror)).to.equal('a=1');
  });

  it('refuses reads once another cluster has taken the place of its own', async () => {
    await using old = await StoreCluster.start({ ids: ['n1'] });
    // The second cluster has another id, because its members differ.
    await using restored = await StoreCluster.start();
    const link = new Link(old.network.client());
    await using own = new KvsClient({ transport: link, endpoints: ['mem:n1'] });
    await using mirror = await own.mirror('all');
    await own.put('a', '1');
    await shows(mirror, 'a=1');
    link.target = restored.network.client();
    await old.running[0]?.host.close();
    await until(() => mirror.signal.aborted, 'it has failed');
    expect(() => mirror.get('a'))
      .to.throw()
      .that.includes({ code: 'IDENTITY_MISMATCH' });
  });

  it('refuses reads once its token is withdrawn', async () => {
    await using cluster = await new ProcessCluster().add('n1');
    const [reader, other] = [createToken('reader', 'read', Infinity), createToken('other', 'read', Infinity)];
    const access = cluster.file('access', `${formatToken(reader.record)}\n${formatToken(other.record)}\n`);
    await cluster.startAll(({ id }) => cluster.serveCommand(PROGRAM, id, '--access-file', access));
    const transport = new WsClientTransport();
    await using own = new KvsClient({ transport, endpoints: cluster.addresses, credential: reader.token });
    await using mirror = await own.mirror('all');
    expect(mirror.size).to.equal(0);
    cluster.file('access', `${formatToken(other.record)}\n`);
    await until(() => mirror.signal.aborted, 'it has failed');
    expect(() => mirror.size)
      .to.throw()
      .that.includes({ code: 'UNAUTHENTICATED' });
    expect(await failure(own.mirror('all'))).to.include({ code: 'UNAUTHENTICATED' });
  });

  it('follows its keys through a split, and a compaction of the shards', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, client, fleet } = store;
    await store.waitForShards(1);
    for (const key of ['a', 'z']) await client.put(key, '1');
    const link = new Link(fleet.transport);
    await using own = new KvsClient({ transport: link, endpoints: fleet.addresses });
    await using mirror = await own.mirror('all');
    await admin.split('m');
    for (const key of ['a', 'z']) await client.put(key, '2');
    await shows(mirror, 'a=2 z=2');
    await link.cut();
    await client.delete('z');
    for (const key of ['b', 'y']) await client.put(key, '3');
    await client.compact();
    link.isCut = false;
    await shows(mirror, 'a=2 b=3 y=3');
    await client.delete('y');
    await shows(mirror, 'a=2 b=3');
  });
});
