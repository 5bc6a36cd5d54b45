import { jsonCodec, RaftNode, typedApp, waitForInit } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { MemoryStorage } from '@lolraft/storage-memory';
import { WsClientTransport, WsTransport, type WsTransportOptions } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';

describe('a composed node that listens on loopback, and is listed at an address beyond it', () => {
  // A node never dials its own address.
  const members = [{ id: 'n1', address: 'ws://n1.invalid:7001' }];
  const outcomeOf = (options: WsTransportOptions): Promise<string> =>
    RaftNode.start({
      ...{ id: 'n1', members, initial: 'new' as const, cluster: { name: 'c', token: 't' } },
      app: typedApp({ apply: () => null, query: () => null, install: () => undefined }, jsonCodec()),
      transport: new WsTransport(options),
      storage: new MemoryStorage(),
    }).then((node) => node.close().then(() => 'started'), String);

  it('is refused without TLS, and starts with insecure', async () => {
    expect(await outcomeOf({})).to.include('is open beyond loopback (n1.invalid)');
    expect(await outcomeOf({ insecure: true })).to.equal('started');
  });

  it('is refused while it would not demand certificates', async () => {
    const authority = new Authority('cluster');
    const tls = { ca: authority.cert, ...authority.issue('n1') };
    expect(await outcomeOf({ tls })).to.include('give that to its transport as advertise');
  });

  it('does not wait for init', async () => {
    const options = { id: 'n1', members, storage: new MemoryStorage(), clients: new WsClientTransport() };
    const outcome = await waitForInit({ ...options, transport: () => new WsTransport({}) }).catch(String);
    expect(outcome).to.include('is open beyond loopback (n1.invalid)');
  });
});
