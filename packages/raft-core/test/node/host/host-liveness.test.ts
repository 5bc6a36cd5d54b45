import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import { consensusOptions } from '../../../src/consensus/options.js';
import { groupId, type GroupId, type NodeId } from '../../../src/model/ids.js';
import type { GroupMessage, HostBeat } from '../../../src/model/messages.js';
import { HostLiveness, type Vouched } from '../../../src/node/host/host-liveness.js';
import type { PeerIdentity } from '../../../src/ports/transport.js';
import { peerIdentity } from '../../support/test-transport.js';

const options = consensusOptions({ heartbeatInterval: 100, electionTimeoutMin: 500, electionTimeoutMax: 2_000 });
const HEARTBEAT: GroupMessage = { type: 'heartbeat', term: 1, commit: 1, round: 1, rest: 0 };

let now = 0;

/** A host with its groups. The test decides when its messages are delivered. */
class Host {
  readonly identity: PeerIdentity;
  readonly beats: HostBeat[] = [];
  /** The notifications that its groups received, such as `g1 silent`. */
  readonly ended: string[] = [];
  readonly liveness: HostLiveness;

  constructor(name: string) {
    this.identity = { ...peerIdentity(name), rests: true };
    const deps = {
      now: () => now,
      scheduler: { retime: () => undefined, ask: () => undefined },
      send: (_to: NodeId, beat: HostBeat) => void this.beats.push(beat),
    };
    this.liveness = new HostLiveness(deps, options);
  }

  group(name: string): Vouched {
    return {
      id: groupId(name),
      notVouched: (_peer, silentSince) => void this.ended.push(silentSince === undefined ? name : `${name} silent`),
    };
  }

  /** Sends a message that lets a group of the other host rest. Returns whether that host accepts it. */
  lets(other: Host, message = this.liveness.stamp(other.identity.node, HEARTBEAT)): boolean {
    return 'rest' in other.liveness.admit(this.identity, message);
  }

  receive(from: Host, beats = from.beats.splice(0)): void {
    for (const beat of beats) {
      this.liveness.recordActivity(from.identity);
      this.liveness.received(from.identity, beat);
    }
  }
}

let a: Host;
let b: Host;

/** Advances time while both hosts send beats, which are delivered if `talk` is set. */
function pass(milliseconds: number, talk = true): void {
  for (const end = now + milliseconds; now < end; ) {
    now += 100;
    for (const host of [a, b]) if (host.liveness.deadline <= now) host.liveness.tick();
    if (!talk) continue;
    a.receive(b);
    b.receive(a);
  }
}

