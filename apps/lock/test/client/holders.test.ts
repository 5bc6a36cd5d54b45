import { getEventListeners, once } from 'node:events';
import { type Held, type Lock, type LockClient, NotAcquiredError, SessionExpiredError } from '@lolraft/lock-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ClientCluster, outcomeOf } from './support/clients.js';

const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Requests the lock, notes its grant, and releases it. */
async function pass(request: Promise<Lock>, grants: unknown[], label: unknown): Promise<void> {
  await using _lock = await request;
  grants.push(label);
}

async function expectNothingLeft(cluster: ClientCluster, client: LockClient): Promise<void> {
  await cluster.until(async () => (await client.quotas()).objects === 0, 'all locks are free', 2_000);
}

describe('the calls of one client', () => {
  it('have their own places in a queue, also readers', async () => {
    await using cluster = await ClientCluster.at(11);
    const [one, other] = [cluster.client(), cluster.client()];
    const first = await cluster.done(one.readLock('x'));
    const grants: unknown[] = [];
    const calls = [];
    for (const [label, client, kind] of [
      ['other writes', other, 'writeLock'],
      ['one reads', one, 'readLock'],
      ['one writes', one, 'writeLock'],
      ['other reads', other, 'readLock'],
    ] as const) {
      calls.push(pass(client[kind]('x'), grants, label));
      await cluster.clock.advance(200);
    }
    expect(grants).to.deep.equal([]);
    await cluster.done(Promise.all([first.release(), ...calls]));
    expect(grants).to.deep.equal(['other writes', 'one reads', 'one writes', 'other reads']);
  });

  it('keep their order and their holds through changes of the leader', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const held = await cluster.done(client.acquire('held'));
    const grants: unknown[] = [];
    const calls = [];
    for (const round of upTo(3)) {
      calls.push(...upTo(40).map((i) => pass(client.acquire('x'), grants, 40 * round + i)));
      await cluster.restart((await cluster.leader()).id);
    }
    await cluster.done(Promise.all(calls), 'all calls', 60_000);
    expect(grants).to.deep.equal(upTo(120));
    expect(held.isHeld).to.equal(true);
  });

  it('proclaim the bytes that they had at the call', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const chief = await cluster.done(client.campaign('chief'));
    const buffer = Uint8Array.of(4);
    const proclaimed = chief.proclaim(buffer);
    buffer.fill(6);
    await cluster.done(proclaimed);
    const observed = client.observe('chief')[Symbol.asyncIterator]();
    const { value: leader } = (await cluster.done(observed.next())) as { value: { value: Uint8Array } };
    await cluster.done(Promise.resolve(observed.return?.()));
    expect([...leader.value]).to.deep.equal([4]);
  });

  it('can hold 10,000 locks, while 10,000 wait and a standby campaigns', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    await cluster.done(cluster.client().campaign('chief'));
    const standby = outcomeOf(client.campaign('chief'));
    const acquireAll = () => Promise.all(upTo(10_000).map((i) => client.acquire(`order ${i}`)));
    const first = await cluster.done(acquireAll());
    const second = acquireAll();
    await cluster.until(async () => (await client.quotas()).waiters === 10_001, 'all wait');
    await cluster.done(Promise.all(first.map((lock) => lock.release())));
    await cluster.done(second);
    await cluster.done(client.acquire('last'));
    expect(await cluster.done(client.quotas())).to.include({ requests: 10_003, waiters: 1 });
    expect(standby.isOpen).to.equal(true);
  });

  it('are not affected by one that is invalid, is refused, gives up or is aborted', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const held = await cluster.done(client.acquire('x'));
    const calls = [
      client.acquire(''),
      client.acquire('n'.repeat(300)),
      client.acquire('n'.repeat(70_000)),
      client.readLock('x'),
      client.acquire('x', { wait: 0 }),
      client.acquire('x', { wait: 100 }),
      client.acquire('x', { signal: AbortSignal.abort() }),
      client.acquire('free', { wait: 0.1 }),
    ].map(outcomeOf);
    await cluster.clock.advance(1_000);
    expect(calls.map(({ error }) => (error as { code?: string } | undefined)?.code)).to.deep.equal([
      ...['INVALID_ARGUMENT', 'QUOTA_EXCEEDED', 'INVALID_ARGUMENT', 'KIND_MISMATCH'],
      ...['NOT_ACQUIRED', 'NOT_ACQUIRED', 'ABORTED', undefined],
    ]);
    await cluster.done(Promise.all([held.release(), calls.at(-1)!.value!.release()]));
    await expectNothingLeft(cluster, client);
  });

  it('share one listener of a signal, whose abort ends them all', async () => {
    await using cluster = await ClientCluster.at(11);
    const [client, stop] = [cluster.client(), new AbortController()];
    const { signal } = stop;
    const work = (held: Held) => once(held.signal, 'abort');
    const calls = upTo(50).map(() => client.using('x', work, { signal }));
    await cluster.clock.advance(500);
    expect(getEventListeners(signal, 'abort')).to.have.length(1);
    stop.abort();
    const outcomes = await cluster.done(Promise.allSettled(calls));
    expect(outcomes.filter(({ status }) => status === 'rejected')).to.have.length(49);
    expect(getEventListeners(signal, 'abort')).to.have.length(0);
    await expectNothingLeft(cluster, client);
    expect(await cluster.errorOf(client.acquire('x', { signal: stop as never }))).to.include({
      code: 'INVALID_ARGUMENT',
    });
  });

  it('learn of a grant and of a break that came while the client was cut off from a new leader', async () => {
    await using cluster = await ClientCluster.at(11);
    const [client, other] = [cluster.client({ ttl: 60_000 }), cluster.client()];
    const [broken, blocker] = await cluster.done(Promise.all([client.acquire('broken'), other.acquire('x')]));
    const waiting = outcomeOf(client.acquire('x'));
    await cluster.clock.advance(500);
    const heal = cluster.cutOff(client);
    await cluster.restart((await cluster.leader()).id);
    await cluster.done(Promise.all([blocker.release(), other.break('broken', broken.token)]));
    heal();
    await cluster.until(() => waiting.value?.isHeld === true && !broken.isHeld, 'the client knows both', 10_000);
  });

  it('exclude each other below cluster version 11, and leave their gate at the raise', async () => {
    await using cluster = await ClientCluster.at(10);
    const [client, other] = [cluster.client(), cluster.client()];
    const chief = await cluster.done(other.campaign('chief'));
    const standby = outcomeOf(client.campaign('chief'));
    const first = await cluster.done(client.acquire('x'));
    const grants: unknown[] = [];
    const calls = upTo(5).map((i) => pass(client.acquire('x'), grants, i));
    await cluster.clock.advance(1_000);
    expect((await cluster.done(client.describe('x')))?.object).to.include({ holds: 1, waiters: 0 });
    await cluster.done(client.raft.raiseClusterVersion(11));
    await cluster.done(other.acquire('any'));
    await cluster.until(async () => (await client.describe('x'))?.object.waiters === 5, 'all are queued', 10_000);
    expect(grants).to.deep.equal([]);
    await cluster.done(Promise.all([first.release(), ...calls]));
    expect(grants).to.deep.equal(upTo(5));
    // The session's floor has passed the campaign, whose request stays stored, as do the other client's two.
    await cluster.done(pass(client.acquire('y'), [], 0));
    expect(await cluster.done(client.quotas())).to.include({ requests: 3 });
    await cluster.done(chief.resign());
    await cluster.until(() => standby.value?.isHeld, 'the standby leads', 1_000);
  });

  it('change the size of a semaphore once its holders have gone', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const old = await cluster.done(client.semaphore('s', { permits: 2 }));
    const larger = upTo(4).map(() => outcomeOf(client.semaphore('s', { permits: 3 })));
    await cluster.clock.advance(500);
    expect(larger.filter(({ isOpen }) => isOpen)).to.have.length(4);
    await cluster.done(old.release());
    await cluster.clock.advance(500);
    expect(larger.map(({ value }) => value?.isHeld)).to.deep.equal([true, true, true, undefined]);
  });
});

