import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DEFAULT_GROUP, nodeId, type NodeStatus } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { LocalCluster } from '../../src/local/local-cluster.js';
import type { LocalApp } from '../../src/local/local-app.js';
import { EventReporter } from '../../src/local/event-reporter.js';

const APP: LocalApp = { program: '', what: 'nothing', folder: '.nothing', lines: () => [] };
const NOTHING = { data: undefined, nodes: undefined, basePort: undefined, storage: undefined };

function statusOf(id: string, role: NodeStatus['role'], term: number, leader?: string): NodeStatus {
  return {
    group: DEFAULT_GROUP,
    id: nodeId(id),
    clusterId: '0'.repeat(32),
    storeId: '0'.repeat(32),
    role,
    term,
    leader: leader === undefined ? undefined : nodeId(leader),
    leaderAddress: undefined,
    commitIndex: 1,
    appliedIndex: 1,
    firstIndex: 1,
    lastIndex: 1,
    lastTerm: term,
    durableIndex: 1,
    snapshotIndex: 0,
    snapshot: { size: 0, activity: 'idle', received: 0, total: 0, failure: undefined },
    clusterVersion: 1,
    membership: { index: 0, committed: true, joint: false, members: [], catchingUp: [] },
    phi: undefined,
    failure: undefined,
    peers: [],
    build: undefined,
    uptime: undefined,
    pending: undefined,
    disk: undefined,
    settings: [],
  };
}

describe('the event reporter of a local cluster', () => {
  let folder = '';
  let cluster: LocalCluster;
  let lines: string[] = [];
  let reporter: EventReporter;
  const last = new Map<string, NodeStatus | undefined>();

  /** Simulates a node's status report. Undefined makes the node unreachable. */
  const setStatus = (id: string, status: NodeStatus | undefined): void => {
    const before = last.get(id);
    last.set(id, status);
    if (status !== undefined) reporter.onStatus({ ...cluster.node(id), process: undefined, status }, before);
  };
  const takeLines = (): string[] => lines.splice(0).map((line) => line.replace(/[\d.]+ m?s after/, '# ms after'));

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-story-'));
    lines = [];
    last.clear();
    reporter = new EventReporter((line) => lines.push(line));
    cluster = await LocalCluster.open(APP, folder, { ...NOTHING, nodes: 3 }, reporter);
    reporter.begin(cluster);
  });

  afterEach(async () => {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it('reports the leader of a follower once the follower knows it', () => {
    setStatus('n2', statusOf('n2', 'follower', 1));
    expect(takeLines()).to.deep.equal(['n2 is a follower, in term 1']);
    setStatus('n2', statusOf('n2', 'follower', 2));
    expect(takeLines()).to.deep.equal([]);
    setStatus('n2', statusOf('n2', 'follower', 2, 'n1'));
    expect(takeLines()).to.deep.equal(['n2 is a follower of n1, in term 2']);
  });

  it('reports that a follower has a new leader, but not that it has none', () => {
    setStatus('n2', statusOf('n2', 'follower', 1, 'n1'));
    setStatus('n2', statusOf('n2', 'follower', 1));
    setStatus('n2', statusOf('n2', 'follower', 2, 'n3'));
    setStatus('n2', statusOf('n2', 'follower', 2, 'n3'));
    expect(takeLines()).to.deep.equal(['n2 is a follower of n1, in term 1', 'n2 is a follower of n3, in term 2']);
  });

  it('reports the time without a leader if the exit was seen before the election', () => {
    setStatus('n1', statusOf('n1', 'leader', 1, 'n1'));
    expect(takeLines()[0]).to.equal('n1 leads, in term 1');
    reporter.onExit(cluster.node('n1'), 17, { code: null, signal: 'SIGKILL' });
    expect(takeLines()[0]).to.include('n1 (process 17) is gone: SIGKILL');
    setStatus('n2', statusOf('n2', 'preCandidate', 1));
    setStatus('n2', statusOf('n2', 'candidate', 2));
    setStatus('n2', statusOf('n2', 'leader', 2, 'n2'));
    expect(takeLines()).to.deep.equal([
      'n2 is a candidate, in term 1',
      'n2 is a candidate, in term 2',
      'n2 leads, in term 2, # ms after n1 was gone',
      'to kill this leader too: kill -9 undefined',
    ]);
  });

  it('reports no gap if the exit is seen after the election', () => {
    setStatus('n1', statusOf('n1', 'leader', 1, 'n1'));
    setStatus('n2', statusOf('n2', 'leader', 2, 'n2'));
    takeLines();
    reporter.onExit(cluster.node('n1'), 17, { code: null, signal: 'SIGKILL' });
    setStatus('n2', statusOf('n2', 'leader', 3, 'n2'));
    expect(takeLines().at(-1)).to.equal('n2 leads, in term 3');
  });
});
