import { RaftClient } from '@lolraft/raft-client';
import { PermissionDeniedError } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts } from '@lolraft/tool-process-kit';
import { createToken, WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardAdmin, ShardClient, ShardHost } from '../src/index.js';
import { directoryCodec } from '../src/directory/directory-app.js';
import { encodeOrder } from '../src/group/orders.js';
import { mapApp, mapCodec } from './support/map-app.js';

describe('a client with write access to a sharded service', function () {
  this.timeout(60_000);

  it('may not move its keys, nor change the map of shards; hosts and administrators may', async () => {
    const tokens = (['write', 'admin'] as const).map((role) => createToken(role, role, Infinity));
    const [writer, admin] = tokens.map(({ token }) => token) as [string, string];
    const [port] = await freePorts(1);
    const endpoints = [`ws://127.0.0.1:${port}`];
    const transport = new WsTransport({
      listen: `127.0.0.1:${port}`,
      access: { tokens: tokens.map(({ record }) => record), certificates: [], anonymous: undefined },
    });
    const clients = new WsClientTransport();
    await using _host = await ShardHost.start({
      ...{
        id: 'h1',
        initial: 'new',
        cluster: { name: 'roles', token: '' },
        members: [{ id: 'h1', address: endpoints[0]! }],
      },
      ...{ transport, clients, credential: admin, storage: new MemoryStorage(), app: mapApp },
      times: { interval: 20 },
    });
    await using client = new ShardClient({ transport: clients, endpoints, credential: writer });
    await client.write('k', mapCodec.command.encode({ op: 'put', key: 'k', value: 'v' }));

    for (const [group, payload] of [
      ['main', encodeOrder({ type: 'leave', move: 1, range: { from: 'a' } })],
      ['directory', directoryCodec.command.encode({ type: 'drain', id: 'h1', isLeaving: true })],
    ] as const) {
      await using raft = new RaftClient({ transport: clients, endpoints, group, credential: writer });
      const refused = await raft.write(payload).catch((error: unknown) => error);
      expect(refused, group).to.be.instanceOf(PermissionDeniedError);
      expect(String(refused)).to.include('admin');
    }

    await using administrator = new ShardAdmin({ transport: clients, endpoints, credential: admin });
    await administrator.split('m');
    expect((await administrator.map()).shards).to.have.length(2);
  });
});
