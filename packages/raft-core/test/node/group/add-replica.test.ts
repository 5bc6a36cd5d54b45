import { expect } from 'chai';
import { describe, it } from 'mocha';
import { GroupRemovedError } from '../../../src/model/errors.js';
import type { AddedReplica, AddReplicaOptions } from '../../../src/node/group/administration.js';
import { add, type Hosts, hosts, id, membersOfX, X } from '../../support/replica-hosts.js';
import { ListApp, watch } from '../../support/snapshot-cluster.js';

const hostOf = (name: string) => ({ id: name, address: `mem:${name}` });

const request = (cluster: Hosts, name: string, options?: AddReplicaOptions): Promise<AddedReplica> =>
  cluster.x('a').addReplica(hostOf(name), options);

const addReplica = async (cluster: Hosts, name: string, options?: AddReplicaOptions): Promise<number> =>
  (await cluster.end(request(cluster, name, options))).replica;

async function leave(cluster: Hosts, name: string): Promise<void> {
  expect(await cluster.change({ type: 'remove', id: id(name) })).to.equal('done');
  await cluster.end(cluster.host(name).removeGroup(X));
}

function untilVotes(cluster: Hosts, member: string): Promise<void> {
  return cluster.until(`${member} votes`, () => {
    const { members, committed } = cluster.x('a').status().membership;
    return committed && members.some((each) => each.id === member && each.role === 'voter');
  });
}

