import { diagnose, type Problem } from '@lolraft/raft-client/internal';
import type { NodeStatus } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { findingsOf } from '../../src/survey/findings.js';
import { healthOf } from '../../src/survey/health.js';
import { collectProblems } from '../../src/survey/replica-problems.js';
import type { HostReport, ReplicaProblem } from '../../src/survey/reports.js';
import { mapOf, viewOf } from '../support/reports.js';
import { ServiceView } from '../../src/survey/service-view.js';

const IDS = ['h1', 'h2', 'h3'];
const SECRET = 'a value of the app';

function statusOf(id: string, fault: object): NodeStatus {
  const members = IDS.map((each) => ({ id: each, address: each, store: each, role: 'voter' }));
  const healthy = {
    id,
    storeId: id,
    group: 'main',
    leader: 'h1',
    role: id === 'h1' ? 'leader' : 'follower',
    term: 1,
    commitIndex: 1,
    appliedIndex: 1,
    snapshot: {},
    settings: [],
    peers: [],
    membership: { members, catchingUp: [] },
  };
  return { ...healthy, ...(id === 'h2' && fault) } as unknown as NodeStatus;
}

function withShards(fault: object, groups = ['main', 'directory']): readonly Problem[] {
  const change = (report: HostReport): HostReport => {
    const replicaProblems: ReplicaProblem[] = [];
    const status = statusOf(report.id, fault);
    for (const group of groups) collectProblems(replicaProblems, report.id, { ...status, group } as NodeStatus);
    return JSON.parse(JSON.stringify({ ...report, replicaProblems, isDiskFull: status.disk?.state === 'full' }));
  };
  const view = viewOf(mapOf(3), { change });
  return findingsOf(view, healthOf(view)).problems;
}

const keysOf = (problems: readonly Problem[]) => problems.map((each) => [each.kind, each.severity, each.subject]);

describe('a problem of a replica', () => {
  for (const [kind, severity, fault] of [
    ['stopped', 'error', { failure: SECRET }],
    ['diverged', 'error', { divergence: { message: 'at 7' } }],
    ['loading', 'error', { snapshot: { activity: 'installing' } }],
    ['snapshotFailed', 'warning', { snapshot: { failure: SECRET } }],
    ['snapshotBlocks', 'error', { snapshot: { failure: SECRET, blocksReplica: true } }],
    ['snapshotUnreadable', 'error', { snapshot: { failure: SECRET, activity: 'unreadable' } }],
    ['diskSlow', 'warning', { disk: { state: 'slow', oldest: 600 } }],
    ['diskHangs', 'error', { disk: { state: 'slow', oldest: 6_000 } }],
    ['diskFull', 'error', { disk: { state: 'full' } }],
  ] as const)
    it(`of the kind ${kind} is the same with and without shards`, () => {
      const { problems } = diagnose(IDS.map((id) => ({ endpoint: id, status: statusOf(id, fault) })));
      expect(keysOf(problems)).to.deep.equal([[kind, severity, 'h2']]);
      expect(keysOf(withShards(fault))).to.deep.equal(keysOf(problems));
      expect(JSON.stringify(withShards(fault))).not.to.include(SECRET);
    });

  it('is none of the disk if a delay of the process explains the write', () => {
    const disk = { state: 'slow', oldest: 6_000 };
    const kindsWith = (severity: string) =>
      withShards({ disk, problems: [{ name: 'threadPool', kind: 'threadPool', severity, text: 'full' }] }).map(
        ({ kind }) => kind,
      );
    expect([kindsWith('error'), kindsWith('warning')]).to.deep.equal([[], ['diskHangs']]);
  });

  it('names its groups', () => {
    expect(withShards({ snapshot: { failure: 'no' } })[0]?.text).to.equal(
      'h2 has a failed snapshot, in main, directory',
    );
  });

  it('is none if the replica only arrives or leaves', () => {
    for (const fault of [{ failure: 'removed' }, { snapshot: { activity: 'fetching' } }])
      expect(withShards(fault, ['moving'])).to.deep.equal([]);
  });
});

describe('a host that gives no report', () => {
  for (const [reason, kind, command] of [
    ['CONNECTION_REFUSED', 'down', 'raftctl remove h3'],
    ['NOT_INITIALIZED', 'waiting', 'raftctl renew h3'],
    ['SERVER_CERTIFICATE_EXPIRED', 'handshake', 'raftctl cert create-node h3'],
  ])
    it(`has the problem ${kind} for the reason ${reason}`, () => {
      const { map, reports } = viewOf(mapOf(3));
      const view = new ServiceView(map, { ...reports, h3: { failure: 'any text', reason, facts: {} } });
      expect(findingsOf(view, healthOf(view)).problems[0]).to.include({ kind, command, subject: 'h3' });
    });
});

describe('a fix that waits for a raise', () => {
  it('gives one warning if any group is below its version', () => {
    const problemsWith = (low: readonly string[]): readonly Problem[] => {
      const change = (report: HostReport): HostReport => ({
        ...report,
        replicas: report.replicas.map(({ leadership, ...replica }) => ({
          ...replica,
          leadership: leadership && { ...leadership, clusterVersion: low.includes(replica.group) ? 10 : 11 },
        })),
      });
      const view = viewOf(mapOf(3), { change });
      return findingsOf(view, healthOf(view), undefined, [{ since: 11, text: 'a fix' }]).problems;
    };
    expect(problemsWith([])).to.deep.equal([]);
    const warningsWith = (...low: string[]) => problemsWith(low).map(({ kind, detail }) => [kind, detail]);
    expect(warningsWith('main')).to.deep.equal([['clusterVersion', '1 fix waits: a fix']]);
    expect(warningsWith(...Object.keys(mapOf(3).groups))).to.deep.equal([['clusterVersion', 'a fix']]);
  });
});
