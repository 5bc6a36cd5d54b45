import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, RaftHost } from '@lolraft/raft-core';
import { LinkProxy } from '@lolraft/raft-testkit/link';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport, GrpcTransport } from '@lolraft/transport-grpc';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';

const MB = 1_000_000;
const TRANSPORTS = { ws: [WsTransport, WsClientTransport], grpc: [GrpcTransport, GrpcClientTransport] } as const;
type Scheme = keyof typeof TRANSPORTS;

describe('a client on a slow link', () => {
  const opened: { close(): Promise<void> }[] = [];
  function closedLater<T extends (typeof opened)[number]>(resource: T): T {
    opened.push(resource);
    return resource;
  }
  afterEach(async () => {
    for (const resource of opened.splice(0).reverse()) await resource.close();
  });

  /** A leader and a learner, so that no election can interfere. */
  async function startNodes(scheme: Scheme) {
    const [leader = '', follower = ''] = (await freePorts(2)).map((port) => `${scheme}://127.0.0.1:${port}`);
    const start = async (id: string, address: string): Promise<RaftHost> => {
      const app = {
        apply: (commands: readonly unknown[]) => commands.map(() => new Uint8Array()),
        query: () => new Uint8Array(MB),
        install: () => undefined,
      };
      return closedLater(
        await RaftHost.start({
          id,
          members: [{ id: 'n1', address: leader }],
          initial: address === leader ? 'new' : 'existing',
          cluster: { name: 'links', token: 'test' },
          groups: { main: { app } },
          transport: new TRANSPORTS[scheme][0]({ listen: new URL(address).host }),
          storage: new MemoryStorage(),
        }),
      );
    };
    const [, second] = await Promise.all([start('n1', leader), start('n2', follower)]);
    await using client = new RaftClient({ transport: new TRANSPORTS[scheme][1](), endpoints: [leader] });
    await client.changeMembership([{ type: 'add', id: second.id, address: follower, role: 'learner' }]);
    await until(() => second.group('main').status().leaderAddress === leader, 'the learner follows');
    return { leader, follower };
  }

  // TCP, the one request, and the session's commit take a round trip each, and the write two. A follower adds two.
  for (const scheme of ['ws', 'grpc'] as const)
    it(`is ready to write after one request to a follower, and one to the leader (${scheme})`, async () => {
      const { leader, follower } = await startNodes(scheme);
      const links = new Map<string, LinkProxy>();
      let isWriting = false;
      const inner = new TRANSPORTS[scheme][1]();
      const transport: ClientTransport = {
        sendsEarly: inner.sendsEarly,
        async connect(address, options) {
          const link: LinkProxy = await LinkProxy.start(address, {
            roundTrip: 100,
            // Bytes that follow a response would be a second round trip.
            onUpload: (_, proxied) => proxied.hold('up', link.bytes.down > 0 && !isWriting),
          });
          links.set(address, closedLater(link));
          const connection = await inner.connect(link.address, options);
          const call = connection.call.bind(connection);
          connection.call = (request, callOptions) => {
            isWriting ||= request.type === 'write';
            if (isWriting) for (const proxied of link.open) proxied.hold('up', false);
            return call(request, callOptions);
          };
          return connection;
        },
      };
      await closedLater(new RaftClient({ transport, endpoints: [follower] })).write(new Uint8Array(1));
      expect([...links.keys()]).to.eql([follower, leader]);
    });

  it('sends a write and a read of 1 MB once at 2 Mbit/s', async () => {
    const check = async (scheme: Scheme, direction: 'up' | 'down'): Promise<void> => {
      const { leader } = await startNodes(scheme);
      const link = closedLater(await LinkProxy.start(leader, { rate: 250_000 }));
      const inner = new TRANSPORTS[scheme][1]();
      const transport: ClientTransport = {
        connect: (address, options) => inner.connect(address === leader ? link.address : address, options),
      };
      const client = closedLater(new RaftClient({ transport, endpoints: [leader], timeout: 30_000 }));
      await (direction === 'up' ? client.write(new Uint8Array(MB)) : client.read(new Uint8Array()));
      expect(link.bytes[direction], `${scheme} ${direction}`).to.be.within(MB, 1.1 * MB);
    };
    await Promise.all([check('ws', 'up'), check('ws', 'down'), check('grpc', 'up'), check('grpc', 'down')]);
  });
});
