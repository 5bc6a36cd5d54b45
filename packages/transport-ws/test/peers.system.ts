import { type NodeId, nodeId, clusterId, storeId, EntryBatch, EntryKind, type PeerEnvelope } from '@lolraft/raft-core';
import { encodePeerBatch } from '@lolraft/raft-wire';
import { until } from '@lolraft/tool-process-kit';
import { LinkProxy } from '@lolraft/raft-testkit/link';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { WsTransport, type TimingOptions, type WsTransportOptions } from '../src/index.js';
import { Child } from './support/child.js';
import { chunk, heartbeat, Node } from './support/node.js';
import { Raw } from './support/raw.js';

/** Short timings, so that tests can wait for timeouts. */
const QUICK: TimingOptions = { keepAlive: { interval: 50, timeout: 300 }, reconnect: { first: 5, cap: 20 } };

function sockets(): number {
  return process.getActiveResourcesInfo().filter((name) => name === 'TCPSocketWrap').length;
}

describe('peers', () => {
  const nodes: Node[] = [];
  const others: { close(): unknown }[] = [];

  afterEach(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.close()));
    await Promise.all(others.splice(0).map((other) => other.close()));
  });

  async function start(id: string, options: WsTransportOptions = { timings: QUICK }, incarnation = 1): Promise<Node> {
    const node = await Node.start(id, options, incarnation);
    nodes.push(node);
    return node;
  }

  async function proxy(target: Node): Promise<LinkProxy> {
    const between = await LinkProxy.start(`ws://127.0.0.1:${target.port}`);
    others.push(between);
    return between;
  }

  async function child(id: string, env?: Readonly<Record<string, string>>): Promise<Child> {
    const started = await Child.start(id, env);
    others.push({ close: () => started.kill() });
    return started;
  }

  it('queue snapshot chunks for at most two of the largest windows, regardless of other limits', async () => {
    const [a, b] = [await start('a'), await start('b')];
    a.setPeers([b.id, b.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    const length = 128 * 1024;
    const offsets = Array.from({ length: 300 }, (_, i) => i * length);
    const taken = offsets.filter((offset) => a.transport.send(b.id, [chunk(offset, length)]));
    expect(taken.length * length).to.be.within(31 * 1024 * 1024, 32 * 1024 * 1024);
    expect(a.transport.send(b.id, [heartbeat(1)])).to.equal(true);
    await until(() => b.chunks.length === taken.length && b.rounds.length === 1, 'what was taken has arrived');
    expect(b.chunks).to.deep.equal(taken);
    await until(() => a.dropped === offsets.length - taken.length, 'the others are counted');
  });

  it('that dial each other keep exactly one connection, and stay up', async () => {
    const before = sockets();
    for (let round = 0; round < 50; round++) {
      const [a, b] = [await start(`a${String(round)}`), await start(`b${String(round)}`)];
      a.setPeers([b.id, b.address]);
      b.setPeers([a.id, a.address]);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
      // Both ends of the connection are in this process.
      await until(() => sockets() === before + 2, 'one connection is left');
      for (let i = 0; i < 3; i++) {
        expect(a.transport.send(b.id, [heartbeat(i)])).to.equal(true);
        expect(b.transport.send(a.id, [heartbeat(i)])).to.equal(true);
        await until(() => a.rounds.length === i + 1 && b.rounds.length === i + 1, 'both receive messages');
      }
      expect(sockets()).to.equal(before + 2);
      for (const node of [a, b]) expect([node.ups.length, node.downs.length, node.dropped]).to.deep.equal([1, 0, 0]);
      await Promise.all([a.close(), b.close()]);
      await until(() => sockets() === before, 'nothing is left');
    }
  }).timeout(30_000);

  it('connect even if dials work in only one direction', async () => {
    const [a, b] = [await start('a'), await start('b')];
    const dead = await LinkProxy.start('ws://127.0.0.1:1');
    others.push(dead);
    a.setPeers([b.id, dead.address]);
    b.setPeers([a.id, a.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
  });

  it('reconnect a thousand times without leaks', async () => {
    setFlagsFromString('--expose-gc');
    const gc = runInNewContext('gc') as () => void;
    const timings: TimingOptions = { ...QUICK, reconnect: { first: 1, cap: 2 } };
    const [a, b] = [await start('a', { timings }), await start('b')];
    const between = await proxy(b);
    a.setPeers([b.id, between.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    const once = async (): Promise<void> => {
      const seen = [a.ups.length, b.ups.length] as const;
      between.cut();
      await until(() => a.ups.length > seen[0] && b.ups.length > seen[1] && a.up.has(b.id), 'they are up again');
    };
    const settle = (): Promise<void> => until(() => sockets() === 4, 'old sockets are gone');
    for (let i = 0; i < 100; i++) await once();
    await settle();
    gc();
    const before = process.memoryUsage().heapUsed;
    for (let i = 0; i < 900; i++) await once();
    await settle();
    gc();
    const grown = process.memoryUsage().heapUsed - before;
    expect(grown, 'bytes of heap after 900 more').to.be.below(2 * 1024 * 1024);
    expect(a.ups.length).to.be.at.least(1001);
    expect(a.transport.send(b.id, [heartbeat(1)])).to.equal(true);
    await until(() => b.rounds.length === 1, 'it arrives');
  }).timeout(60_000);

  it('go down during a partition, and reconnect once it heals', async () => {
    const [a, b] = [await start('a'), await start('b')];
    const between = await proxy(b);
    a.setPeers([b.id, between.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    between.freeze();
    await until(() => a.downs.length > 0 && b.downs.length > 0, 'both have noticed');
    expect(a.downs[0]).to.include('silent');
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'they are up again');
  });

  it('that do not read do not keep us from closing, nor do clients', async () => {
    const timings: TimingOptions = { closeTimeout: 100 };
    const [a, b] = [await start('a', { timings }), await start('b', { timings })];
    const [toA, toB] = [await proxy(a), await proxy(b)];
    a.setPeers([b.id, toB.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    const client = await Raw.client(toA.address);
    await until(() => client.received.length === 1, 'the client is accepted');
    toA.freeze();
    toB.freeze();
    // Send more than the socket buffers hold, so that the close frame cannot leave.
    const payload = new Uint8Array(1024 * 1024);
    const entries = EntryBatch.pack(1, 1, 0, [{ kind: EntryKind.Command, session: 0, sequence: 0, payload }]);
    const { group } = heartbeat(0);
    for (let i = 0; i < 32; i++) {
      a.transport.send(b.id, [
        { group, message: { type: 'append', term: 1, prevIndex: 0, prevTerm: 0, commit: 0, entries } },
      ]);
    }
    await a.close();
    client.ws.terminate();
  });

  it('that are idle are kept up by pings', async () => {
    const a = await start('a');
    const raw = await Raw.peer(a.address, 'b');
    let pings = 0;
    raw.ws.on('ping', () => pings++);
    await until(() => pings > 10, 'it was pinged for longer than it may be silent');
    expect([a.ups.length, a.downs.length]).to.deep.equal([1, 0]);
    raw.ws.terminate();
  });

  it('that do not respond to pings are disconnected', async () => {
    const a = await start('a');
    const raw = await Raw.peer(a.address, 'b', { autoPong: false });
    await until(() => a.up.size === 1, 'it is up');
    await until(() => a.up.size === 0, 'it is found out');
    await raw.closed;
    expect(a.downs).to.deep.equal(['it was silent for too long']);
  });

  it('are not considered dead because this process was paused', async () => {
    const [a, b] = [await start('a'), await start('b')];
    a.setPeers([b.id, b.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    // Block this process for three keep-alive timeouts.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900);
    expect(a.transport.send(b.id, [heartbeat(1)])).to.equal(true);
    await until(() => b.rounds.length === 1, 'it arrives');
    expect([...a.downs, ...b.downs]).to.deep.equal([]);
  });

  it('go down at once if killed, and after the keep-alive timeout if stopped', async () => {
    const a = await start('a');
    const killed = await child('killed');
    const stopped = await child('stopped');
    a.setPeers(['killed', killed.address], ['stopped', stopped.address]);
    await until(() => a.up.size === 2, 'both are up');
    killed.process.kill('SIGKILL');
    await until(() => a.up.size === 1, 'its death is seen');
    expect(a.downs[0], 'not by its silence').to.equal('the connection broke');
    stopped.process.kill('SIGSTOP');
    await until(() => a.up.size === 0, 'its silence is noticed');
    expect(a.downs.at(-1)).to.include('silent');
    stopped.process.kill('SIGCONT');
    await until(() => a.up.size === 1, 'it is up again');
  }).timeout(20_000);

  it('are redialled slowly after a refusal, and quickly if they are not listening yet', async () => {
    const timings: TimingOptions = { ...QUICK, reconnect: { first: 1, cap: 60_000 } };
    const a = await start('a', { timings });
    const b = await start('b');
    const between = await proxy(b);
    // Another node than c responds at this address, so the next retry has a random delay of up to a minute.
    a.setPeers(['c', between.address]);
    await until(() => a.refused.length > 0, 'it was refused');
    const other = await start('d');
    const gone = await LinkProxy.start('ws://127.0.0.1:1');
    other.setPeers(['e', gone.address]);
    await gone.close();
    await until(() => other.refused.length > 20, 'another has been asked often');
    expect(between.connections).to.be.at.most(2);
  });

  it('that are no longer needed are disconnected once the connection is idle', async () => {
    const timings: TimingOptions = { ...QUICK, idleTimeout: 200 };
    const [a, b] = [await start('a', { timings }), await start('b', { timings })];
    a.setPeers([b.id, b.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    a.setPeers();
    const since = performance.now();
    for (let i = 0; performance.now() - since < 500; i++) {
      expect(b.transport.send(a.id, [heartbeat(i)])).to.equal(true);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    expect(a.up.has(b.id), 'still up while it is used').to.equal(true);
    await until(() => !a.up.has(b.id) && !b.up.has(a.id), 'it is left');
    expect(b.downs).to.deep.equal(['no longer needed']);
  });

  it('are redialled when their address changes', async () => {
    const [a, b] = [await start('a'), await start('b')];
    const [first, second] = [await proxy(b), await proxy(b)];
    a.setPeers([b.id, first.address]);
    await until(() => a.ups.length === 1, 'it is up');
    a.setPeers([b.id, second.address]);
    await until(() => a.ups.length === 2 && a.up.has(b.id), 'it is up again');
    expect([first.connections, second.connections]).to.deep.equal([1, 1]);
    a.setPeers([b.id, second.address]);
    a.setPeers([b.id, second.address]);
    a.setPeers([b.id, 'not an address']);
    await until(() => a.refused.some((reason) => reason.includes('not an address')), 'the bad address is reported');
  });

  it('that had dialled us are dialled at their new address, and stay up', async () => {
    for (const [id, other] of [
      ['a', 'b'],
      ['d', 'c'],
    ] as const) {
      const [a, free] = [await start(id), await start('x')];
      const [first, second, listen] = [await proxy(free), await proxy(free), free.port];
      await free.close();
      const b = await start(other, { timings: QUICK, listen, advertise: first.address });
      b.setPeers([a.id, a.address]);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'it is up');
      a.setPeers([b.id, first.address]);
      a.setPeers([b.id, first.address]);
      await until(() => {
        a.transport.send(b.id, [heartbeat(1)]);
        return b.rounds.length > 0;
      }, 'both receive messages');
      expect(first.connections, 'it is connected already').to.equal(0);
      a.setPeers([b.id, second.address]);
      await until(() => second.connections === 1, 'it is dialled there');
      b.rounds.length = 0;
      await until(() => {
        a.transport.send(b.id, [heartbeat(2)]);
        b.transport.send(a.id, [heartbeat(2)]);
        return b.rounds.includes(2) && a.rounds.includes(2);
      }, 'both still receive messages');
      expect([a.downs, b.downs]).to.deep.equal([[], []]);
    }
  });

  it('that are stopped are replaced by a new process, and neither is taken for a copy', async () => {
    const a = await start('a', { timings: { reconnect: { first: 5, cap: 20 } } });
    const stopped = await child('b');
    a.setPeers(['b', stopped.address]);
    await until(() => a.up.size === 1, 'it is up');
    stopped.process.kill('SIGSTOP');
    const restarted = await start('b', {}, 2);
    restarted.setPeers([a.id, a.address]);
    await until(() => a.ups.length === 2, 'the new process is up');
    expect(a.downs).to.deep.equal(['it has restarted']);
    expect([restarted.refusedAsCopy, restarted.downs]).to.deep.equal([[], []]);
  });

  it('cannot prove their liveness with an old pong', async () => {
    const a = await start('a', {});
    const former = await Raw.peer(a.address, 'b', { autoPong: false });
    await until(() => a.up.size === 1, 'it is up');
    former.ws.once('ping', () => former.ws.pong());
    const restarted = await start('b', {}, 2);
    restarted.setPeers([a.id, a.address]);
    await until(() => a.ups.length + restarted.downs.length > 1, 'it is decided');
    expect([a.downs, restarted.refusedAsCopy]).to.deep.equal([['it has restarted'], []]);
  });

  it('that are refused as a copy leave all other peers, so that the original can move', async () => {
    const [a, c, original] = [await start('a', {}), await start('c', {}), await start('b', {})];
    const copy = await start('b', {}, 2);
    original.setPeers([a.id, a.address]);
    c.setPeers([copy.id, copy.address]);
    await until(() => a.up.size + c.up.size === 2, 'each process of b has a peer');
    copy.setPeers([a.id, a.address], [c.id, c.address]);
    await until(() => c.refused.some((reason) => reason.includes('no more peers')), 'c has dialled the copy in vain');
    await original.close();
    const moved = await start('b', {}, 3);
    moved.setPeers([a.id, a.address], [c.id, c.address]);
    await until(() => [a, c].every(({ ups }) => ups.at(-1)?.incarnation === 3), 'the original is up');
    expect([moved.refusedAsCopy, copy.up.size]).to.deep.equal([[], 0]);
  });

  it('of an older build get an ordinary refusal if they are a copy', async () => {
    const [a, b] = [await start('a', {}), await start('b', {})];
    b.setPeers([a.id, a.address]);
    await until(() => a.up.size === 1, 'it is up');
    const copy = await Raw.peer(a.address, 'b', {}, 2);
    expect((await copy.closed).code).to.equal(4003);
    expect([a.ups.length, a.downs.length]).to.deep.equal([1, 0]);
  });

  it('that the cluster knows keep their connection if another store dials under their id', async () => {
    const [a, b] = [await start('a'), await start('b')];
    b.setPeers([a.id, a.address]);
    await until(() => a.up.has(b.id), 'b is up');
    const other = await Node.start('b', { timings: QUICK }, 2, { store: storeId('e'.repeat(32)) });
    nodes.push(other);
    other.setPeers([a.id, a.address]);
    await until(() => a.refused.length + a.downs.length > 0, 'the other has dialled');
    expect(a.downs).to.deep.equal([]);
    expect(a.refused[0]).to.include('knows another data directory');
  });

  it('of another cluster are reported at each dial', async () => {
    const a = await start('a');
    const other = await Node.start('b', {}, 1, { cluster: clusterId('e'.repeat(32)) });
    nodes.push(other);
    a.setPeers([other.id, other.address], ['c', (await start('d')).address]);
    await until(() => a.otherClusters.length >= 3, 'it was reported three times');
    expect(new Set(a.otherClusters)).to.deep.equal(new Set([`b at ${other.address}`]));
    expect(other.otherClusters).to.deep.equal([]);
  });

  it('are distinguished from other nodes at an address, without losing their connections', async () => {
    const [a, b] = [await start('a', {}), await start('b', {})];
    const other = await Node.start('b', {}, 1, { cluster: clusterId('e'.repeat(32)) });
    nodes.push(other);
    a.setPeers([b.id, b.address]);
    await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
    const isAt = (id?: NodeId) => Promise.all([a, b, other].map(({ address }) => a.transport.isOpen(address, id)));
    expect(await isAt(a.id)).to.deep.equal([true, false, false]);
    expect(await isAt(b.id)).to.deep.equal([false, true, false]);
    expect(await isAt(nodeId('c'))).to.deep.equal([false, false, false]);
    expect(await isAt()).to.deep.equal([true, true, true]);
    await other.close();
    expect(await isAt()).to.deep.equal([true, true, false]);
    expect([...a.downs, ...b.downs]).to.deep.equal([]);
  });

  it('that have moved are found although the first dial to their new address fails', async () => {
    const a = await start('a', { timings: { reconnect: { first: 5, cap: 20 } } });
    const [former, free, own] = [await start('x'), await start('y'), await start('z')];
    const [from, to, port, listen] = [former.address, free.address, free.port, own.port];
    await Promise.all([former.close(), free.close(), own.close()]);
    a.setPeers(['b', from]);
    const b = await start('b', { listen, advertise: to });
    b.setPeers([a.id, a.address]);
    await until(() => a.refused.some((reason) => reason.includes(`:${String(port)}`)), 'both addresses have failed');
    others.push(await LinkProxy.start(`ws://127.0.0.1:${listen}`, { port }));
    await until(() => a.found.includes(`b at ${to}`), 'it is found', 30_000);
  });

  it('that have moved are found although they dialled before their former address was known', async () => {
    const [a, b, former] = [await start('a'), await start('b'), await start('x')];
    b.setPeers([a.id, a.address]);
    await until(() => a.up.has(b.id), 'b is up');
    const from = former.address;
    await former.close();
    a.setPeers([b.id, from]);
    await until(() => a.found.includes(`b at ${b.address}`), 'it is found');
  });

  it('have dialled within the redial time, if they can know the address', () => {
    const redialTime = (options: WsTransportOptions) => new WsTransport(options).capabilities.redialTime;
    expect(redialTime({ listen: 7001 })).to.equal(1250);
    expect(redialTime({ advertise: 'ws://localhost:7001', timings: { ...QUICK, handshakeTimeout: 100 } })).to.equal(
      270,
    );
    expect(redialTime({ listen: 7001, timings: QUICK }), 'a dial may hang for a second').to.equal(1250);
    expect(redialTime({})).to.equal(undefined);
  });

  it('whose connection is replaced by a newer one of the same process go down and up', async () => {
    const a = await start('a');
    const first = await Raw.peer(a.address, 'b');
    await until(() => a.ups.length === 1, 'it is up');
    const second = await Raw.peer(a.address, 'b');
    await until(() => a.ups.length === 2, 'it is up again');
    expect((await first.closed).reason).to.include('replaced');
    expect(a.downs).to.deep.equal(['it has opened a newer connection']);
    second.send('peer', 'control', encodePeerBatch([heartbeat(5)]));
    await until(() => a.rounds.length === 1, 'the message arrives');
    second.ws.terminate();
  });

  it('have their traffic counted at both ends, over connections that come and go', async () => {
    const [a, b] = [await start('a'), await start('b')];
    expect(a.transport.traffic().get(b.id)).to.equal(undefined);
    a.setPeers([b.id, b.address]);
    b.setPeers([a.id, a.address]);
    for (let round = 1; round <= 3; round++) {
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
      expect(a.transport.send(b.id, [heartbeat(round), chunk(0, 1000)])).to.equal(true);
      await until(() => b.rounds.length === round && b.chunks.length === round, 'it has arrived');
      const sent = a.transport.traffic().get(b.id);
      const received = b.transport.traffic().get(a.id);
      expect(sent).to.include({ messagesSent: 2 * round, messagesReceived: 0, bytesReceived: 0 });
      expect(sent?.bytesSent).to.be.within(1000 * round, 1400 * round);
      expect(received).to.include({ messagesReceived: 2 * round, bytesReceived: sent?.bytesSent, messagesSent: 0 });
      if (round === 3) break;
      const downs = a.downs.length;
      // The nodes remain peers at an unreachable address, so that their counters are kept.
      b.setPeers([a.id, 'ws://127.0.0.1:1']);
      a.setPeers([b.id, 'ws://127.0.0.1:1']);
      await until(() => a.downs.length > downs && !b.up.has(a.id), 'it is gone');
      a.setPeers([b.id, b.address]);
      b.setPeers([a.id, a.address]);
    }
  });

  it('get the messages of one turn together, in one frame for each class', async () => {
    const a = await start('a');
    const raw = await Raw.peer(a.address, 'b');
    await until(() => a.up.size === 1 && raw.received.length === 1, 'it is up');
    let frames = 0;
    raw.ws.on('message', () => frames++);
    const append: PeerEnvelope = {
      group: heartbeat(0).group,
      message: { type: 'append', term: 1, prevIndex: 0, prevTerm: 0, commit: 0, entries: undefined },
    };
    for (let i = 0; i < 100; i++) a.transport.send('b' as never, [heartbeat(i), append]);
    await until(() => raw.received.length === 3, 'all have arrived');
    expect(frames).to.equal(2);
    raw.ws.terminate();
  });

  it('crash their process with the error if a handler throws', async () => {
    const a = await start('a');
    const broken = await child('broken', { THROW: '1' });
    const exit = broken.exit();
    a.setPeers(['broken', broken.address]);
    await until(() => a.up.size === 1, 'it is up');
    a.transport.send('broken' as never, [heartbeat(1)]);
    const { code, errors } = await exit;
    expect(code).to.not.equal(0);
    expect(errors).to.include('a bug in a handler');
  });
});
