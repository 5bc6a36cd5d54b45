import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, sessionOf } from './support/cluster.js';

/** LOL_COST_SESSIONS=10000 measures 10,000 sessions and 50,000 waiters. */
const SESSIONS = Number(process.env['LOL_COST_SESSIONS'] ?? 1_000);
const WAITERS = 5 * SESSIONS;
const TTL = 30_000;

/** Bytes in use. Includes garbage unless Node was started with --expose-gc. */
function heap(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

describe('cost of the lock service', () => {
  it('keeps sessions alive without log entries, and notifies waiters without scanning them', async function () {
    this.timeout(300_000);
    await using cluster = await Cluster.start(1);
    const leader = await cluster.leader();
    const { clock } = cluster;
    const lastIndex = (): number => leader.group.consensusState.log.lastIndex;
    // The calls of a batch arrive in one event loop turn.
    const together = async (count: number, call: (n: number) => Promise<unknown>, batch = 1_000): Promise<void> => {
      for (let from = 0; from < count; from += batch)
        await cluster.done(
          Promise.all(Array.from({ length: Math.min(batch, count - from) }, (_, i) => call(from + i))),
        );
    };
    await together(SESSIONS, (n) => cluster.call(leader, 'OpenSession', { session: sessionOf(n), ttl: TTL }));
    expect(leader.service.status().sessions).to.equal(SESSIONS);

    const opened = lastIndex();
    const { confirmations } = leader.service.status();
    const begun = performance.now();
    for (let round = 0; round < 4; round++) {
      await together(SESSIONS, (n) => cluster.call(leader, 'KeepAlive', { sessions: [sessionOf(n)] }));
      await clock.advance(TTL / 3);
    }
    const keptIn = performance.now() - begun;
    expect(leader.service.tally.keepAlives).to.equal(4 * SESSIONS);
    expect(lastIndex(), 'the two entries that compare the replicas').to.equal(opened + 2);
    // One read per turn, regardless of the number of calls.
    expect(leader.service.status().confirmations - confirmations).to.equal((4 * SESSIONS) / 1_000);
    expect(leader.service.status().sessions).to.equal(SESSIONS);

    // Five waiters for each held object.
    const objects = SESSIONS;
    await together(objects, (n) => cluster.acquire(leader, n, 1, `lock ${n}`));
    const before = heap();
    const ends: Promise<unknown>[] = [];
    const wanted = WAITERS / objects;
    const requestedAt = performance.now();
    for (let from = 0; from < WAITERS; from += 1_000) {
      for (let i = from; i < from + 1_000; i++) {
        const round = Math.floor(i / objects) + 1;
        const timeout = i % 2 === 0 ? { waitOpen: true } : { waitFor: 3_600_000 };
        ends.push(cluster.acquire(leader, i % objects, round + 1, `lock ${(i + round) % objects}`, timeout));
      }
      await clock.until(() => leader.service.status().waitingRequests === from + 1_000, 'they wait');
    }
    const waitsIn = performance.now() - requestedAt;
    const after = heap();
    const { waiters, waitingRequests } = leader.service.status();
    expect({ waiters, waitingRequests }).to.deep.equal({ waiters: WAITERS, waitingRequests: WAITERS });
    // Half of the waiters have deadlines, which all share one timer.
    expect(clock.pendingTimers).to.be.below(20);

    const freed = performance.now();
    await cluster.request(leader, 'CloseSession', { session: sessionOf(0) });
    const oneIn = performance.now() - freed;
    expect(leader.service.status().waitingRequests).to.equal(WAITERS - 1 - wanted);
    // Without keep-alives, all sessions expire and the waiters are notified.
    const ended = performance.now();
    await clock.advance(TTL * 2);
    const results = await Promise.allSettled(ends);
    expect(leader.service.status()).to.include({ sessions: 0, objects: 0, waiters: 0, waitingRequests: 0 });
    expect(results.length).to.equal(WAITERS);
    const endedIn = performance.now() - ended;
    const keepAliveRate = Math.round((4 * SESSIONS) / (keptIn / 1_000));
    console.log(
      `      ${keepAliveRate} keep-alives a second; ${WAITERS} wait after ${Math.round(waitsIn)} ms, with ` +
        `${Math.round((after - before) / WAITERS)} bytes each, state and test included; ` +
        `one session's end: ${oneIn.toFixed(1)} ms; the end of all: ${Math.round(endedIn)} ms`,
    );
  });
});
