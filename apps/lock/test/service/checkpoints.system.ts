import { EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, type Node, sessionOf, sid } from './support/cluster.js';

const TTL = 20_000;
/** The grace period in which a client can find a new leader. */
const GRACE = 5_000;

/** Session 1 holds a lock, and has been idle for long enough to have a checkpoint. */
async function withIdleHolder(): Promise<Cluster> {
  const cluster = await Cluster.start();
  const leader = await cluster.leader();
  await cluster.clock.advance(500);
  await cluster.open(leader, 1, TTL);
  await cluster.done(cluster.acquire(leader, 1, 1, 'a'));
  await cluster.clock.advance(0.65 * TTL);
  return cluster;
}

/** Cuts the leader off, so that it writes nothing more. */
async function replaceLeader(cluster: Cluster): Promise<Node> {
  const former = await cluster.leader();
  cluster.isolate(former);
  return cluster.nextLeader(former);
}

async function handOver(cluster: Cluster): Promise<Node> {
  const former = await cluster.leader();
  await cluster.done(former.group.transferLeadership());
  return cluster.nextLeader(former);
}

/** The time at which session 1 ends. */
async function endAt({ clock }: Cluster, { app }: Node): Promise<number> {
  await clock.until(() => app.session(sid(1)) === undefined, 'the session ends', { within: 2 * TTL });
  return clock.now();
}

describe('an idle session at a change of leaders', () => {
  it('keeps the time that it had left', async () => {
    await using cluster = await withIdleHolder();
    const begun = cluster.clock.now();
    expect((await endAt(cluster, await replaceLeader(cluster))) - begun).to.be.within(0.35 * TTL, 0.6 * TTL);
  });

  it('keeps the time that it had left at a handover, however short it was idle', async () => {
    await using cluster = await withIdleHolder();
    const begun = cluster.clock.now();
    await cluster.keep(await cluster.leader(), 1);
    await cluster.clock.advance(0.4 * TTL);
    expect((await endAt(cluster, await handOver(cluster))) - begun).to.be.within(TTL, 1.1 * TTL);
  });

  it('ends although leaders change all the time', async () => {
    await using cluster = await withIdleHolder();
    const end = cluster.clock.now() + 0.35 * TTL + GRACE + 3_000;
    while (cluster.clock.now() < end) {
      await handOver(cluster);
      await cluster.clock.advance(1_500);
    }
    expect((await cluster.leader()).app.session(sid(1))).to.equal(undefined);
  });

  const requests: Record<string, (cluster: Cluster, leader: Node) => Promise<unknown>> = {
    KeepAlive: (cluster, leader) => cluster.keep(leader, 1),
    'a repeated OpenSession': (cluster, leader) => cluster.open(leader, 1, TTL),
    'a new Acquire': (cluster, leader) => cluster.done(cluster.acquire(leader, 1, 2, 'b')),
    'a repeated Acquire': (cluster, leader) => cluster.done(cluster.acquire(leader, 1, 1, 'a')),
    Release: (cluster, leader) => cluster.request(leader, 'Release', { session: sessionOf(1), request: 1 }),
  };
  for (const [name, request] of Object.entries(requests))
    it(`has its full time from ${name}`, async () => {
      await using cluster = await withIdleHolder();
      const leader = await cluster.leader();
      expect(leader.app.store.trees.checkpoints.size).to.equal(1);
      const sentAt = cluster.clock.now();
      await request(cluster, leader);
      expect((await endAt(cluster, await replaceLeader(cluster))) - sentAt).to.be.at.least(TTL);
    });

  it('needs no commands while its client renews it in time', async () => {
    await using cluster = await withIdleHolder();
    const leader = await cluster.leader();
    await cluster.keep(leader, 1);
    const { log } = leader.group.consensusState;
    const first = log.lastIndex + 1;
    for (let i = 0; i < 4; i++) {
      await cluster.clock.advance(TTL / 3);
      expect(await cluster.keep(leader, 1)).to.deep.equal([TTL]);
    }
    for (let index = first; index <= log.lastIndex; index++)
      expect(log.cached(index, index, Infinity)?.kind(index)).to.equal(EntryKind.Noop);
  });
});
