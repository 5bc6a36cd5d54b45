import { expect } from 'chai';
import { describe, it } from 'mocha';
import { encodeConfiguration, findMember } from '../../../src/model/configuration.js';
import { EntryBatch } from '../../../src/model/entry-batch.js';
import { EntryKind } from '../../../src/model/entry.js';
import { RaftError } from '../../../src/model/errors.js';
import { groupId, nodeId } from '../../../src/model/ids.js';
import type { MemberChange } from '../../../src/model/membership.js';
import type { PeerMessage } from '../../../src/model/messages.js';
import { bootstrapConfiguration } from '../../../src/node/bootstrap/bootstrap.js';
import { peerIdentity } from '../../support/test-transport.js';
import { ListApp, SnapshotCluster, type SnapshotNode, type NodeSettings } from '../../support/snapshot-cluster.js';
import { hold } from '../../support/snapshot-trial.js';

const payload = new TextEncoder().encode('x');

/** Tracks a call's result: its value, or its error code and outcome. */
function watch(call: Promise<unknown>): { ending: unknown } {
  const watched: { ending: unknown } = { ending: 'open' };
  call.then(
    (value) => {
      watched.ending = value;
    },
    (error: unknown) => {
      watched.ending = error instanceof RaftError ? `${error.code} ${error.outcome}` : error;
    },
  );
  return watched;
}

const ids = ['a', 'b', 'c'];
const remove = (id: string): MemberChange => ({ type: 'remove', id: nodeId(id) });
const learn = (id: string): MemberChange => ({ type: 'add', id: nodeId(id), address: `mem:${id}`, role: 'learner' });

async function up(
  settings: NodeSettings = {},
): Promise<{ cluster: SnapshotCluster; leader: SnapshotNode; others: SnapshotNode[] }> {
  const cluster = new SnapshotCluster(ids, settings);
  const leader = await cluster.up();
  const others = [...cluster.nodes.values()].filter((node) => node !== leader);
  return { cluster, leader, others };
}

/** Drops all messages of this type from now on. */
function lose(cluster: SnapshotCluster, type: PeerMessage['type']): void {
  cluster.lose = (_from, _to, message) => message.type === type;
}

const other = ([first]: readonly SnapshotNode[]): SnapshotNode => {
  if (first === undefined) throw new Error('no other node');
  return first;
};

const rolesOf = (cluster: SnapshotCluster): string[] =>
  [...cluster.nodes.values()].filter(({ host }) => host !== undefined).map(({ group }) => group.status().role);

