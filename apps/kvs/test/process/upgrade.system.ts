import { encodeCommand } from '@lolraft/kvs-client/internal';
import { type NodeStatus, nodeId, RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NumberedWrites } from '@lolraft/tool-demo';
import { until, makeLeader } from '@lolraft/tool-process-kit';
import { del } from '../support/requests.js';
import { Fleet } from './support/fleet.js';
import { RecordedLoad } from './support/recorded-load.js';
import { NEXT_VERSION, nextBuild } from './support/next-build.js';

const INITIAL_MEMBERS = ['n1', 'n2', 'n3'];
const BETWEEN = 8;

/** Waits until all nodes agree on a leader, and returns it. */
async function leaderOf(fleet: Fleet, ids: readonly string[]): Promise<string> {
  let statuses: (NodeStatus | undefined)[] = [];
  await until(async () => {
    statuses = await Promise.all(ids.map((id) => fleet.status(id)));
    const [first] = statuses;
    return first?.leader !== undefined && statuses.every((s) => s?.leader === first.leader && s?.term === first.term);
  }, 'all follow one leader');
  return statuses[0]?.leader ?? '';
}

/** Runs a node as another build, while the load goes on. */
async function change(id: string, build: 'this' | 'next', fleet: Fleet, load: RecordedLoad): Promise<void> {
  await fleet.terminate(id);
  fleet.programs.set(id, build === 'next' ? await nextBuild() : undefined);
  await fleet.start(id);
  const { commitIndex } = await fleet.waitForStatus(await leaderOf(fleet, INITIAL_MEMBERS), 'answers', () => true);
  await fleet.waitForStatus(id, 'has caught up', ({ appliedIndex }) => appliedIndex >= commitIndex);
  await load.more(BETWEEN);
}

const failure = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => undefined,
    (error: unknown) => error,
  );

describe('two builds in one cluster', function () {
  this.timeout(300_000);

  it('survive a rolling upgrade, a downgrade, another upgrade and a version raise, under load', async () => {
    await using fleet = await Fleet.bootstrap(INITIAL_MEMBERS);
    await using load = new RecordedLoad(fleet, INITIAL_MEMBERS);
    const writes = new NumberedWrites(fleet.client(...INITIAL_MEMBERS));
    const administrator = fleet.client(...INITIAL_MEMBERS);
    await writes.many(BETWEEN, 3);

    // Upgrade some nodes, and then all, the leader last.
    const old = await leaderOf(fleet, INITIAL_MEMBERS);
    for (const id of [...INITIAL_MEMBERS.filter((each) => each !== old), old]) await change(id, 'next', fleet, load);
    const { build } = await fleet.waitForStatus(
      'n1',
      'is the next build',
      (status) => status.build?.versions.max === NEXT_VERSION,
    );
    expect(build?.version).to.match(/^next-/);
    await writes.many(BETWEEN, 3);
    // Downgrade: the older build can read all that was written, and can lead nodes of the newer one.
    await change(old, 'this', fleet, load);
    await makeLeader(administrator, nodeId(old));
    await writes.many(BETWEEN, 3);
    const early = await failure(administrator.raiseClusterVersion(NEXT_VERSION));
    expect(early).to.include({ code: 'CLUSTER_VERSION', outcome: 'not_applied' });
    await change(old, 'next', fleet, load);

    // A kind of command that is new to the next build waits for the raise, on whichever node it comes in.
    const guarded = encodeCommand({
      type: 'guarded',
      guard: { name: 'nightly', token: 1 },
      change: del('none'),
    });
    expect(await failure(administrator.write(guarded))).to.include({ code: 'CLUSTER_VERSION', outcome: 'not_applied' });
    const leader = await leaderOf(fleet, INITIAL_MEMBERS);
    const [last = '', other = ''] = INITIAL_MEMBERS.filter((id) => id !== leader);
    await until(async () => {
      const error = await failure(administrator.raiseClusterVersion(NEXT_VERSION));
      if (error !== undefined && !(error instanceof RaftError && error.code === 'CLUSTER_VERSION')) throw error;
      return error === undefined;
    }, 'the version is raised once the leader has met all of them');
    for (const id of INITIAL_MEMBERS)
      await fleet.waitForStatus(id, 'has the next version', ({ clusterVersion }) => clusterVersion === NEXT_VERSION);
    expect(await failure(administrator.write(guarded))).to.equal(undefined);
    // The new leader begins its term with an entry that only the next build knows.
    await makeLeader(administrator, nodeId(other));
    await writes.many(BETWEEN, 3);
    await load.more(BETWEEN);

    // A downgrade is now impossible: the older build does not start.
    await fleet.terminate(last);
    fleet.programs.delete(last);
    const refused = await fleet.launch(last);
    await until(() => refused.exit !== undefined, 'the older build ends');
    expect(refused.exit?.code).to.equal(1);
    expect(fleet.log(last).slice(-2_000)).to.match(/"code":"UNKNOWN_ENTRY".*newer build/);
    fleet.programs.set(last, await nextBuild());
    await fleet.start(last);

    // Nor does it join: it learns of the version, stops, and gets no vote.
    const { address } = await fleet.join('m1', INITIAL_MEMBERS);
    const late = await failure(
      administrator.changeMembership([{ type: 'add', id: nodeId('m1'), address, role: 'voter' }]),
    );
    expect(late).to.include({ code: 'CLUSTER_VERSION' });
    const { process } = fleet.node('m1');
    await until(
      () => process?.exit !== undefined,
      () => `m1 stops:\n${fleet.log('m1').slice(-2_000)}`,
    );
    expect(fleet.log('m1')).to.match(/UNKNOWN_ENTRY/);
    const { membership } = await administrator.status();
    expect(membership.members.find(({ id }) => id === 'm1')?.role).to.equal('learner');

    await load.more(BETWEEN);
    await load.check();
    for (const id of INITIAL_MEMBERS)
      expect(await writes.problemOn(fleet.transport, fleet.node(id).address, false), id).to.equal(undefined);
  });
});