for (const version of [10, 11])
  describe(`a client at cluster version ${version}`, () => {
    it('waits through an outage in its order, but loses its holds and a session that was passed', async () => {
      await using cluster = await ClientCluster.at(version);
      const client = cluster.client();
      const session = await cluster.done(client.session());
      const held = await cluster.done(client.acquire('x'));
      const grants: unknown[] = [];
      const calls = upTo(3).map((i) => pass(client.acquire('x'), grants, i));
      const passed = outcomeOf(client.acquire('x', { session }));
      const limited = outcomeOf(client.acquire('x', { wait: 15_000 }));
      const party = outcomeOf(client.barrier('b', { parties: 2 }).enter());
      await cluster.clock.advance(500);
      await cluster.stopAll();
      await cluster.clock.advance(25_000);
      calls.push(pass(client.acquire('x'), grants, 3));
      await cluster.clock.advance(20_000);
      expect(held.signal.reason).to.include({ code: 'LOCK_LOST', why: 'expired' });
      expect(passed.error).to.be.instanceOf(SessionExpiredError);
      expect(limited.error).to.include({ code: 'DEADLINE_EXCEEDED' });
      await cluster.start();
      await cluster.done(Promise.all(calls), 'the waiters', 60_000);
      expect(grants).to.deep.equal(upTo(4));
      await cluster.done(cluster.client().barrier('b', { parties: 2 }).enter());
      await cluster.until(() => !party.isOpen, 'the party enters');
      expect(party.error).to.equal(undefined);
    });

    it('can leave a barrier again, also if the round has ended after its timeout', async () => {
      await using cluster = await ClientCluster.at(version);
      const [slow, other] = [cluster.client(), cluster.client()];
      const [one, two] = [slow.barrier('b', { parties: 2 }), other.barrier('b', { parties: 2 })];
      expect(String(await cluster.errorOf(one.enter({ wait: 100 })))).to.include('not all parties have arrived');
      await cluster.done(Promise.all([one.enter(), two.enter()]));
      const leaving = one.leave({ wait: 500 });
      await cluster.clock.advance(200);
      const heal = cluster.cutOff(slow);
      await cluster.done(two.leave());
      expect(await cluster.errorOf(leaving)).to.be.instanceOf(NotAcquiredError);
      heal();
      await cluster.done(one.leave());
      await cluster.done(one.leave());
      await expectNothingLeft(cluster, slow);
    });
  });