describe('a change of membership', () => {
  it('resolves with the index of its configuration once that is committed', async () => {
    const { cluster, leader } = await up();
    await cluster.join('d');
    const call = watch(leader.group.changeMembership([learn('d')]));
    await cluster.clock.settle();
    const { configuration, index } = leader.group.consensusState.configurations.current;
    expect(configuration.learners.map(({ id }) => id)).to.deep.equal(['d']);
    expect((call.ending as { index: number }).index).to.be.at.most(index);
    await cluster.close();
  });

  it('that is refused says why', async () => {
    const { cluster, leader, others } = await up();
    const calls = [
      watch(leader.group.changeMembership([remove('x')])),
      watch(leader.group.changeMembership([learn('d')], { expected: 0 })),
      watch(other(others).group.changeMembership([learn('d')])),
    ];
    await cluster.clock.settle();
    expect(calls.map(({ ending }) => ending)).to.deep.equal([
      'INVALID_ARGUMENT not_applied',
      'CONFIGURATION_CHANGED not_applied',
      'NOT_LEADER not_applied',
    ]);
    await cluster.close();
  });

  it('has no effect if it is cancelled before it starts', async () => {
    const { cluster, leader } = await up();
    const { lastIndex } = leader.group.consensusState.log;
    const calls = [
      watch(leader.group.changeMembership([learn('d')], { signal: AbortSignal.abort() })),
      watch(leader.group.changeMembership([learn('d')], { timeout: 0 })),
      watch(leader.group.transferLeadership(undefined, { signal: AbortSignal.abort() })),
      watch(leader.group.transferLeadership(undefined, { timeout: -1 })),
    ];
    await cluster.clock.settle();
    expect(calls.map(({ ending }) => ending)).to.deep.equal([
      'ABORTED not_applied',
      'DEADLINE_EXCEEDED not_applied',
      'ABORTED not_applied',
      'DEADLINE_EXCEEDED not_applied',
    ]);
    expect(leader.group.consensusState.log.lastIndex).to.equal(lastIndex);
    expect(leader.group.consensusState.leadership?.transfer).to.equal(undefined);
    await cluster.close();
  });

  it('continues after its caller has gone', async () => {
    for (const how of ['signal', 'timeout'] as const) {
      const { cluster, leader } = await up();
      const stop = new AbortController();
      lose(cluster, 'appendReply');
      const call = watch(
        leader.group.changeMembership([learn('d')], how === 'signal' ? { signal: stop.signal } : { timeout: 100 }),
      );
      await cluster.clock.settle();
      if (how === 'signal') stop.abort();
      else await cluster.clock.advance(150);
      await cluster.clock.settle();
      expect(call.ending).to.equal(how === 'signal' ? 'ABORTED unknown' : 'DEADLINE_EXCEEDED unknown');
      cluster.lose = () => false;
      await cluster.until('d is a learner', () => leader.group.consensusState.leadership?.change === undefined);
      expect(leader.group.consensusState.configuration.learners.map(({ id }) => id)).to.deep.equal(['d']);
      await cluster.close();
    }
  });

  describe('that waits for a member at a wrong address', () => {
    const id = nodeId('d');
    const add = (address: string): MemberChange => ({ type: 'add', id, address, role: 'voter' });

    async function waiting() {
      const { cluster, leader } = await up();
      const caller = new AbortController();
      watch(leader.group.changeMembership([add('mem:wrong')], { signal: caller.signal, timeout: 1_000 }));
      await cluster.clock.advance(100);
      const change = async (each: MemberChange): Promise<unknown> => {
        const call = watch(leader.group.changeMembership([each]));
        await cluster.until('the change ends', () => call.ending !== 'open');
        return call.ending;
      };
      return { cluster, state: leader.group.consensusState, caller, change };
    }

    it('keeps other changes out while its caller waits', async () => {
      const { cluster, change } = await waiting();
      expect(await change(remove('d'))).to.equal('CHANGE_IN_PROGRESS not_applied');
      await cluster.close();
    });

    it('is corrected by a move after its deadline, and can be repeated', async () => {
      const { cluster, state, change } = await waiting();
      await cluster.clock.advance(1_000);
      expect(await change({ type: 'move', id, address: 'mem:d' })).to.have.property('index');
      await cluster.join('d');
      expect(await change(add('mem:d'))).to.have.property('index');
      expect(state.configuration.voters.at(-1)).to.include({ id, address: 'mem:d' });
      await cluster.close();
    });

    it('is taken back by a removal after its caller has aborted it', async () => {
      const { cluster, state, caller, change } = await waiting();
      caller.abort();
      expect(await change(remove('d'))).to.have.property('index');
      expect(state.configuration.learners).to.deep.equal([]);
      await cluster.close();
    });

    it('is not ended by a change that is refused', async () => {
      const { cluster, state, caller, change } = await waiting();
      caller.abort();
      expect(await change(remove('x'))).to.equal('INVALID_ARGUMENT not_applied');
      await cluster.join('d');
      await cluster.until('d votes', () => state.configuration.voters.length === 4);
      await cluster.close();
    });
  });

  it('moves a member that was found at the address of another one', async () => {
    const { cluster, leader, others } = await up();
    const { id } = other(others);
    const address = `mem:${others[1]?.id}`;
    leader.handlers?.onFound?.(id, address);
    const { consensusState } = leader.group;
    await cluster.until('it is moved', () => findMember(consensusState.configuration, id)?.address === address);
    await cluster.close();
  });

  it('has an unknown outcome if leadership is lost or the node closes', async () => {
    const { cluster, leader, others } = await up();
    lose(cluster, 'appendReply');
    const lost = watch(leader.group.changeMembership([learn('d')]));
    await cluster.clock.settle();
    cluster.cut(leader.id);
    await cluster.until('the leader steps down', () => leader.group.status().role !== 'leader');
    expect(lost.ending).to.equal('LEADERSHIP_LOST unknown');
    cluster.lose = () => false;
    await cluster.until('another leads', () => others.some(({ group }) => group.status().role === 'leader'));
    await cluster.clock.advance(500);
    const next = others.find(({ group }) => group.status().role === 'leader');
    lose(cluster, 'appendReply');
    const closed = watch(next?.group.changeMembership([learn('e')]) ?? Promise.reject(new Error('no leader')));
    await cluster.clock.settle();
    await cluster.close();
    expect(closed.ending).to.equal('CLOSED unknown');
  });

  it('that removes the leader fails queued writes as not applied, reports why the group stopped, and lets the others continue', async () => {
    const { cluster, leader } = await up();
    const call = watch(leader.group.changeMembership([remove(leader.id)]));
    const write = watch(leader.group.write(payload));
    await cluster.until('it has stopped', () => leader.group.failure !== undefined);
    expect(leader.group.failure?.code).to.equal('REMOVED');
    expect(leader.events).to.include('stopped REMOVED');
    expect(call.ending).to.have.property('index');
    expect(write.ending, 'it was taken on before').to.have.property('index');
    const after = [
      watch(leader.group.write(payload)),
      watch(leader.group.changeMembership([learn('d')])),
      watch(leader.group.transferLeadership()),
    ];
    await cluster.clock.settle();
    for (const { ending } of after) expect(ending).to.equal('REMOVED not_applied');
    const sent = (): number =>
      cluster.sent.filter(({ from, message }) => from === leader.id && message.type !== 'hostBeat').length;
    const before = sent();
    await cluster.clock.advance(5_000);
    expect(sent()).to.equal(before);
    expect(rolesOf(cluster).filter((role) => role === 'leader')).to.have.length(1);
    await cluster.close();
  });

  it('lets a removed member apply all committed entries before it stops', async () => {
    const { cluster, leader, others } = await up();
    const last = other(others);
    let go = (): void => undefined;
    const busy = new Promise<void>((resolve) => {
      go = resolve;
    });
    last.app.beforeApply = () => busy;
    await cluster.write(leader, 'x');
    const call = watch(leader.group.changeMembership([remove(last.id)]));
    await cluster.until('its core has stopped', () => last.group.consensusState.stopped);
    expect(call.ending).to.have.property('index');
    await cluster.clock.settle();
    expect(last.group.failure, 'x is not applied yet').to.equal(undefined);
    go();
    await cluster.until('it has stopped', () => last.group.failure !== undefined);
    expect(last.app.state.map((line) => line.split(':')[1])).to.deep.equal(['x']);
    await cluster.close();
  });

  it('keeps a removed member that still applies from giving an older snapshot than the one it has taken', async () => {
    const { cluster, leader, others } = await up();
    const last = other(others);
    const snapshotAfter = async (command: string) => {
      await cluster.write(leader, command);
      await cluster.until('it has applied it', () => last.app.state.at(-1)?.endsWith(command) === true);
      return watch(last.group.takeSnapshot());
    };
    const older = await snapshotAfter('x');
    await cluster.until('the older snapshot', () => older.ending !== 'open');
    const commit = hold(last, 'commit');
    const newer = await snapshotAfter('y');
    await cluster.until('the newer snapshot is being stored', () => commit.waiting > 0);
    let go = (): void => undefined;
    const busy = new Promise<void>((resolve) => {
      go = resolve;
    });
    last.app.beforeApply = () => busy;
    await cluster.write(leader, 'z');
    watch(leader.group.changeMembership([remove(last.id)]));
    await cluster.until('its core has stopped', () => last.group.consensusState.stopped);
    commit.release();
    await cluster.until('the newer snapshot', () => newer.ending !== 'open');
    expect(newer.ending).to.have.property('index').above(last.group.consensusState.snapshot.index);
    expect(last.group.failure, 'z is not applied yet').to.equal(undefined);
    expect(() => last.group.readSnapshot(new AbortController().signal))
      .to.throw(RaftError)
      .that.includes({ code: 'REMOVED', outcome: 'not_applied' });
    go();
    await cluster.close();
  });

  it('stops a member that is removed during a snapshot fetch, even if its app is waiting', async () => {
    const { cluster, leader, others } = await up();
    const last = other(others);
    cluster.cut(last.id);
    await cluster.write(leader, 'x', 'y');
    leader.group.tuneCompaction({ trailingEntries: 0 });
    const taken = watch(leader.group.takeSnapshot());
    await cluster.until('a snapshot', () => taken.ending !== 'open');
    // Chunks are dropped, so the member keeps requesting them.
    cluster.heal();
    cluster.lose = (_from, _to, message) => message.type === 'snapshotChunk';
    await cluster.until('it fetches', () => last.group.consensusState.fetching !== undefined);
    const call = watch(leader.group.changeMembership([remove(last.id)]));
    await cluster.until('it is removed', () => call.ending !== 'open');
    cluster.lose = () => false;
    await cluster.until('it has stopped', () => last.group.failure !== undefined);
    expect(last.group.failure?.code).to.equal('REMOVED');
    await cluster.close();
  });
});

