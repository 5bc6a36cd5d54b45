import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Random } from '../../src/consensus/random.js';
import { type FencedSurvivor, planFence, planRecovery } from '../../src/consensus/recovery/forced-recovery.js';
import { eraOf } from '../../src/model/era.js';
import { nodeId, storeId } from '../../src/model/ids.js';
import type { ConfigurationChange } from '../../src/model/membership.js';
import { Net } from '../support/net.js';

const FIVE = ['a', 'b', 'c', 'd', 'e'];
const add = (id: string) => ({ type: 'add', id: nodeId(id), address: `mem:${id}`, role: 'voter' }) as const;
const remove = (id: string) => ({ type: 'remove', id: nodeId(id) }) as const;
const votersAt = (net: Net, id: string) => net.node(id).state.configuration.voters.map((voter) => voter.id);
const stopsOf = (net: Net, id: string) =>
  net
    .node(id)
    .of('stop')
    .map(({ error }) => error.code);

function seen(net: Net, id: string, term = net.node(id).state.term) {
  const { lastIndex, lastTerm } = net.node(id).state.log;
  return { lastIndex, lastTerm, term };
}

function fence(net: Net, id: string, term?: number): FencedSurvivor {
  const { state, store } = net.node(id);
  net.step(id, { type: 'beginEra', now: net.now, ...planFence(state, seen(net, id, term)) });
  net.sync(id);
  return {
    id: nodeId(id),
    store,
    commitIndex: state.commitIndex,
    commitTerm: state.log.termAt(state.commitIndex) ?? 0,
  };
}

function force(
  net: Net,
  id: string,
  survivors: FencedSurvivor[] = [],
  inspected = seen(net, id),
  keepsMembers = false,
): void {
  const recovery = { ...inspected, survivors, keepsMembers, removed: [], commands: [] };
  net.step(id, { type: 'beginEra', now: net.now, ...planRecovery(net.node(id).state, `mem:${id}`, recovery) });
  net.sync(id);
}

function change(net: Net, leader: string, ...changes: ConfigurationChange[]): void {
  net.step(leader, { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force: false });
  net.advance(1_000);
}

function write(net: Net, leader: string, text: string): void {
  net.propose(leader, text);
  net.advance(300);
}

function peerUp(net: Net, at: string, peer: string): void {
  const build = net.node('a').state.peerBuilds.get(nodeId('b'))!;
  net.step(at, { type: 'peerUp', now: net.now, peer: nodeId(peer), store: net.node(peer).store, build });
}

/** A cluster in which all nodes have X. Then c, d and e are cut off from a and b, and commit Y. */
function split(): Net {
  const net = new Net(FIVE);
  net.elect('c');
  write(net, 'c', 'X');
  net.cut(['a', 'b'], ['c', 'd', 'e', 'f']);
  write(net, 'c', 'Y');
  return net;
}

function recovered(keepsMembers = false): Net {
  const net = split();
  force(net, 'a', [fence(net, 'b')], undefined, keepsMembers);
  net.advance(3_000);
  return net;
}

function expectUnharmed(net: Net, lost: string[]): void {
  const { term } = net.node('a').state;
  net.advance(10_000);
  write(net, 'a', 'Z');
  expect(net.node('a').state.term).to.equal(term);
  for (const id of 'ab') expect(net.node(id).committedLog.replace(/[c-]/g, '')).to.equal('XZ');
  for (const id of lost) {
    expect(stopsOf(net, id), id).to.deep.equal(['REMOVED']);
    expect(eraOf(net.node(id).state.term), id).to.equal(0);
  }
}

