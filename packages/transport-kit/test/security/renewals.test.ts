import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { remoteOf } from '../../src/connection/remote.js';
import { Renewals } from '../../src/security/renewals.js';

describe('Renewals', () => {
  it('renews the connections that began before a reload, and no others', async () => {
    const renewals = new Renewals({ cert: 'previous' });
    const server = createServer();
    renewals.watch(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const sockets: Socket[] = [];
    const accept = async (): Promise<string> => {
      sockets.push(connect((server.address() as AddressInfo).port, '127.0.0.1'));
      return remoteOf((await once(server, 'connection'))[0] as Socket);
    };
    const renewed: string[] = [];
    const ended = once(server, 'close');
    const add = (name: string, remote: string, assumed?: number): void =>
      renewals.add({ security: { expires: Infinity, remote }, ended }, () => renewed.push(name), assumed);
    try {
      const [remote, generation] = [await accept(), renewals.generation];
      renewals.reload({ cert: 'next' });
      add('accepted after', await accept(), generation);
      add('dialled after', 'a peer', renewals.generation);
      add('accepted before', remote);
      add('dialled before', 'a peer', generation);
      // Each second call comes after the longest pause before a first one.
      await until(() => renewed.length >= 4, 'the calls are repeated');
      expect([...new Set(renewed)]).to.have.members(['accepted before', 'dialled before']);
    } finally {
      for (const socket of sockets) socket.destroy();
      server.close();
    }
  });
});
