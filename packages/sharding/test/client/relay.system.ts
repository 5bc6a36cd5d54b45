import { once } from 'node:events';
import { RaftClient } from '@lolraft/raft-client';
import {
  type ClientTransport,
  type DuplexMethod,
  groupId,
  InvalidArgumentError,
  PermissionDeniedError,
  type UnaryMethod,
  UnavailableError,
} from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts } from '@lolraft/tool-process-kit';
import { createToken, WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardAdmin, ShardClient, ShardHost } from '../../src/index.js';
import { directoryCodec } from '../../src/directory/directory-app.js';
import { encodeFrame } from '../../src/frame.js';
import { encodeOrder } from '../../src/group/orders.js';
import { encodeRequest, RELAY_SERVICE } from '../../src/relay/messages.js';
import { RelayTransport } from '../../src/relay/relay-transport.js';
import { relayedRole } from '../../src/relay/relayed-role.js';
import { RelayedConnection } from '../../src/relay/relayed-connection.js';
import { Hosts } from '../support/hosts.js';
import { mapApp, mapCodec } from '../support/map-app.js';

const put = (key: string, value: string): Uint8Array => mapCodec.command.encode({ op: 'put', key, value });
const echo = (role: 'write' | 'admin'): DuplexMethod => ({ role, handle: (messages) => messages });
const failureOf = (promise: Promise<unknown>): Promise<unknown> => promise.catch((error: unknown) => error);

/** A client outside the network: only `tunnel` leads anywhere. A firewall refuses other dials, or drops them. */
function outside(inside: ClientTransport, host: string, firewall: 'refuses' | 'drops'): ClientTransport {
  return {
    connect: (address, options) => {
      if (address === 'tunnel') return inside.connect(host, options);
      return new Promise((_, reject) => {
        const fail = (): void => reject(new UnavailableError(`no route to ${address}`, 'not_applied'));
        if (firewall === 'refuses') fail();
        else options?.signal?.addEventListener('abort', fail);
      });
    },
  };
}