describe('hosts that vouch for their groups', () => {
  const names = ['g1', 'g2', 'g3'];

  beforeEach(() => {
    now = 1_000;
    [a, b] = [new Host('a'), new Host('b')];
    a.liveness.peerUp(b.identity);
    b.liveness.peerUp(a.identity);
    for (const name of names) {
      a.liveness.set(a.group(name), [b.identity.node]);
      expect(a.lets(b)).to.equal(true);
      b.liveness.set(b.group(name), [a.identity.node]);
    }
  });

  it('send one beat per interval, however many groups there are', () => {
    pass(300, false);
    expect(a.beats).to.deep.equal(Array(3).fill({ type: 'hostBeat', term: 0, named: 0, awake: [] }));
    b.receive(a);
    pass(60_000);
    expect([...a.ended, ...b.ended]).to.deep.equal([]);
  });

  it('send no beats if no group relies on them', () => {
    for (const name of names) for (const host of [a, b]) host.liveness.set(host.group(name), []);
    pass(1_000);
    expect([a.liveness.deadline, b.liveness.deadline]).to.deep.equal([Infinity, Infinity]);
  });

  it('announce an awake group once, and no other group', () => {
    a.liveness.set(a.group('g2'), []);
    pass(5_000);
    expect(b.ended).to.deep.equal(['g2']);
  });

  it('stop vouching for all groups if an announcement is lost', () => {
    a.liveness.set(a.group('g2'), []);
    pass(100, false);
    a.beats.length = 0;
    pass(100);
    expect(b.ended).to.deep.equal(names);
    pass(5_000);
    expect(b.ended, 'once').to.have.length(3);
  });

  it('detect the loss of the last announcement while other messages keep arriving', () => {
    for (const name of names) a.liveness.set(a.group(name), []);
    pass(100, false);
    a.beats.length = 0;
    a.liveness.stamp(b.identity.node, { type: 'preVoteRequest', term: 2, lastIndex: 1, lastTerm: 1 });
    b.liveness.recordActivity(a.identity);
    pass(100);
    expect(b.ended).to.deep.equal(names);
    expect(a.liveness.deadline, 'with nothing more to send').to.equal(Infinity);
  });

  it('tolerate delayed and duplicated beats', () => {
    pass(100, false);
    const late = a.beats.splice(0);
    a.liveness.set(a.group('g2'), []);
    pass(100, false);
    const twice = a.beats.splice(0);
    for (const beats of [twice, late, twice]) b.receive(a, beats);
    expect(b.ended).to.deep.equal(['g2']);
  });

  it('omit the names if there are too many, which wakes all groups', () => {
    const many = Array.from({ length: 1_001 }, (_, i) => a.group(`more${i}`));
    for (const group of many) a.liveness.set(group, [b.identity.node]);
    for (const group of many) a.liveness.set(group, []);
    pass(100, false);
    expect(a.beats).to.deep.equal([{ type: 'hostBeat', term: 0, named: 1_001, awake: [] }]);
    b.receive(a);
    expect(b.ended).to.deep.equal(names);
  });

  it('let no group rest on a message from before an announcement', () => {
    const old = a.liveness.stamp(b.identity.node, HEARTBEAT);
    a.liveness.set(a.group('g2'), []);
    pass(100);
    expect(a.lets(b, old)).to.equal(false);
    expect(a.lets(b)).to.equal(true);
  });

  it('let no group rest on a message from an earlier incarnation or connection', () => {
    const old = a.liveness.stamp(b.identity.node, HEARTBEAT);
    const { identity } = a;
    a.liveness.peerDown(b.identity.node);
    b.liveness.peerDown(identity.node);
    expect(a.lets(b, old), 'nobody is connected').to.equal(false);
    const next = { ...identity, incarnation: identity.incarnation + 1 };
    b.liveness.peerUp(next);
    expect('rest' in b.liveness.admit(identity, old)).to.equal(false);
    expect('rest' in b.liveness.admit(next, { ...HEARTBEAT, rest: 0 })).to.equal(true);
  });

  it('time out after an election timeout, and recover with the next message', () => {
    pass(400, false);
    expect(b.ended).to.deep.equal([]);
    pass(300, false);
    expect(b.ended).to.deep.equal(names.map((name) => `${name} silent`));
    pass(10_000, false);
    expect(b.ended, 'once').to.have.length(3);
    b.liveness.recordActivity(a.identity);
    expect(b.ended.slice(3)).to.deep.equal(names);
  });

  it('are not timed out by a host that was stalled itself', () => {
    now += 5_000;
    b.liveness.tick();
    expect(b.ended).to.deep.equal([]);
    b.receive(a, [{ type: 'hostBeat', term: 0, named: 0, awake: [] }]);
    pass(300);
    expect(b.ended).to.deep.equal([]);
    now += 5_000;
    b.liveness.tick();
    now += 100;
    b.liveness.tick();
    expect(b.ended, 'there was time to read what had come').to.have.length(3);
  });

  it('ignore hosts with an older build', () => {
    const old = { ...peerIdentity('c') };
    a.liveness.peerUp(old);
    a.liveness.set(a.group('g1'), [old.node, b.identity.node]);
    a.liveness.received(old, { type: 'hostBeat', term: 0, named: 7, awake: ['g1' as GroupId] });
    expect(a.ended).to.deep.equal([]);
    expect(a.liveness.beatsOf(old.node)).to.equal(undefined);
  });
});
