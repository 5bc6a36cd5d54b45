import { once } from 'node:events';
import { type Held, LockLostError } from '@lolraft/lock-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ClientCluster, outcomeOf } from './support/clients.js';

const GRACE = 5_000;

describe('the margin after the signal of a lock', () => {
  async function contended(cluster: ClientCluster) {
    const holder = cluster.client();
    const lock = await cluster.done(holder.acquire('x'));
    const next = outcomeOf(cluster.client().acquire('x'));
    await cluster.clock.advance(4_000);
    return { holder, lock, next };
  }

  for (const returns of [false, true])
    it(`passes before the next holder begins, if the last one ${returns ? 'returns' : 'stays cut off'}`, async () => {
      await using cluster = await ClientCluster.at(11);
      const { holder, lock, next } = await contended(cluster);
      const heal = cluster.cutOff(holder);
      await cluster.clock.until(() => lock.signal.aborted, 'the signal fires', { within: 10_000, step: 10 });
      if (returns) heal();
      await cluster.clock.advance(GRACE - 20);
      expect(next.isOpen).to.equal(true);
      await cluster.until(() => next.value?.isHeld, 'the next holder begins', 2_000);
    });

  it('ends with the release of the lost lock', async () => {
    await using cluster = await ClientCluster.at(11);
    const { holder, lock, next } = await contended(cluster);
    const heal = cluster.cutOff(holder);
    await cluster.clock.until(() => lock.signal.aborted, 'the signal fires', { within: 10_000, step: 10 });
    heal();
    await cluster.done(lock.release());
    await cluster.until(() => next.value?.isHeld, 'the next holder begins', 2_000);
  });

  it('also follows a close, for work that has the signal', async () => {
    await using cluster = await ClientCluster.at(11);
    const { holder, lock, next } = await contended(cluster);
    const { signal } = lock;
    const closing = holder.close();
    expect(signal.aborted).to.equal(true);
    await cluster.clock.advance(GRACE - 1);
    expect(next.isOpen).to.equal(true);
    await cluster.done(closing, 'the close', 500);
    await cluster.until(() => next.value?.isHeld, 'the next holder begins', 500);
  });

  it('does not delay the close of a client whose work has no signal', async () => {
    await using cluster = await ClientCluster.at(11);
    const { holder, next } = await contended(cluster);
    await cluster.done(holder.close(), 'the close', 500);
    await cluster.until(() => next.value?.isHeld, 'the next holder begins', 500);
  });
});

describe('using', () => {
  it('passes a token, releases, and gives the result or the error of the work', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const isCurrent = async ({ token }: Held) => (await client.check('x', token)).isCurrent;
    expect(await cluster.done(client.using('x', isCurrent))).to.equal(true);
    const own = new Error('own');
    expect(await cluster.errorOf(client.using('x', () => Promise.reject(own)))).to.equal(own);
    expect(await cluster.done(client.describe('x'))).to.equal(undefined);
  });

  it('fails if the lock is lost, even if the work returns', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const work = ({ token, signal }: Held) => Promise.all([once(signal, 'abort'), client.break('x', token)]);
    expect(await cluster.errorOf(client.using('x', work))).to.be.instanceOf(LockLostError);
  });

  it("passes the caller's signal on, and keeps the lock until the work has ended", async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const [stop, end] = [new AbortController(), Promise.withResolvers<string>()];
    let held: Held | undefined;
    const using = client.using('x', (each) => ((held = each), end.promise), { signal: stop.signal });
    await cluster.until(() => held, 'the work begins');
    stop.abort();
    expect(held?.signal.aborted).to.equal(true);
    await cluster.clock.advance(30_000);
    expect(await cluster.done(client.tryAcquire('x'))).to.equal(undefined);
    end.resolve('ended');
    expect(await cluster.done(using)).to.equal('ended');
  });
});

describe('lead', () => {
  function terms() {
    const tokens: number[] = [];
    const work = async ({ token, signal }: Held) => {
      tokens.push(token);
      await once(signal, 'abort');
      throw new Error('the work was aborted');
    };
    return { tokens, work };
  }

  it('campaigns again after a break and after an outage, until its signal fires', async () => {
    await using cluster = await ClientCluster.at(11);
    const [client, stop, { tokens, work }] = [cluster.client(), new AbortController(), terms()];
    const leading = client.lead('chief', work, { signal: stop.signal });
    await cluster.until(() => tokens.length === 1, 'it leads');
    await cluster.done(client.break('chief', tokens[0]!));
    await cluster.until(() => tokens.length === 2, 'it leads again');
    await cluster.stopAll();
    await cluster.clock.advance(40_000);
    await cluster.start();
    await cluster.until(() => tokens.length === 3, 'it leads after the outage');
    expect(tokens).to.deep.equal([...new Set(tokens)].sort((a, b) => a - b));
    stop.abort();
    await cluster.done(leading);
    expect(await cluster.done(client.describe('chief'))).to.equal(undefined);
  });

  it('resolves when its client closes, as leader and as standby', async () => {
    await using cluster = await ClientCluster.at(11);
    const [client, { tokens, work }] = [cluster.client(), terms()];
    const both = [client.lead('chief', work), client.lead('chief', work)];
    await cluster.until(() => tokens.length === 1, 'one leads');
    await cluster.done(Promise.all([...both, client.close()]), 'the close', 1_000);
    expect(tokens).to.have.length(1);
  });

  it('resigns if the work returns or fails', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    await cluster.done(client.lead('chief', () => undefined));
    const own = new Error('own');
    expect(await cluster.errorOf(client.lead('chief', () => Promise.reject(own)))).to.equal(own);
    expect(await cluster.done(client.describe('chief'))).to.equal(undefined);
  });
});