describe('a client that reaches one host', function () {
  this.timeout(90_000);

  for (const firewall of ['refuses', 'drops'] as const)
    it(`uses shards that have no replica there, behind a firewall that ${firewall}`, async () => {
      await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { balanceAfter: 3_600_000 } });
      await hosts.start(['h1', 'h2', 'h3', 'h4']);
      await hosts.untilMap('has h4', (map) => 'h4' in map.hosts);
      const transport = outside(hosts.network.client(), 'mem:h4', firewall);
      await using admin = new ShardAdmin({ transport, endpoints: ['tunnel'], clock: hosts.clock, timeout: 30_000 });
      await using client = new ShardClient({ transport, endpoints: ['tunnel'], clock: hosts.clock, timeout: 30_000 });

      await Promise.all(Array.from({ length: 50 }, (_, i) => client.write('z', put('z', String(i)))));
      await admin.split('m', { hosts: ['h1', 'h2', 'h3'] });
      expect(hosts.host('h4')?.groups.size).to.equal(0);
      const { value } = await client.read('z', mapCodec.query.encode({ key: 'z' }));
      expect(mapCodec.answer.decode(value)).to.deep.equal(await hosts.get('z'));

      await client.write('a', put('a', 'before'));
      const leads = (id: string): boolean => hosts.replica(id, 'main')?.consensusState.role === 'leader';
      await hosts.stop(await hosts.until(() => ['h1', 'h2', 'h3'].find(leads), 'main has a leader'));
      await client.write('a', put('a', 'after'));
      expect(JSON.stringify(await hosts.get('a'))).to.include('after');
    });

  it('goes back to a direct connection if its dial was only slow', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3']);
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.untilHealthy();
    const inside = hosts.network.client();
    let openFirewall = (): void => undefined;
    const firewall = new Promise<void>((resolve) => (openFirewall = resolve));
    const connect: ClientTransport['connect'] = async (address) => {
      if (address !== 'mem:h1') await firewall;
      return inside.connect(address);
    };
    const transport = new RelayTransport({ transport: { connect }, clock: hosts.clock });
    await (await transport.connect('mem:h1')).close();
    const relayed = await transport.connect('mem:h2');
    expect(relayed).to.be.instanceOf(RelayedConnection);
    openFirewall();
    await relayed.closed;
    const direct = await transport.connect('mem:h2');
    expect(direct).not.to.be.instanceOf(RelayedConnection);
    await direct.close();
  });

  it('may retry a call that was under way when the relay closed', async () => {
    let isWaiting = false;
    const handle: UnaryMethod['handle'] = (request, { signal }) => {
      isWaiting = true;
      return once(signal, 'abort').then(() => request);
    };
    const services = [{ name: 'test.Slow', methods: { Wait: { kind: 'unary', role: 'read', handle } } }] as const;
    await using hosts = new Hosts(['h1', 'h2'], { app: Object.assign(() => mapApp(), { services }) });
    await hosts.start(['h1', 'h2']);
    await hosts.until(() => 'h2' in hosts.directory('h1').known.hosts, 'h1 has the map');
    const relay = await hosts.network.client().connect('mem:h1');
    const options = { signal: new AbortController().signal, credential: undefined };
    const connection = await RelayedConnection.open(relay, 'mem:h2', options);
    expect(connection.received).to.equal(relay.received);
    const wait = { type: 'invoke', service: 'test.Slow', method: 'Wait', payload: new Uint8Array() } as const;
    const failure = failureOf(connection.call(wait));
    await hosts.until(() => isWaiting, 'the call has arrived');
    await hosts.stop('h1');
    expect(await failure).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
  });

  it('needs a token for writes through a host without shards, or the role admin', () => {
    const write = { type: 'write', group: groupId('main'), session: 0, sequence: 0, window: 0 } as const;
    const relayed = { connection: 1, request: { ...write, payload: put('k', 'v') } };
    expect(relayedRole(relayed, [], [], {})).to.equal('admin');
    expect(relayedRole({ ...relayed, credential: 'token' }, [], [], {})).to.equal('write');
  });

  it('needs the role admin for the copy of a shard, also through a host without shards', () => {
    const query = { type: 'query', group: groupId('main'), level: { type: 'linearizable' } } as const;
    const roleFor = (payload: Uint8Array) => relayedRole({ connection: 1, request: { ...query, payload } }, [], [], {});
    expect(roleFor(encodeFrame({ type: 'copy' }))).to.equal('admin');
    expect(roleFor(mapCodec.query.encode({ key: 'k' }))).to.equal('read');
  });

  it('gets streams, and loses its connection when the other host stops', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3']);
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.untilHealthy();
    const open = async (address: string): Promise<RelayedConnection> => {
      const options = { signal: new AbortController().signal, credential: undefined };
      return RelayedConnection.open(await hosts.network.client().connect('mem:h1'), address, options);
    };
    const connection = await open('mem:h2');
    for await (const item of connection.stream({ type: 'watchStatus', group: groupId('main'), interval: 50 })) {
      expect(item).to.have.nested.property('status.id', 'h2');
      break;
    }
    await hosts.stop('h2');
    await connection.closed;
    expect(await failureOf(open('mem:h2'))).to.be.instanceOf(UnavailableError);
    expect(String(await failureOf(open('mem:other')))).to.include('no host of the service has this address');
  });

  it('has only its own role there, although the host calls with the role admin', async () => {
    const { token, record } = createToken('hosts', 'admin', Infinity);
    const [port] = await freePorts(1);
    const address = `ws://127.0.0.1:${port}`;
    const clients = new WsClientTransport();
    const access = { tokens: [record], certificates: [], anonymous: 'write' } as const;
    await using _host = await ShardHost.start({
      ...{ id: 'h1', initial: 'new', cluster: { name: 'relay', token: '' }, members: [{ id: 'h1', address }] },
      ...{ clients, credential: token, storage: new MemoryStorage(), app: mapApp, log: () => undefined },
      services: [{ name: 'test.Echo', methods: {}, duplex: { Any: echo('write'), Secret: echo('admin') } }],
      transport: new WsTransport({ listen: `127.0.0.1:${port}`, access }),
    });
    await using shards = new ShardClient({ transport: clients, endpoints: [address] });
    await shards.write('k', put('k', 'v'));
    const transport: ClientTransport = {
      connect: async (to, { signal = new AbortController().signal } = {}) =>
        RelayedConnection.open(await clients.connect(to), to, { signal, credential: undefined }),
    };
    const caller = { transport, endpoints: [address] };
    await using main = new RaftClient(caller);
    await using directory = new RaftClient({ ...caller, group: 'directory' });
    await using admin = new RaftClient({ ...caller, credential: token });

    await main.write(put('k', 'relayed'));
    const echoed = await main.duplex('test.Echo', 'Any', [Uint8Array.of(7)]).next();
    expect([...(echoed.value ?? [])]).to.deep.equal([7]);
    const secret = { type: 'invokeDuplex', service: 'test.Echo', method: 'Secret' } as const;
    // The first connection is that of `main`.
    const asReader = [encodeRequest({ connection: 1, request: secret })];
    await using direct = new RaftClient({ transport: clients, endpoints: [address] });
    for (const refused of [
      () => main.duplex('test.Echo', 'Secret', [Uint8Array.of(7)]).next(),
      () => direct.duplex(RELAY_SERVICE, 'DuplexRead', asReader).next(),
      () => main.write(encodeOrder({ type: 'leave', move: 1, range: { from: 'a' } })),
      () => directory.write(directoryCodec.command.encode({ type: 'drain', id: 'h1', isLeaving: true })),
      () => main.raiseClusterVersion(2),
      () => main.call('lol.sharding.v1.Map', 'SplitKey', new TextEncoder().encode('calls main')),
    ])
      expect(await failureOf(refused())).to.be.instanceOf(PermissionDeniedError);
    await admin.call('lol.sharding.v1.Map', 'SplitKey', new TextEncoder().encode('calls main'));

    const inner = encodeRequest({ connection: 1, request: { type: 'status', group: groupId('main') } });
    expect(await failureOf(main.call(RELAY_SERVICE, 'Call', inner))).to.be.instanceOf(InvalidArgumentError);
  });
});
