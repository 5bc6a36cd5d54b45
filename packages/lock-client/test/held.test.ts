import { AppError, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Lock, LockLostError, SessionExpiredError } from '../src/index.js';
import { start, watch } from './support/fixture.js';
import { SILENCE } from './support/scripted-service.js';

const TTL = 3_000;
/** The usable part of the TTL. A fiftieth is the margin for clock drift. */
const USED = 2_940;

function lossOf(lock: Lock): LockLostError | undefined {
  const { reason } = lock.signal as { reason: unknown };
  return reason instanceof LockLostError ? reason : undefined;
}

describe('a hold', () => {
  it('lasts while keep-alives reach the cluster, every third of the TTL', async () => {
    const { clock, service, client } = start();
    const begin = clock.now();
    const lock = await client.acquire('jobs');
    await clock.advance(60_000);
    expect(lock.isHeld).to.equal(true);
    expect(lock.token).to.be.greaterThan(0);
    const times = service.times('KeepAlive').map((time) => time - begin);
    expect(times).to.deep.equal(Array.from({ length: 60 }, (_, i) => 1_000 * (i + 1)));
  });

  it('is lost one TTL, less the margin, after the last acknowledged request was sent', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('jobs');
    await clock.advance(1_500);
    const acknowledgedAt = service.times('KeepAlive').at(-1) ?? 0;
    for (const node of ['a', 'b', 'c']) service.silent.add(node);
    await clock.advance(acknowledgedAt + USED - 1 - clock.now());
    expect(lock.isHeld).to.equal(true);
    let lostAt: number | undefined;
    lock.signal.addEventListener('abort', () => (lostAt = clock.now()));
    await clock.advance(60_000);
    expect(lostAt).to.equal(acknowledgedAt + USED);
    expect(lossOf(lock)).to.include({ code: 'LOCK_LOST', why: 'expired', lock: 'jobs', outcome: 'unknown' });
    expect(lossOf(lock)?.cause).to.be.instanceOf(Error);
    expect(() => lock.token).to.throw(LockLostError);
  });

  it('counts its TTL from when a keep-alive was sent, not from the response', async () => {
    const { clock, service, client } = start({ grace: 0 });
    const lock = await client.acquire('jobs');
    let respond = (): void => undefined;
    service.script = ({ method, request }) =>
      method === 'KeepAlive'
        ? new Promise((resolve) => (respond = () => resolve({ sessions: request.sessions.map(() => ({ ttl: TTL })) })))
        : undefined;
    await clock.advance(1_000);
    const sentAt = service.times('KeepAlive').at(-1) ?? 0;
    await clock.advance(900);
    respond();
    service.script = ({ method }) => (method === 'KeepAlive' ? SILENCE : undefined);
    await clock.advance(sentAt + USED - 1 - clock.now());
    expect(lock.isHeld).to.equal(true);
    await clock.advance(1);
    expect(lock.isHeld).to.equal(false);
  });

  it('counts its TTL from when the session was requested, not from the response', async () => {
    const { clock, service, client } = start();
    let respond = (): void => undefined;
    service.script = ({ method }) =>
      method === 'OpenSession'
        ? new Promise((resolve) => (respond = () => resolve({ ttl: 1.5 * TTL })))
        : method === 'KeepAlive'
          ? SILENCE
          : undefined;
    const begin = clock.now();
    const opening = watch(client.session());
    await clock.advance(900);
    respond();
    await clock.advance(USED - 1 - 900);
    const session = opening.value;
    expect(session?.isAlive).to.equal(true);
    await clock.advance(1);
    expect([session?.isAlive, clock.now() - begin]).to.deep.equal([false, USED]);
  });

  it('is reported lost at the first check after a pause, before any timer has run', async () => {
    // Each check is the first one in its session.
    const probes: readonly ((lock: Lock) => unknown)[] = [
      (lock) => lock.isHeld,
      (lock) => !lock.signal.aborted,
      (lock) => {
        try {
          return lock.token > 0;
        } catch (error) {
          expect(error).to.be.instanceOf(LockLostError);
          return false;
        }
      },
    ];
    for (const [i, probe] of probes.entries()) {
      const { clock, client } = start();
      const lock = await client.acquire('jobs');
      clock.freeze(USED - 1);
      expect(probe(lock), `probe ${i}`).to.equal(true);
      clock.freeze(1);
      expect(probe(lock), `probe ${i}`).to.equal(false);
      expect(lossOf(lock)).to.include({ why: 'expired' });
    }
  });

  it('is lost after a pause before any request is sent or any waiter is notified', async () => {
    const { clock, service, client } = start();
    const session = await client.session();
    const lock = await client.acquire('jobs', { session });
    const order: string[] = [];
    lock.signal.addEventListener('abort', () => order.push('lost'));
    session.signal.addEventListener('abort', () => order.push('session'));
    void client.acquire('jobs', { session }).catch((error: unknown) => {
      expect(error).to.be.instanceOf(SessionExpiredError);
      order.push('waiter');
    });
    service.script = ({ method }) => {
      if (method === 'KeepAlive') order.push('keep-alive');
      return undefined;
    };
    await clock.settle();
    clock.freeze(TTL);
    await clock.advance(0);
    expect(order).to.deep.equal(['lost', 'session', 'waiter']);
  });

  it('is not revived by a late response', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('jobs');
    let respond = (): void => undefined;
    service.script = ({ method, request }) =>
      method === 'KeepAlive'
        ? new Promise((resolve) => (respond = () => resolve({ sessions: request.sessions.map(() => ({ ttl: TTL })) })))
        : undefined;
    await clock.advance(1_000);
    clock.freeze(USED - 1_000);
    expect(lock.isHeld).to.equal(false);
    respond();
    await clock.advance(100);
    expect(lock.isHeld).to.equal(false);
    expect(lossOf(lock)).to.include({ why: 'expired' });
  });

  it('survives a leader change, because keep-alives are retried until the new leader responds', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('jobs');
    await clock.advance(1_100);
    service.silent.add('a');
    await clock.advance(1_200);
    service.elect('b');
    await clock.advance(20_000);
    expect(lock.isHeld).to.equal(true);
    expect(service.asked.at(-1)).to.include({ at: 'b' });
  });

  it('ends when a keep-alive or any other response reports that the session is gone', async () => {
    for (const how of ['keep-alive', 'response', 'event'] as const) {
      const { clock, service, client } = start();
      const session = await client.session();
      const lock = await client.acquire('jobs', { session });
      await clock.settle();
      service.expire(session.id);
      if (how === 'event') service.notify(session.id, { sessionEnded: { session: new Uint8Array(16), expired: true } });
      if (how === 'response') await client.acquire('other', { session }).catch(() => undefined);
      if (how === 'keep-alive') await clock.advance(1_000);
      await clock.settle();
      expect(lossOf(lock), how).to.include({ why: 'expired' });
      expect(session.isAlive).to.equal(false);
      expect(session.signal.reason).to.be.instanceOf(SessionExpiredError).and.include({ code: 'SESSION_GONE' });
      const refused = await client.acquire('x', { session }).catch((error: unknown) => error);
      expect(refused).to.be.instanceOf(SessionExpiredError);
    }
  });

  it('is lost if an administrator breaks it, while the session survives', async () => {
    const { clock, service, client } = start();
    const [lock, other] = [await client.acquire('jobs'), await client.acquire('other')];
    await clock.settle();
    service.breakHold('jobs');
    await clock.settle();
    expect(lossOf(lock)).to.include({ why: 'broken' });
    expect(other.isHeld).to.equal(true);
    // Nothing is left to release, and nothing blocks the next acquire.
    await lock.release();
    expect(service.requests('Release')).to.have.lengthOf(0);
    expect((await client.acquire('jobs')).isHeld).to.equal(true);
  });

  it('is verified if the watch has missed events', async () => {
    const { clock, service, client } = start();
    const [lock, other] = [await client.acquire('jobs'), await client.acquire('other')];
    await clock.settle();
    service.elect('b');
    service.holds.delete('jobs');
    service.script = ({ method, request }) => {
      if (method === 'Acquire' && request.name === 'jobs') {
        const details = new Uint8Array([42, 6, ...new TextEncoder().encode('broken')]);
        throw new AppError('ENDED', 'it is over', { details });
      }
      return undefined;
    };
    await clock.advance(2_000);
    expect(lossOf(lock)).to.include({ why: 'broken' });
    expect(other.isHeld).to.equal(true);
  });

  it('is not lost just because a node does not know the session yet', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('jobs');
    await clock.settle();
    service.script = ({ method }) => (method === 'Watch' ? { index: 5, state: {} } : undefined);
    const before = service.requests('KeepAlive').length;
    service.elect('b');
    await clock.advance(500);
    expect(lock.isHeld).to.equal(true);
    expect(service.requests('KeepAlive').length).to.be.greaterThan(before);
  });

  it('ends locally on release, and when the session or client closes', async () => {
    for (const [end, why] of [
      ['release', 'released'],
      ['session', 'closed'],
      ['client', 'closed'],
    ] as const) {
      const { clock, service, client } = start();
      const session = await client.session();
      const lock = await client.acquire('jobs', { session });
      const { signal } = lock;
      const ending = end === 'release' ? lock.release() : end === 'session' ? session.close() : client.close();
      expect(signal.aborted, end).to.equal(true);
      expect(lossOf(lock)).to.include({ why });
      await lock.release();
      await clock.advance(0);
      await ending;
      expect(service.holds.size).to.equal(0);
    }
  });

  it('shares one keep-alive call with other sessions', async () => {
    const { clock, service, client } = start();
    const sessions = [];
    for (let i = 0; i < 20; i++) {
      sessions.push(await client.session({ ttl: 3_000 + 100 * i }));
      await clock.advance(10);
    }
    const before = service.requests('KeepAlive').length;
    await clock.advance(30_000);
    expect(sessions.every(({ isAlive }) => isAlive)).to.equal(true);
    const calls = service.requests('KeepAlive').slice(before);
    expect(calls.length).to.be.within(18, 40);
    expect(Math.max(...calls.map(({ sessions: { length } }) => length as number))).to.equal(20);
  });

  it('has failed keep-alives retried promptly, after any error', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('jobs');
    let failures = 0;
    service.script = ({ method }) => {
      if (method !== 'KeepAlive' || ++failures > 4) return undefined;
      throw failures % 2 === 0 ? new AppError('STRANGE', 'no') : new UnavailableError('gone', 'unknown');
    };
    await clock.advance(2_900);
    expect(failures).to.be.greaterThan(4);
    expect(lock.isHeld).to.equal(true);
    await clock.advance(3_000);
    expect(lock.isHeld).to.equal(true);
  });

  it('has its session closed when the client closes, even with many sessions and a slow cluster', async () => {
    const { clock, service, client } = start({ ttl: 60_000 });
    for (let i = 0; i < 400; i++) await client.session();
    let atOnce = 0;
    let closed = 0;
    service.script = ({ method }) => {
      if (method !== 'CloseSession') return undefined;
      atOnce++;
      return new Promise((resolve) => {
        clock.setTimer(10 * atOnce, () => {
          atOnce--;
          closed++;
          resolve({});
        });
      });
    };
    const observed = watch(client.close().then(() => closed));
    await clock.advance(30_000);
    expect(observed.value).to.equal(400);
  });

  it('is freed if the client closes while its session is still closing', async () => {
    const { clock, service, client } = start();
    const session = await client.session();
    await client.acquire('jobs', { session });
    const availableAt = clock.now() + 200;
    service.script = () => {
      if (clock.now() < availableAt) throw new UnavailableError('not yet', 'not_applied');
      return undefined;
    };
    watch(session.close());
    const closing = watch(client.close());
    await clock.advance(1_500);
    expect([closing.isOpen, service.holds.size]).to.deep.equal([false, 0]);
  });

  it('delays the closing of the client by two seconds at most if its session is still closing', async () => {
    const { clock, service, client } = start();
    const session = await client.session();
    service.script = () => SILENCE;
    watch(session.close());
    const closing = watch(client.close());
    await clock.advance(2_100);
    expect(closing.isOpen).to.equal(false);
  });

  it('is abandoned when the client closes, if the cluster does not respond', async () => {
    const { clock, service, client } = start({ ttl: 60_000 });
    for (let i = 0; i < 400; i++) await client.session();
    service.script = ({ method }) => (method === 'CloseSession' ? SILENCE : undefined);
    const closing = watch(client.close());
    await clock.advance(2_500);
    expect(closing.isOpen).to.equal(false);
  });
});
