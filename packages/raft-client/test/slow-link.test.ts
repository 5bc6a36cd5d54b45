import type { ClientTransport, ServiceRequest } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Answer, RaftClientOptions } from '../src/index.js';
import { survey } from '../src/internal.js';
import { FakeCluster, payload, SILENCE, text } from './support/fake-cluster.js';
import { type Fixture, type Settled, start, watch } from './support/fixture.js';

const responseText = ({ value }: Settled<Answer>) => value && text(value.value);
const allRequests = (cluster: FakeCluster): ServiceRequest[] => cluster.nodes.flatMap(({ requests }) => requests);

async function connected(options?: Partial<RaftClientOptions>, cluster?: FakeCluster): Promise<Fixture> {
  const fixture = start(options, cluster);
  await fixture.client.status();
  await fixture.clock.settle();
  return fixture;
}

describe('a call that takes long', () => {
  for (const level of ['linearizable', 'local'] as const) {
    it(`is sent once while bytes arrive (${level})`, async () => {
      const { clock, cluster, client } = await connected();
      const a = cluster.node('a');
      a.paused = true;
      a.received = () => Math.floor(clock.now() / 250);
      const read = watch(client.read(payload('x'), { level }));
      await clock.advance(9_000);
      a.paused = false;
      await clock.settle();
      expect(responseText(read)).to.equal('a answers x');
      expect(allRequests(cluster)).to.have.length(1);
    });

    it(`leaves a node that sends only pongs (${level})`, async () => {
      const { clock, cluster, client } = await connected();
      const a = cluster.node('a');
      a.paused = true;
      a.received = () => Math.floor(clock.now() / 1_000);
      cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
      const read = watch(client.read(payload('x'), { level }));
      await clock.advance(3_010);
      expect(responseText(read)).to.equal('b answers x');
    });
  }

  it('leaves a busy node that responds to later calls', async () => {
    const { clock, cluster, client } = await connected();
    const a = cluster.node('a');
    a.script = (request) => (request.type === 'status' ? a.play(request) : SILENCE);
    a.received = () => clock.now();
    const read = watch(client.read(payload('x'), { level: 'local' }));
    await clock.advance(3_010);
    expect(responseText(read)).to.equal('b answers x');
  });

  it('stays with a leader that responds, until another leads', async () => {
    const { clock, cluster, client } = await connected();
    const a = cluster.node('a');
    a.script = (request) => (request.type === 'status' ? a.play(request) : SILENCE);
    const read = watch(client.read(payload('x')));
    await clock.advance(7_000);
    expect(allRequests(cluster)).to.have.length(1);
    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    await clock.advance(1_600);
    expect(responseText(read)).to.equal('b answers x');
  });

  it('stays with a follower that forwards it', async () => {
    const cluster = new FakeCluster('a', 'b', 'c');
    const b = cluster.node('b');
    cluster.route = (address) => (address === 'b' ? b : undefined);
    b.script = (request) => (request.type === 'status' ? b.play(request) : SILENCE);
    const { clock, client } = start({}, cluster);
    watch(client.write(payload('x'), { idempotent: true }));
    await clock.advance(9_000);
    expect(b.writes).to.eql(['x']);
  });

  it('has a fixed limit with attemptTimeout, and on a transport that counts no bytes', async () => {
    const cluster = new FakeCluster('a', 'b', 'c');
    const timeouts: (number | undefined)[] = [];
    cluster.node('a').script = (request, { timeout }, node) => {
      if (request.type === 'query') timeouts.push(timeout);
      return node.play(request);
    };
    const transport: ClientTransport = {
      connect: async (address) =>
        Object.defineProperty(await cluster.connect(address), 'received', { value: undefined }),
    };
    for (const options of [{ attemptTimeout: 700 }, { transport }]) {
      await using client = start(options, cluster).client;
      await client.read(payload('x'));
    }
    expect(timeouts).to.eql([700, 3_000]);
  });
});

describe('a slow dial', () => {
  function withDials(milliseconds: number, options?: Partial<RaftClientOptions>): Fixture {
    const transport: ClientTransport = {
      connect: async (address, { signal } = {}) => {
        await waitFor(fixture.clock, milliseconds, signal);
        signal?.throwIfAborted();
        return fixture.cluster.connect(address);
      },
    };
    const fixture: Fixture = start({ transport, timeout: 20_000, ...options });
    return fixture;
  }

  const calls: Record<string, (fixture: Fixture) => Promise<unknown>> = {
    'the leader': ({ client }) => client.write(payload('x')),
    'any node': ({ client }) => client.read(payload('x'), { level: 'local' }),
    'one node': ({ client }) => client.status('b'),
    'a stream': ({ client }) => client.watchStatus('b').next(),
  };
  for (const [name, call] of Object.entries(calls))
    it(`goes on for a call to ${name}`, async () => {
      const fixture = withDials(13_000, { maxDials: 1 });
      const result = watch(call(fixture));
      await fixture.clock.advance(19_000);
      expect(result.value, result.error?.message).to.be.an('object');
    });

  it('serves the next call if the first has a short timeout', async () => {
    const { clock, client } = withDials(2_500);
    watch(client.status('a', { timeout: 1_000 }));
    await clock.advance(3_000);
    expect((await client.status('a')).id).to.equal('a');
  });

  it('goes on for a survey, up to its limit', async () => {
    const { clock, client } = withDials(7_000);
    const result = watch(survey(client, ['a'], 20_000));
    await clock.advance(15_000);
    expect(result.value?.answers.map((each) => 'status' in each)).to.eql([true, true, true]);
  });

  it('does not hide a node that is back, and does not pile up', async () => {
    const { clock, cluster, client } = start({ endpoints: ['a'], timeout: 60_000 });
    cluster.node('a').listening = 'hang';
    const status = watch(client.status('a'));
    await clock.advance(30_500);
    cluster.node('a').listening = true;
    await clock.advance(2_000);
    expect(status.value?.id).to.equal('a');
    expect(cluster).to.include({ dialing: 0, maxDialing: 3 });
  });

  it('reports the node as unavailable, and ends after its last caller', async () => {
    const { clock, cluster, client } = start();
    cluster.node('a').listening = 'hang';
    const status = watch(client.status('a', { timeout: 5_000 }));
    await clock.advance(17_000);
    expect(status.error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
    expect(cluster.dialing).to.equal(0);
  });
});

describe('a former leader that forwards calls', () => {
  for (const [what, reachable, expected] of [
    ['is left for the new one', 'abc', { a: [], b: ['x'] }],
    ['is kept while the new one cannot be reached', 'a', { a: ['x'], b: [] }],
  ] as const)
    it(what, async () => {
      const cluster = new FakeCluster('a', 'b', 'c');
      const [a, b] = [cluster.node('a'), cluster.node('b')];
      cluster.route = (address) =>
        cluster.nodes.find((node) => node.address === address && reachable.includes(address));
      const { clock, client } = await connected({}, cluster);
      a.script = (request) => (request.type === 'status' ? a.play(request) : SILENCE);
      cluster.elect('b');
      await clock.settle();
      watch(client.write(payload('x'), { idempotent: true }));
      await clock.settle();
      expect({ a: a.writes, b: b.writes }).to.eql(expected);
    });
});
