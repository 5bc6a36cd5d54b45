import { KvsClient } from '@lolraft/kvs-client';
import { type MemberChange, nodeId, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'chai';
import { after, before, beforeEach, describe, it } from 'mocha';
import { NumberedWrites } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { LOAD } from '../support/load.js';
import { Fleet } from './support/fleet.js';
import { RecordedLoad } from './support/recorded-load.js';

const INITIAL_MEMBERS = ['n1', 'n2', 'n3'];
const BETWEEN = 10;
/** Milliseconds between two rounds of a worker. The pause leaves CPU time for the nodes. */
const PAUSE = 150 / LOAD;
const decoder = new TextDecoder();

/** Every acknowledged write is on each of these nodes, once. */
async function expectAll(fleet: Fleet, writes: NumberedWrites, ids: readonly string[]): Promise<void> {
  for (const id of ids)
    expect(await writes.problemOn(fleet.transport, fleet.node(id).address, false), id).to.equal(undefined);
}

/** Waits until all of `ids` agree on a leader, and returns it. */
async function leaderOf(fleet: Fleet, ids: readonly string[]): Promise<string> {
  let statuses: (NodeStatus | undefined)[] = [];
  await until(async () => {
    statuses = await Promise.all(ids.map((id) => fleet.status(id)));
    const [first] = statuses;
    return first?.leader !== undefined && statuses.every((s) => s?.leader === first.leader && s?.term === first.term);
  }, 'all follow one leader');
  return statuses[0]?.leader ?? '';
}

describe('a cluster', function () {
  this.timeout(300_000);
  let fleet: Fleet;
  /** The current members. All of them run when a test begins. */
  let members: readonly string[] = INITIAL_MEMBERS;

  before(async () => {
    fleet = await Fleet.bootstrap(INITIAL_MEMBERS);
  });
  after(() => fleet[Symbol.asyncDispose]());
  beforeEach(async () => {
    await leaderOf(fleet, members);
    await fleet.clear(...members);
  });

  it('loses no call of a retrying client during a rolling restart', async () => {
    await using client = new KvsClient({
      transport: fleet.transport,
      endpoints: fleet.addressesOf(...INITIAL_MEMBERS),
      timeout: 60_000,
    });
    const failures: unknown[] = [];
    const written: number[] = [];
    let next = 0;
    let stopped = false;
    const worker = async (): Promise<void> => {
      while (!stopped) {
        const n = next++;
        try {
          await client.put(`r${n}`, `${n}`, { idempotent: true });
          written.push(n);
          const read = await client.get(`r${n}`);
          if (read === undefined || decoder.decode(read.value) !== `${n}`) failures.push(`r${n} is not there`);
        } catch (error) {
          failures.push(error);
        }
        await sleep(PAUSE);
      }
    };
    const workers = [worker(), worker(), worker()];
    try {
      const first = await leaderOf(fleet, INITIAL_MEMBERS);
      // The leader restarts first, so there is at least one failover.
      for (const id of [first, ...INITIAL_MEMBERS.filter((each) => each !== first)]) {
        const before = await leaderOf(fleet, INITIAL_MEMBERS);
        expect(await fleet.terminate(id)).to.deep.equal({ code: 0, signal: null });
        const rest = INITIAL_MEMBERS.filter((each) => each !== id);
        const after = await leaderOf(fleet, rest);
        if (before === id) expect(rest).to.include(after);
        const goal = written.length + BETWEEN * LOAD;
        await until(() => written.length >= goal || failures.length > 0, 'calls while it is away');
        const { commitIndex } = await fleet.waitForStatus(after, 'answers', () => true);
        await fleet.start(id);
        await fleet.waitForStatus(id, 'has caught up', ({ appliedIndex }) => appliedIndex >= commitIndex);
      }
    } finally {
      stopped = true;
      await Promise.all(workers);
    }
    expect(failures).to.deep.equal([]);
    for (const n of written) expect(decoder.decode((await client.get(`r${n}`))?.value), `r${n}`).to.equal(`${n}`);
  });

  it('shrinks to one node and grows to three again, under load', async () => {
    await using load = new RecordedLoad(fleet, INITIAL_MEMBERS);
    const writes = new NumberedWrites(fleet.client(...INITIAL_MEMBERS));
    const administrator = fleet.client(...INITIAL_MEMBERS);
    await writes.many(BETWEEN, 3);
    const left = [...INITIAL_MEMBERS];
    while (left.length > 1) {
      // Of three nodes a follower is removed, and of two the leader.
      const leader = await leaderOf(fleet, left);
      const id = left.length === 2 ? leader : (left.find((each) => each !== leader) ?? '');
      await administrator.changeMembership([{ type: 'remove', id: nodeId(id) }]);
      left.splice(left.indexOf(id), 1);
      await fleet.removed(id);
      await writes.many(BETWEEN, 3);
      await load.more(BETWEEN);
    }
    for (const id of ['m1', 'm2']) {
      const { address } = await fleet.join(id, left);
      await administrator.changeMembership([{ type: 'add', id: nodeId(id), address, role: 'voter' }]);
      left.push(id);
      await writes.many(BETWEEN, 3);
      await load.more(BETWEEN);
    }
    // The cluster tolerates the loss of a node again.
    const killed = await leaderOf(fleet, left);
    await fleet.kill(killed);
    await writes.untilServed();
    await load.more(BETWEEN);
    await load.check();
    await expectAll(
      fleet,
      writes,
      left.filter((id) => id !== killed),
    );
    await fleet.start(killed);
    members = left;
  });

  it('completes a change whose leader is killed in the joint configuration, and loses no acknowledged write', async () => {
    const initialMembers = members;
    await using load = new RecordedLoad(fleet, initialMembers);
    const joining = ['k1', 'k2', 'k3'];
    await Promise.all(joining.map((id) => fleet.join(id, initialMembers)));
    const writes = new NumberedWrites(fleet.client(...initialMembers));
    await writes.many(BETWEEN, 3);
    await load.more(BETWEEN);
    const learn = joining.map((id): MemberChange => {
      const { address } = fleet.node(id);
      return { type: 'add', id: nodeId(id), address, role: 'learner' };
    });
    await fleet.client(...initialMembers).changeMembership(learn);
    for (const id of joining)
      await fleet.waitForStatus(id, 'learns', ({ appliedIndex }) => appliedIndex >= writes.lastIndex);
    const changes = [
      ...joining.map((id): MemberChange => ({ type: 'promote', id: nodeId(id) })),
      ...initialMembers.map((id): MemberChange => ({ type: 'remove', id: nodeId(id) })),
    ];
    const leader = await leaderOf(fleet, initialMembers);
    // A learner gets a vote only once it has the entry that binds its store, and a paused one gets no entries.
    await fleet.waitForStatus(
      leader,
      'has bound the learners',
      ({ membership: { committed, index, members: all }, peers }) => {
        const isBound = committed && all.every(({ store }) => store !== undefined);
        return isBound && peers.every(({ replication }) => (replication?.matchIndex ?? 0) >= index);
      },
    );
    // No majority of the new voters responds, so the joint configuration stays until they resume.
    const paused = joining.slice(1).map((id) => fleet.node(id).process);
    for (const process of paused) process?.kill('SIGSTOP');
    try {
      const change = fleet.client(...initialMembers).changeMembership(changes, { force: true });
      const ended = change.catch((error: unknown) => error);
      await fleet.waitForStatus(leader, 'is in a joint configuration', ({ membership }) => membership.joint);
      await fleet.kill(leader);
      const error = await ended;
      expect(error).to.be.instanceOf(RaftError).and.to.have.property('outcome', 'unknown');
    } finally {
      for (const process of paused) process?.kill('SIGCONT');
    }

    // A later leader completes the change if it has the entry. Otherwise the change is requested again.
    const administrator = fleet.client(...initialMembers, ...joining);
    const isNew = ({ membership }: NodeStatus): boolean =>
      membership.committed && !membership.joint && membership.members.every(({ id }) => joining.includes(id));
    await until(async () => {
      const status = await administrator.status();
      if (isNew(status)) return true;
      if (status.membership.committed && !status.membership.joint)
        await administrator.changeMembership(changes, { expected: status.membership.index });
      return false;
    }, 'the change is made');
    await Promise.all(initialMembers.filter((id) => id !== leader).map((id) => fleet.removed(id)));
    // The killed leader missed its removal, and learns of it now.
    await fleet.launch(leader);
    await fleet.removed(leader);
    await writes.untilServed();
    await load.more(BETWEEN);
    await load.check();
    await expectAll(fleet, writes, joining);
  });
});
