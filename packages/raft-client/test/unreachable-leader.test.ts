import { expect } from 'chai';
import { describe, it } from 'mocha';
import { FakeCluster, type FakeNode, payload, text } from './support/fake-cluster.js';
import { start, watch } from './support/fixture.js';

/**
 * Three nodes behind one name, as with a Kubernetes service. The client cannot dial their own names. Each dial reaches
 * the next node of `behind`.
 */
function behindOneName(...behind: readonly string[]) {
  const cluster = new FakeCluster('a', 'b', 'c');
  let dials = 0;
  const direct = { isPossible: false };
  cluster.route = (address): FakeNode | undefined => {
    if (address === 'service') return cluster.node(behind[dials++ % behind.length] ?? 'a');
    return direct.isPossible ? cluster.node(address) : undefined;
  };
  return { ...start({ endpoints: ['service'] }, cluster), direct, dials: () => dials };
}

describe('a leader whose address is unreachable', () => {
  it('is found by redialling the configured address', async () => {
    const { clock, cluster, client, dials } = behindOneName('b', 'c', 'b', 'a');
    const write = watch(client.write(payload('x')));
    const call = watch(client.call('app', 'Method', payload('y')));
    await clock.advance(2_000);
    expect(write.value && text(write.value.value)).to.equal('a answers x');
    expect(call.value && text(call.value)).to.equal('a answers y');
    // The connections to other nodes are closed, and no new ones are made.
    expect(cluster.nodes.map(({ connections }) => connections.size)).to.deep.equal([1, 0, 0]);
    await clock.advance(5_000);
    await client.write(payload('z'));
    expect(dials()).to.equal(4);
  });

  it('receives writes through a forwarding node', async () => {
    const { clock, cluster, client, dials } = behindOneName('b');
    cluster.node('b').forwards = true;
    const writes = ['1', '2', '3'].map((number) => watch(client.write(payload(number))));
    await clock.settle();
    expect(writes.map((write) => write.value && text(write.value.value))).to.deep.equal([
      'a answers 1',
      'a answers 2',
      'a answers 3',
    ]);
    expect(dials()).to.equal(1);
    // A call that is not forwarded waits for the leader without blocking others.
    const call = watch(client.call('app', 'Method', payload('y'), { timeout: 3_000 }));
    const later = watch(client.write(payload('4')));
    await clock.advance(1_000);
    expect(later.value && text(later.value.value)).to.equal('a answers 4');
    await clock.advance(2_100);
    expect(call.error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
    expect(cluster.node('b').requests.filter(({ type }) => type === 'invoke')).to.have.length.within(1, 2);
  });

  it('gets the methods that the node forwards, although it refuses another', async () => {
    const { clock, cluster, client } = behindOneName('b');
    cluster.node('b').script = (request, _, b) =>
      (request.type === 'invoke' && request.method === 'Forwarded' ? cluster.node('a') : b).play(request);
    const refused = watch(client.call('app', 'Other', payload('x')));
    await clock.settle();
    const forwarded = watch(client.call('app', 'Forwarded', payload('y')));
    await clock.settle();
    expect(forwarded.value && text(forwarded.value)).to.equal('a answers y');
    expect(refused.isOpen).to.equal(true);
  });

  it('is not needed for a stream that the node serves itself', async () => {
    const { clock, cluster, client } = behindOneName('b');
    cluster.node('b').invokeStream = async function* () {
      yield { type: 'invokeItem', bytes: payload('from b') };
    };
    const first = watch(client.stream('app', 'Watch', payload('')).next());
    await clock.settle();
    expect(first.value?.value).to.deep.equal(payload('from b'));
  });

  it('leaves a backup to the stand-in, once that has all acknowledged writes', async () => {
    const { clock, cluster, client } = behindOneName('b');
    const b = cluster.node('b');
    let appliedIndex = 0;
    b.forwards = true;
    b.script = (request) =>
      request.type === 'status' ? { type: 'status', status: { ...b.status(), appliedIndex } } : b.play(request);
    const node = watch(client.upToDateNode());
    await clock.advance(1_000);
    expect(node.isOpen).to.equal(true);
    appliedIndex = 1_000;
    await clock.advance(100);
    expect(node.value).to.equal('service');
  });

  it('is backed up through the configured address, if that reaches it', async () => {
    expect(await behindOneName('a').client.upToDateNode()).to.equal('service');
  });

  it('is not needed for reads, even if the stand-in does not forward', async () => {
    const { clock, cluster, client } = behindOneName('b');
    const write = watch(client.write(payload('x'), { timeout: 5_000 }));
    await clock.settle();
    const read = watch(client.read(payload('y')));
    await clock.advance(1_100);
    expect(read.value && text(read.value.value)).to.equal('b answers y');
    await clock.advance(4_000);
    expect(write.error).to.include({ code: 'DEADLINE_EXCEEDED', outcome: 'not_applied' });
    expect(write.error?.message).to.include('nothing is listening at');
    // The client retried only occasionally.
    expect(cluster.node('b').requests.filter(({ type }) => type !== 'query')).to.have.length.within(1, 3);
  });

  it('takes the calls again once it can be reached', async () => {
    const { clock, cluster, client, direct } = behindOneName('b');
    cluster.node('b').forwards = true;
    await client.write(payload('1'));
    direct.isPossible = true;
    await clock.advance(31_000);
    await client.write(payload('2'));
    await clock.advance(100);
    const { length } = cluster.node('b').requests;
    await client.write(payload('3'));
    expect(cluster.node('b').requests).to.have.length(length);
    expect(cluster.node('a').writes).to.include('3');
  });

  it('loses no call on a connection that is replaced', async () => {
    const { clock, cluster, client } = behindOneName('b', 'a');
    const b = cluster.node('b');
    let respond = (): void => undefined;
    b.script = (request) =>
      request.type === 'query' ? new Promise((resolve) => (respond = () => resolve(b.play(request)))) : b.play(request);
    const slow = watch(client.read(payload('slow'), { level: 'local' }));
    await clock.settle();
    const write = watch(client.write(payload('x')));
    await clock.advance(500);
    expect(write.value && text(write.value.value)).to.equal('a answers x');
    expect([slow.isOpen, b.connections.size]).to.deep.equal([true, 1]);
    respond();
    await clock.settle();
    expect(slow.value && text(slow.value.value)).to.equal('b answers slow');
    expect(b.connections.size).to.equal(0);
  });

  it('causes no redials during an ordinary election', async () => {
    const { clock, cluster, client, dials } = behindOneName('b', 'a');
    cluster.depose();
    const write = watch(client.write(payload('x')));
    await clock.advance(1_500);
    expect(dials()).to.equal(1);
    // The node may be partitioned from the others.
    cluster.elect('a', [cluster.node('a'), cluster.node('c')]);
    await clock.advance(2_000);
    expect(write.value && text(write.value.value)).to.equal('a answers x');
  });
});
