import {
  type ClientTransport,
  InvalidArgumentError,
  jsonCodec,
  nodeId,
  type RaftApp,
  RaftHost,
  RaftNode,
  typedApp,
  UnavailableError,
} from '@lolraft/raft-core';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RaftClient } from '../src/index.js';
import { payload, text } from './support/fake-cluster.js';

/** Keeps a list of all commands, which a query returns. */
function listApp(): RaftApp {
  let list: string[] = [];
  return {
    apply: (commands) => commands.map(({ payload: command }) => payload(String(list.push(text(command))))),
    query: () => payload(list.join(' ')),
    install: () => void (list = []),
  };
}

describe('against real nodes', function () {
  const network = new MemoryNetwork();
  const members = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
  let hosts: RaftHost[] = [];

  beforeEach(() => start(false));

  async function start(forwards: boolean): Promise<void> {
    hosts = await Promise.all(
      members.map(({ id, address }) =>
        RaftHost.start({
          id,
          cluster: { name: 'client test', token: '' },
          initial: 'new',
          members,
          groups: { main: { app: listApp() } },
          transport: network.transport(address),
          storage: new MemoryStorage(),
          ...(forwards ? { forward: { transport: network.client() } } : undefined),
        }),
      ),
    );
  }
  const stop = (): Promise<unknown> => Promise.all(hosts.map((host) => host.close()));
  afterEach(stop);

  /** A transport that reaches the nodes in turn through one shared address, and not at their own addresses. */
  const outside = (next: () => string): ClientTransport => ({
    connect: (address, options) =>
      address === 'service'
        ? network.client().connect(next(), options)
        : Promise.reject(new UnavailableError(`${address} cannot be resolved`, 'not_applied')),
  });

  it('writes through a shared address, whichever node it reaches first and whichever node leads', async () => {
    let dials = 0;
    const transport = outside(() => members[dials++ % members.length]?.address ?? '');
    for (let i = 0; i < members.length; i++) {
      await using client = new RaftClient({ transport, endpoints: ['service'] });
      // Each client begins with the next node.
      dials = i;
      await client.write(payload(`before${i}`));
      const { leader } = await client.transferLeadership();
      await client.write(payload(`after${i}`));
      expect((await client.status()).leader).to.equal(leader);
    }
    const list = text((await hosts[0]!.group('main').read(payload(''))).value).split(' ');
    expect(list).to.deep.equal(['before0', 'after0', 'before1', 'after1', 'before2', 'after2']);
  });

  it('succeeds with a transfer to the present leader', async () => {
    await using client = new RaftClient({ transport: network.client(), endpoints: members.map((m) => m.address) });
    await client.write(payload('x'));
    const elected = await client.transferLeadership();
    expect(await client.transferLeadership(elected.leader)).to.deep.equal(elected);
  });

  it('writes through a forwarding node if it can reach no other', async () => {
    await stop();
    await start(true);
    const leader = async (): Promise<string | undefined> => {
      await using client = new RaftClient({ transport: network.client(), endpoints: members.map((m) => m.address) });
      return (await client.status()).leaderAddress;
    };
    const led = await leader();
    const follower = members.find(({ address }) => address !== led)?.address ?? '';
    await using client = new RaftClient({ transport: outside(() => follower), endpoints: ['service'] });
    await Promise.all(Array.from({ length: 50 }, (_, i) => client.write(payload(String(i)))));
    expect(text((await client.read(payload(''))).value).split(' ')).to.have.length(50);
  });

  it('adds replicas, also through a follower that forwards', async () => {
    await stop();
    await start(true);
    await using client = new RaftClient({ transport: network.client(), endpoints: members.map((m) => m.address) });
    const { leader } = await client.status();
    const follower = hosts.find(({ id }) => id !== leader)!.group('main');
    const [n4, n5] = [
      { id: 'n4', address: 'mem:n4' },
      { id: 'n5', address: 'mem:n5' },
    ];
    const added = await Promise.all([client.addReplica(n4), follower.addReplica(n5, { after: 2 })]);
    expect(added.map(({ replica }) => replica)).to.deep.equal([0, 3]);
    await client.changeMembership([{ type: 'remove', id: nodeId('n4') }]);
    expect(await client.addReplica(n4)).to.include({ replica: 4 });
    expect(await follower.addReplica(n4)).to.include({ replica: 4 });
    expect(await client.addReplica({ ...n4, id: 'n4.4' }).catch((error: unknown) => error)).to.be.instanceOf(
      InvalidArgumentError,
    );
  });

  it('writes and reads across a leader failure, in order and each write once', async () => {
    await using client = new RaftClient({ transport: network.client(), endpoints: ['mem:n1'] });
    const acknowledged: string[] = [];
    const unknown: string[] = [];
    const write = async (name: string): Promise<void> => {
      try {
        await client.write(payload(name));
        acknowledged.push(name);
      } catch (error) {
        expect(error).to.include({ outcome: 'unknown' });
        unknown.push(name);
      }
    };
    await Promise.all(Array.from({ length: 50 }, (_, i) => write(`first${i}`)));
    const { leader } = await client.status();
    const during = Array.from({ length: 50 }, (_, i) => write(`second${i}`));
    await hosts.find((host) => host.id === leader)?.close();
    await Promise.all(during);
    await Promise.all(Array.from({ length: 50 }, (_, i) => write(`third${i}`)));

    const list = text((await client.read(payload(''))).value).split(' ');
    expect(list.filter((name) => acknowledged.includes(name))).to.deep.equal(acknowledged);
    expect(new Set(list).size).to.equal(list.length);
    for (const name of list) expect([...acknowledged, ...unknown]).to.include(name);
    expect(acknowledged.length).to.be.at.least(100);
    expect((await client.status()).leader).to.not.equal(leader);
  });

  it('reads locally what is applied up to an index', async () => {
    await using client = new RaftClient({ transport: network.client(), endpoints: members.map((m) => m.address) });
    const { index } = await client.write(payload('x'));
    for (let i = 0; i < 6; i++) {
      const { value } = await client.read(payload(''), { level: { type: 'local', minIndex: index } });
      expect(text(value)).to.equal('x');
    }
  });
});