describe('a transfer of leadership', () => {
  it('to the present leader succeeds and changes nothing, unless that is handing over', async () => {
    let prepared = 0;
    const cluster = new SnapshotCluster(ids);
    for (const id of ids)
      await cluster.start(id, { app: Object.assign(new ListApp(), { prepareHandover: () => void (prepared += 1) }) });
    const leader = await cluster.leader();
    const { term } = leader.group.status();
    expect(await leader.group.transferLeadership(leader.id)).to.deep.equal({ leader: leader.id, term });
    expect([prepared, leader.group.consensusState.leadership?.transfer]).to.deep.equal([0, undefined]);

    lose(cluster, 'timeoutNow');
    watch(leader.group.transferLeadership());
    await cluster.clock.settle();
    const during = watch(leader.group.transferLeadership(leader.id));
    await cluster.clock.settle();
    expect(during.ending).to.equal('CHANGE_IN_PROGRESS not_applied');
    await cluster.close();
  });

  it('is done when the target leads', async () => {
    const { cluster, leader, others } = await up();
    const target = other(others);
    const { term } = leader.group.status();
    const call = watch(leader.group.transferLeadership(target.id));
    await cluster.clock.settle();
    expect(call.ending).to.deep.equal({ leader: target.id, term: term + 1 });
    const anyone = watch(target.group.transferLeadership());
    await cluster.clock.settle();
    expect(anyone.ending).to.have.property('term', term + 2);
    await cluster.close();
  });

  it('that fails is settled after an election timeout, and queued writes then proceed', async () => {
    const { cluster, leader, others } = await up();
    lose(cluster, 'timeoutNow');
    const call = watch(leader.group.transferLeadership(other(others).id));
    const write = watch(leader.group.write(payload));
    await cluster.clock.advance(450);
    expect([call.ending, write.ending]).to.deep.equal(['open', 'open']);
    await cluster.clock.advance(100);
    expect(call.ending).to.equal('TRANSFER_FAILED not_applied');
    await cluster.clock.settle();
    expect(write.ending).to.have.property('index');
    await cluster.close();
  });

  it('that succeeds redirects queued writes to the next leader', async () => {
    const { cluster, leader, others } = await up();
    const call = watch(leader.group.transferLeadership(other(others).id));
    const write = watch(leader.group.write(payload));
    await cluster.clock.settle();
    expect(call.ending).to.have.property('leader', other(others).id);
    expect(write.ending).to.equal('NOT_LEADER not_applied');
    await cluster.close();
  });

  it('is settled by the next leader, even if that is the same node', async () => {
    for (const next of ['another', 'the same']) {
      const { cluster, leader, others } = await up({ rest: false });
      const [target, third] = others;
      if (target === undefined || third === undefined) throw new Error('three nodes');
      const heir = next === 'another' ? third.id : leader.id;
      cluster.lose = (from, _to, { type }) => type === 'timeoutNow' || (type === 'preVoteRequest' && from !== heir);
      const call = watch(leader.group.transferLeadership(target.id));
      await cluster.clock.settle();
      cluster.cut(leader.id);
      await cluster.until('it has stepped down', () => leader.group.status().role !== 'leader');
      expect(call.ending).to.equal('open');
      cluster.heal();
      await cluster.until('there is a leader again', () => leader.group.status().leader === heir);
      expect(call.ending, next).to.equal('TRANSFER_FAILED not_applied');
      await cluster.close();
    }
  });

  it('fails when the node closes', async () => {
    const { cluster, leader, others } = await up();
    lose(cluster, 'timeoutNow');
    const call = watch(leader.group.transferLeadership(other(others).id));
    await cluster.clock.settle();
    await cluster.stop(leader.id);
    expect(call.ending).to.equal('CLOSED not_applied');
    await cluster.close();
  });

  it('has a default timeout in case no leader is elected', async () => {
    const { cluster, leader, others } = await up({ rest: false });
    for (const { id } of others) cluster.cuts.add(`${leader.id}>${id}`).add(`${id}>${leader.id}`);
    const call = watch(leader.group.transferLeadership());
    await cluster.clock.advance(5_000);
    expect(leader.group.status().role, 'it has lost its quorum').to.not.equal('leader');
    await cluster.clock.advance(5_000);
    expect(call.ending).to.equal('DEADLINE_EXCEEDED unknown');
    await cluster.close();
  });

  it('fails when the target goes down', async () => {
    const { cluster, leader, others } = await up();
    lose(cluster, 'timeoutNow');
    const call = watch(leader.group.transferLeadership(other(others).id));
    await cluster.clock.settle();
    await cluster.stop(other(others).id);
    expect(call.ending).to.equal('TRANSFER_FAILED not_applied');
    const write = watch(leader.group.write(payload));
    await cluster.clock.settle();
    expect(write.ending, 'nothing waits for it any longer').to.have.property('index');
    await cluster.close();
  });
});

