import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { AbortedError, ClosedError, DeadlineExceededError, InvalidArgumentError } from '../../../src/model/errors.js';
import { ListApp, SnapshotCluster, watch } from '../../support/snapshot-cluster.js';

const payload = new TextEncoder().encode('x');
const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);

describe('waitForLeader', () => {
  let cluster: SnapshotCluster;
  afterEach(() => cluster.close());

  async function settled<T>(call: Promise<T>): Promise<T> {
    const watched = watch(call);
    await cluster.until('the call ends', () => watched.ending !== 'open');
    return call;
  }

  it('resolves on each replica with the elected leader, and at once afterwards', async () => {
    cluster = new SnapshotCluster(['a', 'b', 'c']);
    const { group } = await cluster.start('a');
    const first = group.waitForLeader();
    expect(await errorOf(group.write(payload))).to.include({ code: 'NOT_LEADER' });
    const others = [(await cluster.start('b')).group.waitForLeader(), (await cluster.start('c')).group.waitForLeader()];
    const leaders = await settled(Promise.all([first, ...others]));
    const { id } = await cluster.leader();
    expect(leaders).to.deep.equal([id, id, id]);
    expect(await group.waitForLeader()).to.equal(id);
  });

  it('lets a sole voter write as soon as it resolves', async () => {
    cluster = new SnapshotCluster(['a']);
    const { group } = await cluster.start('a');
    await settled(group.waitForLeader().then(() => group.write(payload)));
    expect(cluster.node('a').app.state).to.have.length(1);
  });

  it('fails at its timeout, its abort, and the close of the node', async () => {
    cluster = new SnapshotCluster(['a', 'b', 'c']);
    const { group } = await cluster.start('a');
    const abort = new AbortController();
    const aborted = errorOf(group.waitForLeader({ signal: abort.signal }));
    const closed = errorOf(group.waitForLeader());
    const late = await settled(errorOf(group.waitForLeader({ timeout: 5000 })));
    expect(late).to.be.instanceOf(DeadlineExceededError).with.property('message').that.includes('a majority');
    abort.abort();
    expect(await aborted).to.be.instanceOf(AbortedError);
    expect(await errorOf(group.waitForLeader({ signal: abort.signal }))).to.be.instanceOf(AbortedError);
    expect(await errorOf(group.waitForLeader({ timeout: NaN }))).to.be.instanceOf(InvalidArgumentError);
    expect(await errorOf(group.waitForLeader(300 as never))).to.be.instanceOf(InvalidArgumentError);
    await cluster.stop('a');
    expect(await closed).to.be.instanceOf(ClosedError);
    expect(await errorOf(group.waitForLeader())).to.be.instanceOf(ClosedError);
  });

  it('fails on a group that has failed, although that knew a leader', async () => {
    cluster = new SnapshotCluster(['a']);
    const app = new ListApp();
    app.beforeApply = () => Promise.reject(new Error('broken'));
    const { group } = await cluster.start('a', { app });
    await settled(errorOf(group.waitForLeader().then(() => group.write(payload))));
    expect(await errorOf(group.waitForLeader())).to.include({ code: 'APP_FAILED', outcome: 'not_applied' });
  });
});
