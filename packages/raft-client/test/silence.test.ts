import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Answer } from '../src/index.js';
import { payload, SILENCE, text } from './support/fake-cluster.js';
import { type Settled, start, watch } from './support/fixture.js';

const responseText = ({ value }: Settled<Answer>) => value && text(value.value);

describe('a node that goes silent, as a paused process does', () => {
  it('fails its writes before their deadline, and later writes go to the next leader', async () => {
    const { clock, cluster, client } = start({ timeout: 60_000 });
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.paused = true;
    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    const write = watch(client.write(payload('lost')));
    const read = watch(client.read(payload('read')));
    await clock.advance(990);
    const inTime = watch(client.write(payload('early')));
    await clock.advance(20);
    // The node is suspected, so the client probes the others.
    const next = watch(client.write(payload('next')));
    await clock.settle();
    expect(responseText(next)).to.equal('b answers next');
    expect([write.isOpen, read.isOpen, inTime.isOpen]).to.deep.equal([true, true, true]);
    await clock.advance(1_000);
    expect(write.error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    expect(write.error?.message).to.include('silent');
    expect(inTime.error).to.include({ outcome: 'unknown' });
    expect(responseText(read)).to.equal('b answers read');
    expect(a.connections.size).to.equal(0);
    expect(cluster.node('b').writes).to.deep.equal(['next']);
  });

  it('is detected even if all calls have short timeouts', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    cluster.node('a').paused = true;
    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    const outcomes = [];
    for (let i = 0; i < 8; i++) {
      const write = watch(client.write(payload(String(i)), { timeout: 200 }));
      await clock.advance(210);
      outcomes.push(write.value === undefined ? write.error?.outcome : 'done');
    }
    expect(outcomes.slice(0, 4)).to.deep.equal(['unknown', 'unknown', 'unknown', 'unknown']);
    expect(outcomes.slice(-2)).to.deep.equal(['done', 'done']);
  });

  it('keeps its connection if it sends any response in time', async () => {
    const { clock, cluster, client } = start({ timeout: 60_000 });
    const a = cluster.node('a');
    let respond = () => {};
    a.script = (request) => {
      if (request.type === 'status') return a.play(request);
      return new Promise((resolve) => (respond = () => resolve(a.play(request))));
    };
    // A write that takes long, because the leader has no quorum or a slow disk.
    const write = watch(client.write(payload('slow')));
    await clock.advance(30_000);
    expect(write.isOpen).to.equal(true);
    expect(a.connections.size).to.equal(1);
    expect(a.statusRequests).to.be.within(10, 70);
    respond();
    await clock.settle();
    expect(responseText(write)).to.equal('a answers slow');
    // No response is outstanding, so no more probes are sent.
    const requestsBefore = a.statusRequests;
    await clock.advance(10_000);
    expect(a.statusRequests).to.equal(requestsBefore);
  });

  it('keeps its calls while the transport receives data, because it is only busy', async () => {
    const { clock, cluster, client } = start({ timeout: 60_000 });
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.paused = true;
    // Simulates pongs.
    a.received = () => Math.floor(clock.now() / 500);
    const write = watch(client.write(payload('slow')));
    await clock.advance(10_000);
    expect(write.isOpen).to.equal(true);
    expect(a.connections.size).to.equal(1);
    const { received } = a;
    const last = received();
    a.received = () => last;
    await clock.advance(2_100);
    expect(write.error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    expect(a.connections.size).to.equal(0);

    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    const other = watch(client.write(payload('next')));
    await clock.advance(2_000);
    expect(responseText(other)).to.equal('b answers next');
  });

  it('receives the queued calls if it recovers in time', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.paused = true;
    const sent = watch(client.write(payload('sent')));
    await clock.advance(1_200);
    const waits = watch(client.write(payload('waits')));
    await clock.advance(100);
    expect([sent.isOpen, waits.isOpen]).to.deep.equal([true, true]);
    a.paused = false;
    await clock.settle();
    expect([responseText(sent), responseText(waits)]).to.deep.equal(['a answers sent', 'a answers waits']);
    await clock.advance(5_000);
    expect(a.connections.size).to.equal(1);
    expect(a.dials).to.equal(1);
  });

  it('does not block the search if it is probed first', async () => {
    const { clock, cluster, client } = start({ endpoints: ['c', 'b', 'a'] });
    cluster.node('c').paused = true;
    cluster.node('b').listening = 'hang';
    const write = watch(client.write(payload('x')));
    await clock.settle();
    expect(responseText(write)).to.equal('a answers x');
  });

  it('does not slow down the search for the next leader', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    cluster.node('a').kill();
    cluster.depose();
    cluster.node('c').paused = true;
    const write = watch(client.write(payload('x')));
    await clock.advance(290);
    cluster.elect('b', [cluster.node('b')]);
    await clock.advance(350);
    expect(responseText(write)).to.equal('b answers x');
  });

  it('times out during the dial', async () => {
    const { clock, cluster, client } = start({ endpoints: ['a'], connectTimeout: 700 });
    cluster.node('a').listening = 'hang';
    const status = watch(client.status('a'));
    await clock.advance(690);
    expect(status.isOpen).to.equal(true);
    await clock.advance(20);
    expect(status.error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
    expect(status.error?.message).to.equal('a has not answered for 700 ms');
  });

  it('is not considered alive because of an error of the local transport', async () => {
    const { clock, cluster, client } = start({ attemptTimeout: 100 });
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.paused = true;
    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    // A transport that times calls out by itself.
    a.script = (_request, { timeout = 0 }) =>
      new Promise((_resolve, reject) => {
        clock.setTimer(timeout, () => reject(Object.assign(new Error('late'), {})));
      });
    const read = watch(client.read(payload('x')));
    await clock.advance(2_200);
    expect(responseText(read)).to.equal('b answers x');
  });

  it('leaves no call pending, even if the transport does', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.forgetful = true;
    a.script = (request) => (request.type === 'status' ? a.play(request) : SILENCE);
    const write = watch(client.write(payload('x')));
    await clock.settle();
    a.kill();
    await clock.settle();
    expect(write.error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
  });
});