describe('shutdown', () => {
  it('transfers leadership first, so that no election timeout is needed', async () => {
    const { cluster, leader, others } = await up();
    const { term } = leader.group.status();
    const before = cluster.clock.now();
    const down = watch(leader.host?.shutdown() ?? Promise.reject(new Error('no host')));
    await cluster.clock.settle();
    expect(down.ending).to.equal(undefined);
    expect(cluster.clock.now(), 'no time has passed').to.equal(before);
    expect(others.map(({ group }) => group.status().term)).to.deep.equal([term + 1, term + 1]);
    expect(others.filter(({ group }) => group.status().role === 'leader')).to.have.length(1);
    leader.host = undefined;
    await cluster.close();
  });

  it('stores the idle time of the only voter, so that log time goes on after a restart', async () => {
    const cluster = new SnapshotCluster(['a']);
    const node = await cluster.up();
    await cluster.clock.advance(60_000);
    const { lastIndex } = node.group.status();
    for (let i = 0; i < 2; i++) {
      const done = watch(node.host?.handOver() ?? Promise.reject(new Error('no host')));
      await cluster.clock.settle();
      expect(done.ending).to.equal(undefined);
    }
    expect(node.group.status().lastIndex, 'one entry, despite repeated requests').to.equal(lastIndex + 1);
    await cluster.stop('a');
    await cluster.start('a');
    expect((await cluster.leader()).group.consensusState.log.lastTime).to.be.at.least(60_000);
    await cluster.close();
  });

  it('can transfer leadership separately, after which the node continues as a follower', async () => {
    const { cluster, leader, others } = await up();
    const under = watch(leader.group.write(payload));
    await cluster.clock.settle();
    const done = watch(leader.host?.handOver() ?? Promise.reject(new Error('no host')));
    // The write is compared first, and followers learn of a commit with a delay.
    await cluster.clock.advance(50);
    expect(done.ending).to.equal(undefined);
    expect(under.ending).to.have.property('index');
    expect(leader.group.failure).to.equal(undefined);
    expect(leader.group.status()).to.include({ role: 'follower' });
    expect(others.map(({ id }) => id)).to.include(leader.group.status().leader);
    await cluster.close();
  });

  it('called twice waits for the same completion', async () => {
    const { cluster, leader, others } = await up();
    const { host } = leader;
    if (host === undefined) throw new Error('no host');
    lose(cluster, 'timeoutNow');
    const calls = [watch(host.shutdown()), watch(host.shutdown()), watch(host[Symbol.asyncDispose]())];
    await cluster.clock.advance(200);
    expect(calls.map(({ ending }) => ending)).to.deep.equal(['open', 'open', 'open']);
    expect(leader.group.failure, 'the transfer still has time').to.equal(undefined);
    await cluster.clock.advance(400);
    expect(calls.map(({ ending }) => ending)).to.deep.equal([undefined, undefined, undefined]);
    expect(others.every(({ group }) => group.failure === undefined)).to.equal(true);
    leader.host = undefined;
    await cluster.close();
  });

  it('does not wait if no voter could take over, and is cut short by close', async () => {
    const { cluster, leader, others } = await up();
    for (const { id } of others) await cluster.stop(id);
    await cluster.clock.advance(450);
    const alone = watch(leader.host?.shutdown() ?? Promise.reject(new Error('no host')));
    await cluster.clock.settle();
    expect(alone.ending).to.equal(undefined);

    const second = await up();
    const { host } = second.leader;
    if (host === undefined) throw new Error('no host');
    lose(second.cluster, 'timeoutNow');
    const shutdown = watch(host.shutdown());
    const close = watch(host.close());
    await second.cluster.clock.settle();
    expect([shutdown.ending, close.ending]).to.deep.equal([undefined, undefined]);
    const again = watch(host.shutdown());
    await second.cluster.clock.settle();
    expect(again.ending).to.equal(undefined);
    second.leader.host = undefined;
    await second.cluster.close();
    expect(second.cluster.clock.timers).to.equal(0);
  });

  it('tries the next voter if the first is stopping too, and does not wait once all are gone', async () => {
    const { cluster, leader, others } = await up();
    const before = cluster.clock.now();
    lose(cluster, 'timeoutNow');
    const down = watch(leader.host?.shutdown() ?? Promise.reject(new Error('no host')));
    await cluster.clock.settle();
    expect(down.ending).to.equal('open');
    const firstTarget = leader.group.consensusState.leadership?.transfer?.target;
    const next = others.find(({ id }) => id !== firstTarget);
    cluster.lose = () => false;
    await cluster.stop(firstTarget ?? '');
    await cluster.clock.settle();
    expect(down.ending).to.equal(undefined);
    expect(next?.group.status().role).to.equal('leader');
    expect(cluster.clock.now(), 'no time has passed').to.equal(before);
    leader.host = undefined;
    await cluster.close();

    const all = await up();
    lose(all.cluster, 'timeoutNow');
    const last = watch(all.leader.host?.shutdown() ?? Promise.reject(new Error('no host')));
    await all.cluster.clock.settle();
    for (const { id } of all.others) await all.cluster.stop(id);
    await all.cluster.clock.settle();
    expect(last.ending).to.equal(undefined);
    all.leader.host = undefined;
    await all.cluster.close();
  });

  it('flushes the final message of a leader that was removed in the same turn', async () => {
    const { cluster, leader, others } = await up();
    const before = cluster.clock.now();
    const { host } = leader;
    const closed: Promise<void>[] = [];
    host?.events.on('stopped', () => closed.push(host.close()));
    const call = watch(leader.group.changeMembership([remove(leader.id)]));
    await cluster.clock.settle();
    await Promise.all(closed);
    await cluster.clock.settle();
    expect(call.ending).to.have.property('index');
    expect(closed).to.have.lengthOf(1);
    expect(others.filter(({ group }) => group.status().role === 'leader')).to.have.lengthOf(1);
    expect(cluster.clock.now(), 'nobody waited for a timeout').to.equal(before);
    leader.host = undefined;
    await cluster.close();
  });

  it('of a follower, or of a cluster of one, is a close', async () => {
    const { cluster, others } = await up();
    const follower = other(others);
    const down = watch(follower.host?.shutdown() ?? Promise.reject(new Error('no host')));
    const single = new SnapshotCluster(['a']);
    const only = await single.up();
    const alone = watch(only.host?.shutdown() ?? Promise.reject(new Error('no host')));
    await cluster.clock.settle();
    await single.clock.settle();
    expect([down.ending, alone.ending]).to.deep.equal([undefined, undefined]);
    follower.host = undefined;
    await cluster.close();
  });
});

