import { rejects } from 'node:assert/strict';
import { type ClientTransport, NotLeaderError, UnavailableError, type ServiceResponse } from '@lolraft/raft-core';
import type { ClientDialOptions, EarlyCall } from '@lolraft/raft-core/client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { onlyClusterWithId } from '../src/identity.js';
import { FakeCluster, payload } from './support/fake-cluster.js';
import { start } from './support/fixture.js';

function sendingEarly(cluster: FakeCluster): ClientTransport {
  return {
    sendsEarly: true,
    async connect(address, { early = [] }: ClientDialOptions = {}) {
      const connection = await cluster.connect(address);
      const send = ({ request, options }: EarlyCall): Promise<ServiceResponse> =>
        options.forwarded === true && cluster.route(address)?.role !== 'leader'
          ? Promise.reject(new NotLeaderError({ id: 'a', address: 'a' }))
          : connection.call(request, options);
      const responses = new Map(early.map((call) => [call.request, send(call)]));
      void Promise.allSettled(responses.values());
      return Object.assign(connection, { early: responses });
    },
  };
}

describe('calls that are sent with the handshake', () => {
  it('open one session, although followers forward', async () => {
    const cluster = new FakeCluster('a', 'b', 'c');
    for (const node of cluster.nodes) node.forwards = true;
    const { client } = start({ transport: sendingEarly(cluster), session: true }, cluster);
    expect((await client.write(payload('x'))).index).to.equal(2);
    expect(cluster.node('a').statusRequests).to.equal(1);
  });

  it('leave no second session if two addresses reach the leader', async () => {
    const cluster = new FakeCluster('a');
    cluster.route = () => cluster.node('a');
    const { clock, client } = start({ transport: sendingEarly(cluster), session: true }, cluster);
    await client.write(payload('x'));
    await clock.settle();
    expect([cluster.sessions.size, cluster.applied]).to.eql([1, ['x']]);
  });

  it('leave at most one session open if the dials of an address keep failing', async () => {
    const cluster = new FakeCluster('a');
    let failures = 4;
    const connect: ClientTransport['connect'] = async (address, options) => {
      const connection = await sendingEarly(cluster).connect(address, options);
      if (failures-- <= 0) return connection;
      await Promise.all(connection.early!.values());
      await connection.close();
      throw new UnavailableError('the response was lost', 'not_applied');
    };
    const { clock, client } = start(
      { transport: { sendsEarly: true, connect }, endpoints: ['a'], session: true },
      cluster,
    );
    await Promise.all([client.write(payload('x')), clock.advance(3_000)]);
    expect(cluster.sessions.size).to.equal(2);
  });

  it('do not keep a stand-in from opening the session', async () => {
    const cluster = new FakeCluster('a', 'b');
    cluster.node('b').forwards = true;
    cluster.route = (address) => (address === 'b' ? cluster.node('b') : undefined);
    await start({ transport: sendingEarly(cluster), session: true }, cluster).client.write(payload('x'));
    expect(cluster.applied).to.eql(['x']);
  });

  it('have no effect on a cluster that the transport refuses', async () => {
    const cluster = new FakeCluster('a', 'b', 'c');
    const transport = onlyClusterWithId('other', sendingEarly(cluster), { credential: undefined });
    const { client } = start({ transport, session: true }, cluster);
    await rejects(client.write(payload('x')), { code: 'IDENTITY_MISMATCH' });
    expect(cluster.node('a').requests).to.eql([]);
  });
});