describe('setQuotas', () => {
  it('keeps the new default of sessionRequests if it is the first command', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    const { quotas } = await cluster.done(client.quotas());
    await cluster.done(client.setQuotas({ ...quotas, sessions: 5 }));
    expect((await cluster.done(client.quotas())).quotas).to.include({ sessions: 5, sessionRequests: 65_536 });
  });

  it('ends no wait for which a session is lacking after an outage', async () => {
    await using cluster = await ClientCluster.at(11);
    const [client, other] = [cluster.client(), cluster.client()];
    await cluster.done(other.setQuotas({ ...(await cluster.done(other.quotas())).quotas, sessions: 2 }));
    const held = await cluster.done(other.acquire('x'));
    const waiting = outcomeOf(client.acquire('x'));
    await cluster.clock.advance(500);
    const heal = cluster.cutOff(client);
    await cluster.clock.advance(20_000);
    const last = await cluster.done(other.session());
    heal();
    await cluster.clock.advance(20_000);
    expect(waiting.isOpen).to.equal(true);
    await cluster.done(Promise.all([last.close(), held.release()]));
    await cluster.until(() => waiting.value?.isHeld, 'the waiter is served', 5_000);
  });

  it('refuses a part of the quotas, which would set the others to 0', async () => {
    await using cluster = await ClientCluster.at(11);
    const client = cluster.client();
    expect(await cluster.errorOf(client.setQuotas({ sessions: 5 } as never))).to.include({ code: 'INVALID_ARGUMENT' });
    await cluster.done(client.acquire('x'));
  });
});

describe('a client that has never reached its cluster', () => {
  it('fails, because its addresses may be wrong', async () => {
    await using cluster = await ClientCluster.at(11);
    const error = await cluster.errorOf(cluster.client({ endpoints: ['mem:wrong'] }).acquire('x'), 'acquire', 11_000);
    expect(error).to.include({ code: 'DEADLINE_EXCEEDED' });
  });
});
