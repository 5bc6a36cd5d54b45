import { type MemberChange, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { NumberedWrites, put } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { withBucket } from '../support/bucket.js';
import { Fleet } from '../support/fleet.js';
import { retryUnavailable, LARGE_VALUE } from '../support/processes.js';
import { bytesServed, bytesWritten, withEnvironment } from '../support/resources.js';

const LARGE_COUNT = 4;
/** The log is compacted beyond this index. All large values come before it. */
const COMPACTED = 15;
const INITIAL_MEMBERS = ['n1', 'n2', 'n3'];

/** The work of the other nodes while an empty node caught up. */
interface CatchUp {
  readonly what: string;
  /** The bytes that they wrote to files and sockets, if the system counts them. */
  readonly written: number | undefined;
  /** The snapshot bytes that they report as sent. */
  readonly served: number;
  /** The size of the installed snapshot. */
  readonly size: number;
}

/** A cluster with a large state, whose log begins at a snapshot. */
class Scene {
  readonly fleet: Fleet;
  readonly writes: NumberedWrites;

  private constructor(fleet: Fleet) {
    this.fleet = fleet;
    this.writes = new NumberedWrites(fleet.client(...INITIAL_MEMBERS));
  }

  static async create(): Promise<Scene> {
    const scene = new Scene(await Fleet.bootstrap(INITIAL_MEMBERS));
    const { fleet, writes } = scene;
    const client = fleet.client(...INITIAL_MEMBERS);
    for (let n = 0; n < LARGE_COUNT; n++) await put(client, `large${n}`, LARGE_VALUE, { idempotent: true });
    await writes.many(25, 5);
    for (const id of INITIAL_MEMBERS) {
      await fleet.waitForStatus(id, 'has all', (status) => status.appliedIndex >= writes.lastIndex);
      await retryUnavailable(() => client.takeSnapshot(fleet.node(id).address));
      await fleet.waitForStatus(id, 'has compacted', (status) => status.firstIndex > COMPACTED);
    }
    return scene;
  }

  /** Adds an empty node by this change, and returns what that cost the others. */
  async admit(what: string, id: string, others: readonly string[], change: MemberChange): Promise<CatchUp> {
    const { fleet, writes } = this;
    const processes = others.map((other) => fleet.node(other).process?.pid);
    const served = (): number => others.reduce((sum, other) => sum + bytesServed(fleet.log(other)), 0);
    const before = { written: processes.map(bytesWritten), served: served() };
    await fleet.client(...others).changeMembership([change]);
    const status = await fleet.waitForStatus(
      id,
      'has caught up',
      ({ appliedIndex }) => appliedIndex >= writes.lastIndex,
    );
    expect(status.firstIndex, 'its log begins at a snapshot').to.be.above(COMPACTED);
    expect(status.membership.members.find((member) => member.id === id)).to.include({
      role: 'voter',
      store: status.storeId,
    });
    const after = processes.map(bytesWritten);
    const problem = await writes.problemOn(fleet.transport, fleet.node(id).address, false);
    expect(problem, what).to.equal(undefined);
    const size = Number([...fleet.log(id).matchAll(/"size":(\d+),"msg":"snapshot installed"/g)].at(-1)?.[1]);
    expect(size, 'it has installed the large state').to.be.above(LARGE_COUNT * LARGE_VALUE.length);
    const deltas = after.map((end, i) => (end ?? NaN) - (before.written[i] ?? NaN));
    return {
      what,
      written: after.includes(undefined) ? undefined : deltas.reduce((sum, delta) => sum + delta),
      served: served() - before.served,
      size,
    };
  }
}

/** One node loses its disk and returns under its id, another is replaced under a new id, and then a fourth joins. */
async function admitThree(): Promise<CatchUp[]> {
  const scene = await Scene.create();
  await using fleet = scene.fleet;
  const { leader } = await fleet.client(...INITIAL_MEMBERS).status();
  const [lost = '', replaced = ''] = INITIAL_MEMBERS.filter((id) => id !== leader);

  await fleet.terminate(lost);
  fleet.wipe(lost);
  const rest = INITIAL_MEMBERS.filter((id) => id !== lost);
  const renewal = scene.admit('renewed', lost, rest, { type: 'renew', id: nodeId(lost) });
  await until(
    async () =>
      (await fleet.status(leader ?? ''))?.membership.members.some(
        ({ id, role }) => id === lost && role === 'learner',
      ) === true,
    'the renewal has begun',
  );
  await fleet.start(lost);
  const catchUps = [await renewal];

  const next = await fleet.join('m1', rest);
  const by = { id: nodeId('m1'), address: next.address };
  catchUps.push(await scene.admit('replaced', 'm1', INITIAL_MEMBERS, { type: 'replace', id: nodeId(replaced), by }));
  await fleet.removed(replaced);

  const { address } = await fleet.join('m2', ['m1']);
  const now = [...INITIAL_MEMBERS.filter((id) => id !== replaced), 'm1'];
  const add: MemberChange = { type: 'add', id: nodeId('m2'), address, role: 'voter' };
  catchUps.push(await scene.admit('joined', 'm2', now, add));
  return catchUps;
}

describe('empty nodes in a cluster whose log begins at a snapshot', function () {
  this.timeout(300_000);
  let restore: () => void;
  beforeEach(() => {
    restore = withEnvironment({ KVS_SNAPSHOT_TRAILING: '10', KVS_LOG_LEVEL: 'debug', KVS_AUTO_RENEW: 'false' });
  });
  afterEach(() => {
    restore();
  });

  it('read the snapshot from the shared bucket, so no node sends it', async () => {
    for (const { what, served, size, written } of await withBucket(admitThree)) {
      expect(served, what).to.equal(0);
      if (written !== undefined) expect(written, `${what}, with ${size} bytes`).to.be.below(size / 4);
    }
  });

  it('get the snapshot from the leader if each node has its own folder', async () => {
    for (const { what, served, size } of await admitThree()) expect(served, what).to.be.at.least(size);
  });
});