describe('a node with a service of its app', () => {
  const counter = typedApp<number, number, null, number>(
    (() => {
      let total = 0;
      return { apply: (add: number) => (total += add), query: () => total, install: () => void (total = 0) };
    })(),
    jsonCodec(),
  );

  function options(network: MemoryNetwork) {
    return {
      id: 'n1',
      cluster: { name: 'service test', token: '' },
      initial: 'new' as const,
      members: [{ id: 'n1', address: 'mem:n1' }],
      app: counter,
      transport: network.transport('mem:n1'),
      storage: new MemoryStorage(),
    };
  }

  it('has methods that use the node itself', async () => {
    const network = new MemoryNetwork();
    await using node = await RaftNode.start({
      ...options(network),
      services: (own) => [
        {
          name: 'lol.test.v1.Counter',
          methods: {
            Add: {
              kind: 'unary',
              role: 'write',
              handle: async (request) => payload(String((await own.write(Number(text(request)))).value)),
            },
          },
        },
      ],
    });
    await using client = new RaftClient({ transport: network.client(), endpoints: [node.address] });
    await client.status();
    expect(text(await client.call('lol.test.v1.Counter', 'Add', payload('5')))).to.equal('5');
    expect(text(await client.call('lol.test.v1.Counter', 'Add', payload('2')))).to.equal('7');
    expect(await node.read(null)).to.equal(7);
  });

  it('has duplex methods, which end when their caller leaves', async () => {
    const network = new MemoryNetwork();
    const signals: AbortSignal[] = [];
    await using node = await RaftNode.start({
      ...options(network),
      services: (own) => [
        {
          name: 'lol.test.v1.Counter',
          methods: {},
          duplex: {
            Add: {
              role: 'write',
              handle: async function* (messages, { signal }) {
                signals.push(signal);
                for await (const message of messages)
                  yield payload(String((await own.write(Number(text(message)))).value));
              },
            },
          },
        },
      ],
    });
    await using client = new RaftClient({ transport: network.client(), endpoints: [node.address] });
    const sums: string[] = [];
    await client.status();
    const before = await node.read(null);
    const numbers = ['1', '2', '3'].map(payload);
    for await (const sum of client.duplex('lol.test.v1.Counter', 'Add', numbers)) sums.push(text(sum));
    expect(sums.map(Number)).to.deep.equal([before + 1, before + 3, before + 6]);

    let isClosed = false;
    const endless = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      try {
        for (;;) yield payload('1');
      } finally {
        isClosed = true;
      }
    };
    for await (const _ of client.duplex('lol.test.v1.Counter', 'Add', endless())) break;
    expect(signals.at(-1)?.aborted).to.equal(true);
    expect(isClosed).to.equal(true);
  });

  it('does not start if a service has a reserved name, and leaks nothing', async () => {
    const network = new MemoryNetwork();
    const input = options(network);
    const started = RaftNode.start({ ...input, services: [{ name: 'lol.v1.Raft', methods: {} }] });
    expect(await started.catch((error: unknown) => error)).to.be.instanceOf(InvalidArgumentError);
    expect(await input.transport.start({} as never, {} as never).catch((error: unknown) => error)).to.include({
      code: 'CLOSED',
    });
  });
});