describe('addReplica', () => {
  it('brings a group back to a host any number of times, and the host is known by its plain id', async () => {
    const cluster = await hosts();
    for (const expected of [1, 2]) {
      await leave(cluster, 'c');
      expect(await addReplica(cluster, 'c')).to.equal(expected);
      expect(await cluster.create('c', expected)).to.equal('done');
      await untilVotes(cluster, `c.${expected}`);
      expect(await cluster.change({ type: 'promote', id: id('c') }), 'waiting for the promotion').to.equal('done');
      await cluster.lead('c');
      await cluster.writeText(`led by ${expected}`);
      await cluster.lead('a');
    }
    expect(cluster.apps.get('c')?.state).to.deep.equal(cluster.apps.get('a')?.state);
    await cluster.close();
  });

  it('does not wait for the host, which a later leader promotes', async () => {
    const cluster = await hosts();
    await leave(cluster, 'c');
    await cluster.stop('c');
    const { replica, index } = await cluster.end(request(cluster, 'c'));
    expect(cluster.x('a').status().membership).to.include({ index, committed: true });
    await cluster.lead('b');
    await cluster.start('c');
    await cluster.create('c', replica);
    await untilVotes(cluster, 'c.1');
    await cluster.close();
  });

  it('gives one number to calls that are concurrent or repeated', async () => {
    const cluster = await hosts();
    await leave(cluster, 'c');
    const calls = ['c', 'd', 'c'].map((name) => request(cluster, name));
    expect((await cluster.end(Promise.all(calls))).map(({ replica }) => replica)).to.deep.equal([1, 0, 1]);
    expect(await addReplica(cluster, 'c')).to.equal(1);
    expect(await addReplica(cluster, 'b')).to.equal(0);
    expect(membersOfX(cluster, 'a')).to.deep.equal(['a', 'b', 'c.1', 'd']);
    await cluster.close();
  });

  it('does not respond with a number that is not committed', async () => {
    const cluster = await hosts();
    await leave(cluster, 'c');
    cluster.lose = (_from, _to, { type }) => type === 'append';
    const first = watch(request(cluster, 'c'));
    await cluster.until('c.1 is appended', () => membersOfX(cluster, 'a').includes('c.1'));
    expect(await cluster.outcome(request(cluster, 'c', { timeout: 300 }))).to.equal('DEADLINE_EXCEEDED');
    expect(first.ending).to.equal('open');
    await cluster.close();
  });

  it('gets no response from a leader that is cut off, whose members may be out of date', async () => {
    const cluster = await hosts();
    cluster.cut('a');
    expect(await cluster.outcome(request(cluster, 'c'))).to.not.equal('done');
    await cluster.close();
  });

  it('waits for another change until the caller gives up', async () => {
    const cluster = await hosts();
    const other = watch(cluster.x('a').changeMembership([add('d')]));
    const abort = new AbortController();
    const aborted = watch(request(cluster, 'e', { signal: abort.signal }));
    expect(await cluster.outcome(request(cluster, 'e', { timeout: 1_000 }))).to.equal('DEADLINE_EXCEEDED');
    expect([other.ending, aborted.ending]).to.deep.equal(['open', 'open']);
    abort.abort();
    await cluster.clock.settle();
    expect(aborted.ending).to.equal('ABORTED');
    await cluster.close();
  });

  it('has a way on for a host that has deleted its replica while that was a member', async () => {
    const cluster = await hosts();
    await cluster.comeBack('c', 7);
    await cluster.end(cluster.host('c').removeGroup(X));
    const replica = await addReplica(cluster, 'c');
    const creating = cluster.host('c').createGroup(X, { initial: 'existing', replica, app: new ListApp() });
    const refusal = await cluster.end(creating).catch((error: unknown) => error);
    expect(refusal).to.be.instanceOf(GroupRemovedError).and.include({ replica: 7 });
    expect(String(refusal)).to.include('addReplica with { after: 7 }');
    expect(await cluster.end(request(cluster, 'c', { after: 7 })).catch(String)).to.include('remove c.7 by');
    await cluster.change({ type: 'remove', id: id('c') });
    for (const _ of ['first', 'repeated']) expect(await addReplica(cluster, 'c', { after: 7 })).to.equal(8);
    expect(await cluster.create('c', 8)).to.equal('done');
    await untilVotes(cluster, 'c.8');
    await cluster.close();
  });

  it('never lets a removed group be bootstrapped, or join without a number', async () => {
    const cluster = await hosts();
    await leave(cluster, 'c');
    const replica = await addReplica(cluster, 'c');
    const bootstrap = (options: { replica?: number }): Promise<string> =>
      cluster.outcome(
        cluster.host('c').createGroup(X, { initial: 'new', members: [hostOf('c')], app: new ListApp(), ...options }),
      );
    expect(await bootstrap({})).to.equal('GROUP_REMOVED');
    expect(await bootstrap({ replica })).to.equal('INVALID_ARGUMENT');
    expect(await cluster.create('c', 0)).to.equal('GROUP_REMOVED');
    await cluster.close();
  });

  it('does not reuse a number from an entry that a forced recovery has lost', async () => {
    const cluster = await hosts();
    await cluster.lead('b');
    cluster.cut('a');
    const lost = await cluster.end(cluster.x('b').addReplica(hostOf('d'), { after: 0 }));
    for (const name of 'bc') await cluster.stop(name);
    const { lastIndex, lastTerm, term } = cluster.x('a').status();
    const recovery = { lastIndex, lastTerm, term, removed: [], commands: [] };
    await cluster.end(cluster.host('a').recoverGroup(X, recovery));
    await cluster.leaderOfX();
    expect(await addReplica(cluster, 'd')).to.be.above(lost.replica);
    await cluster.close();
  });

  it('refuses bad input, a follower and a stopped group, and changes nothing', async () => {
    const cluster = await hosts();
    const group = cluster.x('a');
    for (const host of [hostOf('c.1'), hostOf(''), { id: 'c', address: 'mem:z' }, { id: 'd', address: '' }, undefined])
      expect(await cluster.outcome(group.addReplica(host as never)), host?.id).to.equal('INVALID_ARGUMENT');
    for (const after of [-1, 0.5, NaN, 1e15, '1' as never])
      expect(await cluster.outcome(request(cluster, 'd', { after })), String(after)).to.equal('INVALID_ARGUMENT');
    expect(await cluster.outcome(cluster.x('b').addReplica(hostOf('c')))).to.equal('NOT_LEADER');
    expect(membersOfX(cluster, 'a')).to.deep.equal(['a', 'b', 'c']);
    await cluster.close();
    expect(await cluster.outcome(group.addReplica(hostOf('d')))).to.equal('CLOSED');
  });
});