describe('joining', () => {
  it('a node that is added gets the log, applies it, and votes', async () => {
    const { cluster, leader } = await up();
    await cluster.write(leader, 'x', 'y');
    const d = await cluster.join('d');
    expect(d.group.status()).to.include({ role: 'follower', term: 0 });
    expect(d.group.status().membership.members, 'it does not bootstrap, despite initial members').to.deep.equal([]);
    const call = watch(
      leader.group.changeMembership([{ type: 'add', id: nodeId('d'), address: 'mem:d', role: 'voter' }]),
    );
    await cluster.until('it is added', () => call.ending !== 'open');
    await cluster.clock.advance(300);
    expect(d.app.state.map((line) => line.split(':')[1])).to.deep.equal(['x', 'y']);
    expect(d.group.consensusState.configuration.voters.map(({ id }) => id)).to.include('d');
    await cluster.stop('d');
    await cluster.start('d', { initial: 'existing' });
    await cluster.clock.advance(1_000);
    expect(
      d.app.state.map((line) => line.split(':')[1]),
      'and starts again',
    ).to.deep.equal(['x', 'y']);
    await cluster.close();
  });

  it('a node that crashes between binding its store and its first write joins at the next start, without bootstrapping', async () => {
    const cluster = new SnapshotCluster(ids);
    const leader = await cluster.up();
    const nodes = cluster.nodes;
    let failing = true;
    const joining = cluster.join('d').catch((error: unknown) => error);
    const d = nodes.get('d');
    if (d === undefined) throw new Error('d is there');
    d.storage.before = () => (failing ? Promise.reject(new Error('the power fails')) : undefined);
    await cluster.clock.settle();
    expect(await joining).to.be.instanceOf(Error);
    expect(d.storage.groups.size).to.equal(0);
    failing = false;
    await cluster.join('d');
    const call = watch(leader.group.changeMembership([learn('d')]));
    await cluster.until('it is added', () => call.ending !== 'open');
    await cluster.clock.advance(300);
    expect(d.group.status().term).to.equal(leader.group.status().term);
    await cluster.close();
  });

  it('S8: takes no snapshot before it knows a configuration', async () => {
    const cluster = new SnapshotCluster(ids);
    const d = await cluster.join('d');
    const receive = async (index: number, kind: EntryKind, bytes: Uint8Array): Promise<void> => {
      const entries = EntryBatch.pack(index, 1, 0, [{ kind, session: 0, sequence: 0, payload: bytes }]);
      const prev = { prevIndex: index - 1, prevTerm: index === 1 ? 0 : 1 };
      const message: PeerMessage = { type: 'append', term: 1, ...prev, commit: index, entries };
      d.handlers?.onMessages(peerIdentity('b'), [{ group: d.group.id, message }]);
      await cluster.clock.settle();
    };
    await receive(1, EntryKind.Command, payload);
    expect(d.app.state).to.deep.equal(['1:x']);
    // The change that added the node may be lost, so the call fails instead of waiting.
    const early = watch(d.group.takeSnapshot());
    await cluster.clock.advance(1_000);
    expect(early.ending).to.equal('UNAVAILABLE not_applied');
    expect(d.group.consensusState.snapshot.index).to.equal(0);
    const configuration = bootstrapConfiguration(ids.map((id) => ({ id, address: `mem:${id}` })));
    await receive(2, EntryKind.Configuration, encodeConfiguration(configuration));
    const taken = watch(d.group.takeSnapshot());
    await cluster.until('it is taken', () => taken.ending !== 'open');
    expect(taken.ending).to.include({ index: 2 });
    expect(d.group.consensusState.snapshot).to.deep.include({ index: 2, configuration, configurationIndex: 2 });
    await cluster.close();
  });

  it('a directory that has lost a group, including its votes, does not rejoin that group', async () => {
    const cluster = new SnapshotCluster(ids);
    const d = await cluster.join('d', { others: { more: new ListApp() } });
    await cluster.stop('d');
    d.storage.groups.delete(groupId('more'));
    const again = await cluster.join('d', { others: { more: new ListApp() } }).catch((error: unknown) => error);
    expect(again).to.include({ code: 'GROUP_NOT_FOUND' });
    await cluster.join('d');
    await cluster.close();
  });

  it('a directory that has joined one cluster joins no other', async () => {
    const { cluster } = await up();
    const d = await cluster.join('d');
    const { clusterId } = d.host ?? {};
    await cluster.stop('d');
    const wrong = await cluster.join('d', { cluster: { id: 'f'.repeat(32) } }).catch((error: unknown) => error);
    expect(wrong).to.include({ code: 'IDENTITY_MISMATCH' });
    expect((wrong as Error).message).to.contain(String(clusterId));
    await cluster.join('d', { cluster: { id: String(clusterId) } });
    expect(d.host?.clusterId).to.equal(clusterId);
    await cluster.close();
  });
});
