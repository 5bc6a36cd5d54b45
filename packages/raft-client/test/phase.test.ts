import { type NodeStatus, nodeId, type PeerStatus, UnavailableError } from '@lolraft/raft-core';
import { because } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { diagnose, hasJoined, type Observation, phaseOf, progressText } from '../src/internal.js';
import { start } from './support/fixture.js';

const unavailable = (message: string) => new UnavailableError(message, 'not_applied');
const SILENT = unavailable('no response');
/** The error of a starting host as 0.3.0 sends it, without a reason. */
const STARTING = unavailable('the host is starting');
const WAITING = because('NOT_INITIALIZED', unavailable('it waits'), { node: 'n2' });
const OFFER = { index: 9, size: 200, received: 50 };

function peerWith(replication: object, connected = true): PeerStatus {
  const idle = { matchIndex: 0, nextIndex: 1, inflightMessages: 0, inflightBytes: 0, lastContact: 0 };
  return {
    id: nodeId('n2'),
    address: 'n2',
    role: 'voter',
    connected,
    versions: undefined,
    replication: { state: 'probe', ...idle, roundTrip: undefined, phi: undefined, snapshot: undefined, ...replication },
  };
}

describe('the phase of a member', () => {
  let leader: NodeStatus;
  before(async () => {
    const status = await start().client.status();
    const id = nodeId('n1');
    const members = ['n1', 'n2'].map(
      (each) => ({ id: nodeId(each), address: each, role: 'voter', store: undefined, priority: 0 }) as const,
    );
    const membership = { ...status.membership, members };
    leader = { ...status, id, leader: id, role: 'leader', term: 2, appliedIndex: 5, membership, peers: [] };
  });
  const withStatus = (change: Partial<NodeStatus>): Observation => ({ status: { ...leader, ...change } });
  const withSnapshot = (activity: 'fetching' | 'installing'): Observation =>
    withStatus({ snapshot: { ...leader.snapshot, activity, received: 10, total: 100 } });
  const withCheck = (kind: string): Observation =>
    withStatus({ problems: [{ name: 'app', text: 'no', kind, severity: 'error' }] });

  it("follows from its status, its error, or the leader's view", () => {
    const cases: [Observation, string, string?][] = [
      [{ error: SILENT }, 'unreachable'],
      [{ error: SILENT, peer: peerWith({ snapshot: OFFER }, false) }, 'unreachable'],
      [{ error: SILENT, peer: peerWith({ snapshot: OFFER }) }, 'loading', 'has fetched 25 % of 200 bytes'],
      [{ error: WAITING }, 'waiting'],
      [{ error: STARTING }, 'starting'],
      [withStatus({ appliedIndex: 0 }), 'starting'],
      [withStatus({ appliedIndex: 4 }), 'starting', 'has applied entry 4 of 5'],
      [withSnapshot('fetching'), 'loading', 'has fetched 10 % of 100 bytes'],
      [withSnapshot('installing'), 'loading', 'installs the snapshot'],
      [withCheck('migrating'), 'migrating'],
      [withCheck('migration'), 'unfit'],
      [withCheck('archive'), 'serving'],
      [withStatus({ failure: 'a bug', appliedIndex: 0 }), 'stopped'],
    ];
    for (const [member, phase, progress] of cases)
      expect([phaseOf(member, 5), progressText(member, 5)]).to.deep.equal([phase, progress]);
  });

  it('counts as joined only with a connection, a log, and no need for a snapshot', () => {
    const peers = [
      peerWith({ matchIndex: 1 }),
      peerWith({}),
      peerWith({ matchIndex: 1 }, false),
      peerWith({ matchIndex: 1, snapshot: OFFER }),
    ];
    expect(peers.map(hasJoined)).to.deep.equal([true, false, false, false]);
  });

  const problemsOf = (error: UnavailableError, change: Partial<NodeStatus> = {}) =>
    diagnose([
      { endpoint: 'n1', status: { ...leader, ...change } },
      { endpoint: 'n2', id: nodeId('n2'), error },
    ]).problems;

  it('keeps a starting or loading member from being called down or lost', () => {
    for (const [problems, text] of [
      [problemsOf(STARTING), 'n2 is starting'],
      [problemsOf(SILENT, { peers: [peerWith({ snapshot: OFFER })] }), 'n2 is loading a snapshot'],
    ] as const) {
      expect(problems.find(({ subject }) => subject === 'n2')?.text).to.equal(text);
      expect(problems.flatMap(({ command }) => command ?? [])).to.deep.equal([]);
    }
    expect(problemsOf(SILENT).map(({ kind }) => kind)).to.include('down');
  });

  it('advises to wait for a member without data only if it has never had any', () => {
    const advisesToWait = (term: number, matchIndex: number) =>
      problemsOf(WAITING, { term, peers: [peerWith({ matchIndex })] })
        .find(({ subject }) => subject === 'n2')
        ?.advice.startsWith('wait');
    expect([advisesToWait(1, 0), advisesToWait(1, 3), advisesToWait(2, 0)]).to.deep.equal([true, false, false]);
  });
});