describe('rule 26: a forced recovery', () => {
  it('keeps the other survivor as a voter, and removes only the lost members', () => {
    const net = recovered();
    expect(votersAt(net, 'b')).to.have.members(['a', 'b']);
    expect(net.node('b').state.configuration.removals?.map(({ id }) => id)).to.have.members(['c', 'd', 'e']);
  });

  it('writes in a term that the old majority cannot reach', () => {
    const net = split();
    force(net, 'a');
    expect(eraOf(net.node('a').state.log.lastTerm)).to.equal(1);
  });

  it('continues at a higher term than an earlier recovery from the same era', () => {
    const termAt = (date: number): number => {
      const net = new Net(['a', 'b'], { date: () => date });
      net.elect('a');
      net.sync('a');
      force(net, 'a');
      return net.node('a').state.term;
    };
    expect(termAt(Date.UTC(2030, 0, 1, 0, 1)) - termAt(Date.UTC(2030, 0))).to.equal(60);
  });

  it('stops an old majority that reaches only a follower', () => {
    const net = recovered();
    for (const id of 'cde') net.uncut('b', id);
    expectUnharmed(net, ['c', 'd', 'e']);
  });

  for (const when of ['before', 'after'])
    it(`stops a lost learner that reaches only a follower, ${when} the recovery`, () => {
      const net = new Net(FIVE);
      net.elect('c');
      change(net, 'c', { type: 'demote', id: nodeId('e') });
      write(net, 'c', 'X');
      net.cut(['a', 'b'], ['c', 'd', 'e']);
      const connect = (): void => {
        net.uncut('b', 'e');
        peerUp(net, 'b', 'e');
      };
      if (when === 'before') connect();
      force(net, 'a', [fence(net, 'b')]);
      net.advance(3_000);
      if (when === 'after') connect();
      expectUnharmed(net, ['e']);
    });

  it('lets a fenced follower notify nobody, because a removed id may have returned', () => {
    const net = recovered();
    net.uncut('b', 'd');
    const notices = (): number => {
      const before = net.messages('memberRemoved', 'b').length;
      peerUp(net, 'b', 'd');
      return net.messages('memberRemoved', 'b').length - before;
    };
    expect(notices()).to.equal(1);
    fence(net, 'b');
    expect(notices()).to.equal(0);
  });

  it('is not stopped by an old majority that has removed the survivors', () => {
    const net = recovered();
    change(net, 'c', remove('a'), remove('b'));
    net.advance(30_000);
    net.heal();
    expectUnharmed(net, ['c', 'd', 'e']);
  });

  it('stops a lost member that knows the survivor by an earlier store', () => {
    const net = recovered();
    const request = { type: 'heartbeat', term: 1, round: 1, commit: 0 } as const;
    net.step('a', { type: 'message', now: net.now, from: nodeId('d'), store: net.node('d').store, message: request });
    const { message } = net.node('a').of('send').at(-1)!;
    net.step('d', { type: 'message', now: net.now, from: nodeId('a'), store: storeId('7'.repeat(32)), message });
    expect(stopsOf(net, 'd')).to.deep.equal(['REMOVED']);
    expect(net.node('d').of('stop')[0]?.error.message).to.include('keep it');
  });

  it('stops a leader that the old majority has added', () => {
    const net = recovered();
    net.join('f');
    change(net, 'c', add('f'));
    net.step('c', { type: 'transfer', now: net.now, id: 2, target: nodeId('f') });
    net.advance(300);
    expect(net.node('f').state.role).to.equal('leader');
    net.uncut('a', 'f');
    expectUnharmed(net, ['f']);
  });

  it('stops an old directory whose name has returned', () => {
    const net = recovered();
    net.down('a', 'c');
    change(net, 'a', add('c'));
    expect(net.node('a').state.configuration.learners.map(({ id }) => id)).to.deep.equal(['c']);
    net.uncut('a', 'c');
    expectUnharmed(net, ['c']);
  });

  for (const survivor of 'ab')
    it(`stops the old directories of kept members that reach ${survivor}, and never binds them`, () => {
      const net = recovered(true);
      for (const id of 'cde') net.uncut(survivor, id);
      net.advance(10_000);
      write(net, 'a', 'Z');
      for (const id of 'ab') expect(net.node(id).committedLog.replace(/[c-]/g, '')).to.equal('XZ');
      for (const id of 'cde') expect(stopsOf(net, id), id).to.deep.equal(['REMOVED']);
      const { learners } = net.node('a').state.configuration;
      expect(learners.map(({ id, store }) => store ?? id)).to.have.members(['c', 'd', 'e']);
    });

  it('keeps the roles and earlier revocations of kept members, and no member that was leaving', () => {
    const net = split();
    const { state } = net.node('a');
    const { voters } = state.configuration;
    const configuration = {
      ...state.configuration,
      voters: voters.slice(0, 3),
      outgoing: voters.slice(0, 4),
      learners: voters.slice(4),
      removals: [{ id: nodeId('c'), time: 5, returned: true as const }],
    };
    const identity = { ...state.identity, date: () => 9 };
    const { log, term, build } = state;
    const joint = { log, term, build, configuration, identity, versionOfPeers: 0 } as unknown as typeof state;
    const recovery = { ...seen(net, 'a'), keepsMembers: true, removed: [], commands: [] };
    net.step('a', { type: 'beginEra', now: net.now, ...planRecovery(joint, 'mem:a', recovery) });
    const { learners, removals = [], removed } = state.configuration;
    expect(learners.map(({ id, promoting }) => `${id} ${promoting === true}`)).to.eql(['b true', 'c true', 'e false']);
    expect(removals.map(({ id, time }) => `${id} ${time}`)).to.have.members(['b 0', 'c 5', 'd 9', 'e 0']);
    expect(removed).to.deep.equal(['d']);
  });

  it('keeps a fenced survivor and the old majority apart', () => {
    const net = split();
    const survivor = fence(net, 'b');
    for (const id of 'cde') net.uncut('b', id);
    net.advance(10_000);
    expect(net.node('b').log).not.to.include('Y');
    expect(net.node('c').state.role).to.equal('leader');
    force(net, 'a', [survivor]);
    net.advance(3_000);
    expectUnharmed(net, ['c']);
  });

  it('is refused if the log has changed, or lacks what a survivor has committed', () => {
    const net = split();
    expect(() => force(net, 'a', [], seen(net, 'd'))).to.throw(/has changed/);
    expect(() => force(net, 'a', [fence(net, 'd')])).to.throw(/a lacks entry \d+, which d has committed/);
    expect(() => fence(net, 'd', 1)).to.throw(/another recovery/);
  });

  it('keeps its invariants under random partitions, restarts and writes on both sides', function () {
    const last = Number(process.env['RECOVERY_SEEDS'] ?? 10);
    this.timeout(last * 2_000);
    for (let seed = 1; seed <= last; seed++)
      for (const keepsMembers of [false, true])
        expect(() => simulate(seed, keepsMembers), `seed ${seed}, keepsMembers ${keepsMembers}`).not.to.throw();
  });
});

