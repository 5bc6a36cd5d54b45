import { expect } from 'chai';
import { describe, it } from 'mocha';
import { FakeCluster, payload } from './support/fake-cluster.js';
import { type Fixture, start, watch } from './support/fixture.js';

const OTHER = 'd'.repeat(32);

/** A client that has found its cluster, whose nodes then all stop. */
async function afterOutage(cluster: FakeCluster, endpoints: string[]): Promise<Fixture> {
  const fixture = start({ endpoints }, cluster);
  const write = watch(fixture.client.write(payload('before')));
  await fixture.clock.advance(2_000);
  expect(write.value).not.to.equal(undefined);
  cluster.depose();
  for (const node of cluster.nodes) {
    node.listening = false;
    for (const connection of [...node.connections]) connection.end();
  }
  await fixture.clock.settle();
  return fixture;
}

function replace(cluster: FakeCluster, ...addresses: string[]): void {
  for (const address of addresses) Object.assign(cluster.node(address), { clusterId: OTHER, listening: true });
}

describe('a client that meets another cluster', () => {
  for (const dead of [false, 'hang'] as const)
    it(`fails if that has most voters, although an address ${dead ? 'hangs' : 'is dead'}`, async () => {
      const { clock, cluster, client } = await afterOutage(new FakeCluster('a', 'b', 'c'), ['a', 'b', 'c']);
      replace(cluster, 'a', 'b');
      cluster.node('c').listening = dead;
      for (const text of ['first', 'second']) {
        const write = watch(client.write(payload(text)));
        await clock.advance(60_000);
        expect(write.error).to.include({ code: 'IDENTITY_MISMATCH', retryable: false });
      }
    });

  it('fails behind a load balancer, if that has a leader and the addresses of the members', async () => {
    const cluster = new FakeCluster('a', 'b', 'c');
    cluster.route = (address) => (address === 'service' ? cluster.node('a') : undefined);
    const { clock, client } = await afterOutage(cluster, ['service']);
    replace(cluster, 'a', 'b', 'c');
    cluster.elect('a');
    const write = watch(client.write(payload('x')));
    await clock.advance(60_000);
    expect(write.error).to.include({ code: 'IDENTITY_MISMATCH' });
  });

  for (const members of [['a', 'b', 'c'], ['a', 'b'], ['a']])
    it(`waits for the restart and election of ${members.join()}, beside one stranger`, async () => {
      const cluster = new FakeCluster('a', 'b', 'c');
      cluster.members = members;
      const { clock, client } = await afterOutage(cluster, ['a', 'b', 'c']);
      replace(cluster, 'c');
      const write = watch(client.write(payload('x'), { timeout: 60_000 }));
      await clock.advance(10_000);
      const own = [cluster.node('a'), cluster.node('b')];
      for (const node of own) node.listening = true;
      await clock.advance(10_000);
      expect(write.isOpen).to.equal(true);
      cluster.elect('a', own);
      await clock.advance(10_000);
      expect(write.value).not.to.equal(undefined);
    });
});
