import { diagnose } from '@lolraft/raft-client/internal';
import {
  GroupNotFoundError,
  RaftError,
  type MemberStatus,
  nodeId,
  type NodeStatus,
  UnauthenticatedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { because, printable } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { groupStatus } from '../../src/client/status/service-status.js';
import { isHealthy, responseToJson, statusTable } from '../../src/client/status/status-table.js';
import { statusWarnings } from '../../src/client/status/health-report.js';
import { survey, type StatusClient } from '@lolraft/raft-client/internal';
import { waitingFor } from '../../src/client/waits.js';

const MEMBERS: readonly MemberStatus[] = ['n1', 'n2', 'n3'].map((id) => ({
  id: nodeId(id),
  address: `ws://${id}:1`,
  role: id === 'n3' ? 'learner' : 'voter',
  store: undefined,
  priority: 0,
}));

function status(id: string, more: Partial<NodeStatus> = {}): NodeStatus {
  return {
    group: 'main' as NodeStatus['group'],
    id: nodeId(id),
    clusterId: 'ab'.repeat(16),
    storeId: `store of ${id}`,
    role: 'follower',
    term: 3,
    leader: nodeId('n1'),
    leaderAddress: 'ws://n1:1',
    commitIndex: 9,
    appliedIndex: 8,
    firstIndex: 1,
    lastIndex: 10,
    lastTerm: 3,
    durableIndex: 10,
    snapshotIndex: 4,
    snapshot: { size: 5, activity: 'idle', received: 0, total: 0, failure: undefined },
    clusterVersion: 1,
    membership: { index: 7, committed: true, joint: false, members: MEMBERS, catchingUp: [] },
    phi: undefined,
    failure: undefined,
    peers: [],
    build: undefined,
    uptime: undefined,
    pending: undefined,
    disk: undefined,
    settings: [],
    ...more,
  };
}

/** Nodes by address. Any other address is unreachable. */
function client(nodes: Readonly<Record<string, NodeStatus>>): StatusClient & { readonly asked: string[] } {
  const asked: string[] = [];
  return {
    asked,
    async status(endpoint) {
      asked.push(endpoint);
      const found = nodes[endpoint];
      if (found === undefined) throw new UnavailableError(`nobody is at ${endpoint}`, 'not_applied');
      return found;
    },
  };
}

const ALL = {
  'ws://n1:1': status('n1', { role: 'leader' }),
  'ws://n2:1': status('n2'),
  'ws://n3:1': status('n3'),
};

describe('a status survey', () => {
  it('discovers all members through one, and queries each once', async () => {
    const nodes = client(ALL);
    const { answers, best } = await survey(nodes, ['ws://n2:1', 'ws://n2:1']);
    expect(nodes.asked).to.have.members(['ws://n1:1', 'ws://n2:1', 'ws://n3:1']);
    expect(answers.map((response) => ('status' in response ? response.status.id : '?'))).to.deep.equal([
      'n2',
      'n1',
      'n3',
    ]);
    expect(best?.id).to.equal('n1');
    expect(isHealthy(answers)).to.equal(true);
  });

  it('names leaders of different eras, and gives no other advice', async () => {
    const nodes = client({ ...ALL, 'ws://n2:1': status('n2', { leader: nodeId('n4'), term: 2 ** 40 }) });
    const { problems } = groupStatus(await survey(nodes, ['ws://n1:1']));
    expect(problems.map(({ kind }) => kind)).to.deep.equal(['secondHistory']);
  });

  it('lists a node with two addresses once', async () => {
    const nodes = client({ ...ALL, 'ws://localhost:1': ALL['ws://n1:1'] });
    const { answers } = await survey(nodes, ['ws://localhost:1', 'ws://n1:1']);
    expect(answers.map(({ endpoint }) => endpoint)).to.deep.equal(['ws://localhost:1', 'ws://n2:1', 'ws://n3:1']);
  });

  it('reports unreachable nodes, by id if it is known', async () => {
    const nodes = client({ 'ws://n1:1': ALL['ws://n1:1'] });
    const { answers } = await survey(nodes, ['ws://n2:1', 'ws://nowhere:1', 'ws://n1:1']);
    const errors = answers.flatMap((response) => ('error' in response ? [[response.id, response.endpoint]] : []));
    expect(errors).to.deep.equal([
      ['n2', 'ws://n2:1'],
      [undefined, 'ws://nowhere:1'],
      ['n3', 'ws://n3:1'],
    ]);
    expect(isHealthy(answers)).to.equal(false);
    expect(responseToJson(answers[0]!)).to.deep.equal({
      endpoint: 'ws://n2:1',
      id: 'n2',
      error: { code: 'UNAVAILABLE', message: 'nobody is at ws://n2:1' },
    });
  });

  it('prefers the leader of the highest term, or else the newest status', async () => {
    const deposed = { ...ALL, 'ws://n2:1': status('n2', { role: 'leader', term: 5 }) };
    expect((await survey(client(deposed), ['ws://n1:1'])).best?.id).to.equal('n2');
    const leaderless = {
      'ws://n2:1': status('n2', { term: 3 }),
      'ws://n3:1': status('n3', { term: 4 }),
    };
    expect((await survey(client(leaderless), ['ws://n2:1', 'ws://n3:1'])).best?.id).to.equal('n3');
    const stopped = { ...ALL, 'ws://n1:1': status('n1', { role: 'leader', failure: 'its disk' }) };
    expect((await survey(client(stopped), ['ws://n1:1', 'ws://n2:1'])).best?.id).to.equal('n2');
    expect((await survey(client({}), ['ws://n1:1'])).best).to.equal(undefined);
  });

  it('says what a command waits for', async () => {
    const waits = async (nodes: Readonly<Record<string, NodeStatus>>): Promise<string | undefined> =>
      waitingFor(await survey(client(nodes), ['ws://n2:1']));
    expect(await waits(ALL)).to.equal(undefined);
    expect(await waits({})).to.equal('no node responds: nobody is at ws://n2:1');
    expect(await waits({ 'ws://n2:1': status('n2'), 'ws://n3:1': status('n3') })).to.equal(
      'there is no majority: of 2 voters, n1 (ws://n1:1) is missing',
    );
    expect(await waits({ ...ALL, 'ws://n1:1': status('n1') })).to.match(/^no node leads yet/);
    const leader = { id: nodeId('n1'), address: 'ws://n1:1', role: 'voter', connected: true } as const;
    const peers = [{ ...leader, versions: undefined, replication: undefined }];
    expect(await waits({ 'ws://n2:1': status('n2', { peers }) }), 'a tunnel').to.equal(undefined);
    const strict: StatusClient = { status: () => Promise.reject(new UnauthenticatedError('who are you?')) };
    expect(waitingFor(await survey(strict, ['ws://n2:1']))).to.match(/^ws:\/\/n2:1 .* a token is needed/);
  });

  it('does not report all nodes as unreachable if a host only lacks the group', async () => {
    for (const error of [new GroupNotFoundError('main'), new RaftError('GROUP_REMOVED', 'main was removed')])
      expect(waitingFor(await survey({ status: () => Promise.reject(error) }, ['ws://n2:1']))).to.equal(undefined);
  });

  it('reports the directory of a stopped node as an old copy if a peer says so', async () => {
    const peer = { id: nodeId('n3'), address: 'ws://n3:1', role: 'learner', connected: false } as const;
    const peers = [{ ...peer, versions: undefined, oldCopy: true, replication: undefined }];
    const nodes = client({ 'ws://n1:1': status('n1', { role: 'leader' }), 'ws://n2:1': status('n2', { peers }) });
    const table = statusTable(await survey(nodes, ['ws://n1:1']));
    expect(table).to.match(/^n3 .* unreachable .* its data directory is an old copy: run "raftctl renew n3"$/m);
    const leaderless = statusTable(await survey(client({ 'ws://n2:1': status('n2', { peers }) }), ['ws://n2:1']));
    expect(leaderless).to.include('its data directory is an old copy: read docs/runbooks/damaged-directory.md');
  });

  it('is not healthy if a running node is considered an old copy', async () => {
    const peer = { id: nodeId('n3'), address: 'ws://n3:1', role: 'learner', connected: true } as const;
    const peers = [{ ...peer, versions: undefined, oldCopy: true, replication: undefined }];
    const found = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { peers }) }), ['ws://n1:1']);
    expect(statusTable(found)).to.match(/^n3 .* considers its data directory an old copy: remove nothing/m);
    expect(isHealthy(found.answers)).to.equal(false);
    expect(isHealthy((await survey(client(ALL), ['ws://n1:1'])).answers)).to.equal(true);
  });

  it('is shown as a table', async () => {
    const nodes = client({
      ...ALL,
      'ws://n2:1': status('n2', {
        failure: 'the app failed',
        snapshot: { size: 0, activity: 'taking', received: 0, total: 0, failure: undefined },
      }),
    });
    const found = await survey(nodes, ['ws://n1:1', 'ws://x:1']);
    expect(isHealthy(found.answers)).to.equal(false);
    expect(statusTable(found).split('\n')).to.deep.equal([
      'NODE  ADDRESS    MEMBER   STORE     ROLE         TERM  LEADER  COMMIT  APPLIED  LAST  SNAPSHOT   NOTE',
      'n1    ws://n1:1  voter    store of  leader       3     n1      9       8        10    4',
      '?     ws://x:1                      unreachable                                                  nobody is at ws://x:1',
      'n2    ws://n2:1  voter    store of  stopped      3     n1      9       8        10    4, taking  the app failed',
      'n3    ws://n3:1  learner  store of  follower     3     n1      9       8        10    4',
      'membership of entry 7: voters n1, n2; learners n3',
    ]);
  });

  it('shows readiness and the last migration as text, and nothing for a node that does not report them', async () => {
    const failed = { name: 'app', text: 'it has failed', kind: 'migration', severity: 'error' } as const;
    const cellsOf = async (n3: Partial<NodeStatus>): Promise<string[]> => {
      const nodes = client({
        'ws://n1:1': status('n1', { ready: true, lastMigration: { name: '', state: 'applied' } }),
        'ws://n2:1': status('n2', { ready: false, lastMigration: { name: 'a\u001b[2J', state: 'pending' } }),
        'ws://n3:1': status('n3', n3),
      });
      const lines = statusTable(await survey(nodes, ['ws://n1:1'])).split('\n');
      return lines.slice(0, 4).map((line) => line.slice(lines[0]?.indexOf('READY')).replaceAll(/ +/g, ' '));
    };
    const cells = await cellsOf({});
    expect(cells).to.deep.equal(['READY MIGRATION NOTE', 'yes none', `no ${printable('a\u001b[2J')} (pending)`, '- -']);
    expect((await cellsOf({ problems: [failed] }))[3]).to.equal('no - it has failed');
  });

  it('shows a diverged replica, and reports the cluster as unhealthy', async () => {
    const divergence = { index: 5, repairing: true, message: 'its replica has another state' };
    const found = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { divergence }) }), ['ws://n2:1']);
    expect(statusTable(found).split('\n')[1]).to.match(
      /^n2 .* follower, not serving .* its replica has another state$/,
    );
    expect(isHealthy(found.answers)).to.equal(false);
  });

  it('is not healthy while a node cannot read its state', async () => {
    const snapshot = { ...status('n2').snapshot, activity: 'unreadable' } as const;
    const found = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { snapshot }) }), ['ws://n2:1']);
    expect(isHealthy(found.answers)).to.equal(false);
  });

  it('is not healthy while a replica waits for a failed snapshot', async () => {
    const snapshot = { ...status('n2').snapshot, failure: 'no space', blocksReplica: true };
    const found = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { snapshot }) }), ['ws://n2:1']);
    expect(isHealthy(found.answers)).to.equal(false);
    expect(statusTable(found)).to.match(/^n2 .* it waits for a snapshot: no space$/m);
  });

  it('shows other problems beside a failed snapshot', async () => {
    const snapshot = { ...status('n2').snapshot, failure: 'no space' };
    const n2 = status('n2', { snapshot, problems: [{ name: 'files', kind: 'files', text: 'a bad line' }] });
    const found = await survey(client({ ...ALL, 'ws://n2:1': n2 }), ['ws://n2:1']);
    expect(statusTable(found)).to.match(/^n2 .* no space; .*a bad line$/m);
  });

  it('is not healthy if the nodes belong to different clusters', async () => {
    const other = status('n2', { clusterId: 'cd'.repeat(16) });
    const found = await survey(client({ ...ALL, 'ws://n2:1': other }), ['ws://n1:1']);
    expect(statusTable(found)).to.match(/^the nodes belong to different clusters: n1, n3 to abab\w+; n2 to cdcd/m);
    expect(isHealthy(found.answers)).to.equal(false);
  });

  it('fails for the same faults in every combination, of members and of other endpoints', async () => {
    const { snapshot } = status('n1');
    const oldCopy = { id: nodeId('n9'), address: '', role: 'voter', connected: false, oldCopy: true } as const;
    const harmless: Partial<NodeStatus>[] = [
      {},
      { snapshot: { ...snapshot, failure: 'why' }, disk: { state: 'slow', pendingWrites: 1, oldest: 600 } },
    ];
    const faults: (Partial<NodeStatus> | undefined)[] = [
      undefined,
      { failure: 'why' },
      { commitIndex: 99_999 },
      { disk: { state: 'full', pendingWrites: 0, oldest: 0 } },
      { disk: { state: 'slow', pendingWrites: 1, oldest: 2_000 } },
      { snapshot: { ...snapshot, activity: 'fetching' } },
      { problems: [{ name: 'quota', kind: 'quota', severity: 'error', text: 'the store is full' }] },
      { clusterId: 'other' },
      { id: nodeId('n7'), divergence: { index: 1, repairing: false, message: 'why' } },
      { snapshot: { ...snapshot, activity: 'unreadable' } },
      { leader: undefined, snapshot: { ...snapshot, blocksReplica: true } },
      { peers: [{ ...oldCopy, versions: undefined, replication: undefined }] },
    ];
    const all = [...harmless, ...faults];
    for (const changes of all.flatMap((n1) => all.flatMap((n2) => all.map((n4) => [n1, n2, {}, n4])))) {
      const nodes = changes.flatMap((change, i) =>
        change
          ? [[`ws://n${i + 1}:1`, status(`n${i + 1}`, { role: i === 0 ? 'leader' : 'follower', ...change })] as const]
          : [],
      );
      const { answers } = await survey(client(Object.fromEntries(nodes)), ['ws://n3:1', 'ws://n4:1']);
      const expected = !changes.some((each) => faults.includes(each));
      expect(isHealthy(answers), JSON.stringify(changes)).to.equal(expected);
    }
  });

  it('warns of what the status page shows, outside the table', async () => {
    const found = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { leader: undefined }) }), ['ws://n1:1']);
    expect(statusWarnings(groupStatus(found))[0]).to.match(/^n2 does not follow the leader: /);
    expect(statusTable(found)).not.to.match(/^n2 .*leader/m);
    expect(isHealthy(found.answers)).to.equal(false);
  });

  it('advises a restart before a recovery, and no start of a node that waits', async () => {
    const alone = groupStatus(await survey(client({ 'ws://n2:1': status('n2') }), ['ws://n2:1']));
    expect(statusWarnings(alone)[0]).to.match(/restart or reconnect n1\. Only .* "raftctl recover --host n1"/);
    expect(statusWarnings(alone)[1]).to.match(/^n1 is down: start it/);
    const waits = because('NOT_INITIALIZED', new UnavailableError('it waits', 'not_applied'), { node: 'n3' });
    const nodes: StatusClient = {
      status: (at, options) => (at === 'ws://n3:1' ? Promise.reject(waits) : client(ALL).status(at, options)),
    };
    const { problems } = groupStatus(await survey(nodes, ['ws://n1:1']));
    expect(problems.at(-1)).to.include({ kind: 'waiting', command: 'raftctl renew n3' });
  });

  it('warns once of an expiry, outside the table', async () => {
    const problems = [
      { name: 'tokens', kind: 'expiry', text: 'the token ops expires at 2030-01-01T00:00:00Z: renew it' },
    ];
    const nodes = Object.entries(ALL).map(([at, each]) => [at, { ...each, problems }] as const);
    const found = await survey(client(Object.fromEntries(nodes)), ['ws://n1:1']);
    expect(statusTable(found)).not.to.include('expires');
    expect(statusWarnings(groupStatus(found)).filter((line) => line.includes('expires'))).to.deep.equal([
      `warning: n1, n2, n3: ${problems[0]?.text}`,
    ]);
  });

  it('is not healthy while a learner is meant to vote', async () => {
    const members = MEMBERS.map((each) => (each.role === 'learner' ? { ...each, promoting: true as const } : each));
    const n1 = status('n1', { role: 'leader', membership: { ...status('n1').membership, members } });
    expect(isHealthy((await survey(client({ ...ALL, 'ws://n1:1': n1 }), ['ws://n1:1'])).answers)).to.equal(false);
  });

  it('advises an upgrade for such a learner whose build lacks the cluster version', async () => {
    const members = MEMBERS.map((each) => (each.role === 'learner' ? { ...each, promoting: true as const } : each));
    const peers = members.map(({ id }) => ({ id, connected: true, versions: { min: 1, max: 10 } })) as never;
    const membership = { ...status('n1').membership, members };
    const n1 = status('n1', { role: 'leader', clusterVersion: 11, peers, membership });
    const { problems } = diagnose((await survey(client({ ...ALL, 'ws://n1:1': n1 }), ['ws://n1:1'])).answers);
    expect(JSON.stringify(problems.find(({ kind }) => kind === 'promoting'))).to.include('lacks cluster version 11');
  });

  it('shows a problem once if a node also sends it as a setting', async () => {
    const problems = ['a', 'b'].map((name) => ({ name, text: name }));
    const n2 = status('n2', { problems, settings: [{ name: 'notes', value: 'a; b' }] });
    expect(statusTable(await survey(client({ ...ALL, 'ws://n2:1': n2 }), ['ws://n1:1']))).to.match(/^n2 .* {2}a; b$/m);
  });

  it('promises no election if a voter runs with another data directory', async () => {
    const members = MEMBERS.map((member) => ({ ...member, store: `store of ${member.id}` }));
    const leaderless = { leader: undefined, membership: { ...status('n1').membership, members } };
    const nodes = {
      'ws://n1:1': status('n1', leaderless),
      'ws://n2:1': status('n2', { ...leaderless, storeId: 'empty' }),
    };
    expect(waitingFor(await survey(client(nodes), ['ws://n1:1']))).to.include('data directory of n2 is lost');
  });

  it('shows the file problems of a running node', async () => {
    const problems = [{ name: 'files', kind: 'files', text: 'line 3 of the access file is not valid' }];
    const { answers, best } = await survey(client({ ...ALL, 'ws://n2:1': status('n2', { problems }) }), ['ws://n2:1']);
    expect(statusTable({ answers, best }).split('\n')[1]).to.match(/^n2 .* line 3 of the access file is not valid$/);
    expect(isHealthy(answers)).to.equal(true);
  });
});