function simulate(seed: number, keepsMembers: boolean): void {
  const net = new Net(FIVE, { seed });
  const random = new Random(seed);
  const pick = <T>(list: readonly T[]) => list[Math.floor(random.between(0, list.length))] as T;
  let writes = 0;
  const disturb = (check: () => void) => {
    for (let step = 0; step < 30; step++) {
      const id = pick(FIVE);
      const others = FIVE.filter((each) => each !== id);
      const restart = () => {
        net.crash(id);
        net.restart(id);
      };
      pick([() => net.cut([id], others), () => net.uncut(id, pick(others)), () => net.heal(), restart])();
      for (const leader of net.leaders()) net.propose(leader.id, `<${++writes}>`);
      net.advance(pick([0, 100, 2_000]));
      check();
    }
  };
  net.elect(pick(FIVE));
  net.advance(300);
  disturb(() => undefined);
  const [a, b] = [seen(net, 'a'), seen(net, 'b')];
  const [newest, other] = (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) >= 0 ? 'ab' : 'ba';
  let history = net.node(newest as string).log;
  force(net, newest as string, [fence(net, other as string)], undefined, keepsMembers);
  disturb(() => {
    for (const id of 'cde') expect(eraOf(net.node(id).state.term), 'the era of a lost member').to.equal(0);
    for (const id of 'ab') {
      const { committedLog } = net.node(id);
      expect(stopsOf(net, id), 'a survivor stops').to.deep.equal([]);
      if (committedLog.startsWith(history)) history = committedLog;
      expect(history.startsWith(committedLog), 'the survivors have one history').to.equal(true);
    }
  });
  net.heal();
  net.advance(20_000);
  for (const id of 'cde') expect(net.node(id).state.stopped, `${id} stops`).to.equal(true);
  expect(net.leaders().filter(({ state }) => !state.stopped)).to.have.length(1);
  expect(votersAt(net, 'a')).to.have.members(['a', 'b']);
}
