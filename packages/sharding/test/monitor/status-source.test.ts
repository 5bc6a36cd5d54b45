import type { NodeStatus } from '@lolraft/raft-core';
import { type ClusterReport, failsStatus, mayFail, type StatusSource } from '@lolraft/raft-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ShardMap } from '../../src/index.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { StalledTransfers } from '../../src/survey/stalled-transfers.js';
import { shardStatusSource, type ShardStatusOptions } from '../../src/monitor/status-source.js';
import { NO_HOSTS_KNOWN } from '../../src/monitor/status-without-map.js';
import { healthOf } from '../../src/survey/health.js';
import { collectProblems } from '../../src/survey/replica-problems.js';
import type { HostReport, ReplicaProblem, ReplicaReport } from '../../src/survey/reports.js';
import { Hosts } from '../support/hosts.js';
import { changed, type Facts, finished, mapOf, viewOf } from '../support/reports.js';
import { MapService } from '../support/service.js';

const { signal } = new AbortController();
const sourceOf = (
  map: ShardMap,
  facts: Facts,
  options: ShardStatusOptions = {},
  now = (): number => 0,
): StatusSource => {
  const transfers = new StalledTransfers({ now });
  return shardStatusSource(
    {
      survey: () =>
        Promise.resolve(viewOf(map, facts)).then((view) => ({
          map,
          reports: view.reports,
          stalled: transfers.observe(view),
        })),
      self: () => ({ id: 'h1', report: () => Promise.resolve(viewOf(map).host('h1') ?? expect.fail('no h1')) }),
      withoutMap: () => Promise.resolve(NO_HOSTS_KNOWN),
    },
    options,
  );
};
const reportOf = (map: ShardMap, facts: Facts = {}): Promise<ClusterReport> => sourceOf(map, facts)(signal);
const problemsOf = async (facts: Facts): Promise<string[]> =>
  (await reportOf(mapOf(3), facts)).problems.map(({ text }) => text);
const onHost = (id: string, fields: Partial<ReplicaReport>): Facts => ({
  change: (report): HostReport =>
    report.id === id ? { ...report, replicas: report.replicas.map((each) => ({ ...each, ...fields })) } : report,
});
/** Each replica of the host has this in its status. */
const withFault = (id: string, fault: object): Facts => ({
  change: (report): HostReport => {
    const replicaProblems: ReplicaProblem[] = [];
    for (const { group } of report.id === id ? report.replicas : [])
      collectProblems(replicaProblems, id, { id, group, snapshot: {}, ...fault } as unknown as NodeStatus);
    return { ...report, replicaProblems };
  },
});

describe('the status page of a sharded service', () => {
  it('has a problem for each fault of a host, and without a map', async () => {
    expect(await problemsOf({})).to.deep.equal([]);
    expect(await problemsOf({ quota: 100, bytes: { main: 100 } })).to.include('the quota of h2 is full');
    expect(await problemsOf({ change: (report) => ({ ...report, isDiskFull: true }) })).to.include(
      'the disk of h2 is full',
    );
    expect(await problemsOf(withFault('h2', { divergence: { message: 'at 7' } }))).to.deep.equal([
      'replicas differ on h2, in main, directory',
    ]);
    expect(await problemsOf(onHost('h1', { appliedIndex: 20_000 }))).to.include('h3 is far behind the leader');
    expect((await reportOf(EMPTY_MAP)).problems).to.have.length(1);
  });

  it('does not count a replica without contact with its leader, nor the directory as a shard', async () => {
    const facts = onHost('h3', { lacksLeader: true });
    const { problems, shards, members } = await reportOf(mapOf(3), facts);
    expect(problems.at(-1)?.text).to.contain('on h3: it has no contact with its leader');
    expect(shards?.[0]?.replicas).to.equal('2 of 3');
    expect(members[0]?.role).to.equal('leads 1 of 1');
    expect(viewOf(mapOf(3), facts).liveVoters('main'), 'for the reconciler').to.have.length(3);
  });

  it('counts a shard as unavailable if its followers are cut off, and advises no recovery', async () => {
    const facts = { ...onHost('h3', { lacksLeader: true }), down: ['h2'] };
    expect(healthOf(viewOf(mapOf(3), facts)).unserved).to.have.length(1);
    expect(JSON.stringify(await reportOf(mapOf(3), facts)))
      .to.contain('1 shard is unavailable')
      .and.not.contain('recover');
  });

  it('counts only voters that can acknowledge a write', async () => {
    const resultOf = async (facts: Facts): Promise<[number, boolean]> => {
      const { quorums = [], problems } = await reportOf(mapOf(4), facts);
      return [mayFail({ quorums, problems }), problems.some(failsStatus)];
    };
    expect(await resultOf({})).to.deep.equal([1, false]);
    expect(await resultOf({ down: ['h4'] }), 'it has no replica').to.deep.equal([1, true]);
    expect(await resultOf(onHost('h2', { unreached: ['h3'] }))).to.deep.equal([0, true]);
    expect(await resultOf(onHost('h2', { lacksLeader: true }))).to.deep.equal([0, true]);
    for (const fault of [{ disk: { state: 'slow', oldest: 6_000 } }, { snapshot: { activity: 'installing' } }])
      expect(await resultOf(withFault('h2', fault)), JSON.stringify(fault)).to.deep.equal([0, true]);
    expect(await resultOf({ change: (report) => ({ ...report, isDiskFull: true }) })).to.deep.equal([0, true]);
  });

  it('takes from the app whether a quota is full', async () => {
    const quota = { limit: 100, used: 70, isFull: true };
    const { problems } = await reportOf(mapOf(3), { change: (report) => ({ ...report, quota }) });
    expect(problems[0]).to.include({ severity: 'error', text: 'the quota of h1 is full' });
  });

  it('never shows its own host as down', async () => {
    expect(await problemsOf({ down: ['h1', 'h2', 'h3'] }))
      .to.include('h1 runs, but cannot reach its own address')
      .and.not.include('h1 is down');
  });

  it('advises a recovery that works if a majority has joined again without its data', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3']);
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.untilHealthy();
    await Promise.all([hosts.wipe('h2'), hosts.wipe('h3')]);
    await hosts.start(['h2', 'h3'], { initial: 'existing' });
    for (const id of ['h1', 'h2'])
      await hosts.until(async () => {
        const text = JSON.stringify(await hosts.duties(id)?.statusSource()(signal));
        return text.includes('raftctl recover --host h2 --host h3') && !text.includes('are down');
      }, `${id} advises it`);
    await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await hosts.put('a', '1');
  });

  it('shows the failed checks of other hosts, and a full quota only once', async () => {
    const failedChecks = ['migration', 'quota'].map((name) => ({ name, text: `bad ${name}` }));
    const change = (report: HostReport): HostReport =>
      report.id === 'h2' ? { ...report, failedChecks, quota: { used: 1, limit: 1 } } : report;
    expect(await problemsOf({ change })).to.deep.equal(['h2: bad migration', 'the quota of h2 is full']);
  });

  it('warns of a snapshot that hangs, but not of one that arrives slowly', async () => {
    let now = 0;
    const fields = { isLoading: true, unfetchedBytes: 9 };
    const source = sourceOf(mapOf(3), onHost('h2', fields), {}, () => now);
    const texts: (string | undefined)[] = [];
    for (const unfetchedBytes of [9, 8, 7, 9, 7]) {
      now += 40_000;
      fields.unfetchedBytes = unfetchedBytes;
      texts.push((await source(signal)).problems[0]?.text);
    }
    expect(texts.indexOf('h2 does not finish loading a snapshot')).to.equal(4);
  });

  it('does not take the writes of clients for progress of a move', () => {
    const stalledAfter = (map: ShardMap, factsOf: (value: number) => Facts, values: number[]): readonly string[] => {
      let now = 0;
      const stalls = new StalledTransfers({ now: () => (now += 20_000) });
      return values.flatMap((value) => stalls.observe(viewOf(map, factsOf(value))).moves);
    };
    const moving = changed(mapOf(3), { type: 'move', range: { from: 'm' }, to: ['h1', 'h2', 'h3'] });
    const cleaning: ShardMap = { ...moving, moves: moving.moves.map((move) => ({ ...move, phase: 'clean' })) };
    expect(stalledAfter(cleaning, (main) => ({ bytes: { main } }), [5, 7, 6])).to.have.length(1);
    expect(stalledAfter(cleaning, (main) => ({ bytes: { main } }), [5, 4, 3])).to.have.length(0);
    const placing = changed(mapOf(4), { type: 'place', group: 'main', hosts: ['h1', 'h2', 'h4'] });
    const learner = { group: 'main', id: 'h4', term: 1, bytes: 0, calls: 0 };
    const written = (index: number): Facts => ({
      change: (report) => ({
        ...report,
        replicas: (report.id === 'h4' ? [learner] : report.replicas).map((each) => ({
          ...each,
          lastIndex: index,
          appliedIndex: index,
        })),
      }),
    });
    expect(stalledAfter(placing, written, [1, 2, 3])).to.deep.equal(['the move of main']);
  });

  it('takes the end of a slow installation for progress of a move, though the lag has grown', () => {
    let now = 0;
    const stalls = new StalledTransfers({ now: () => now });
    const placing = changed(mapOf(4), { type: 'place', group: 'main', hosts: ['h1', 'h2', 'h4'] });
    const stalledAt = (seconds: number, appliedIndex: number): readonly string[] => {
      now = seconds * 1_000;
      const learner = { group: 'main', id: 'h4', term: 1, bytes: 0, calls: 0, lastIndex: appliedIndex, appliedIndex };
      const change = (report: HostReport): HostReport => ({
        ...report,
        replicas:
          report.id === 'h4'
            ? [{ ...learner, isLoading: appliedIndex === 0 }]
            : report.replicas.map((each) => ({ ...each, lastIndex: 10 + seconds })),
      });
      return stalls.observe(viewOf(placing, { change })).moves;
    };
    expect([stalledAt(0, 0), stalledAt(40, 10), stalledAt(60, 50)].flat()).to.deep.equal([]);
    expect(stalledAt(90, 50)).to.deep.equal(['the move of main']);
  });

  it('advises only commands that can work', async () => {
    const textOf = async (hosts: number, down: string[]): Promise<string> =>
      JSON.stringify(await reportOf(mapOf(hosts), { down }));
    expect(await textOf(3, ['h3']))
      .to.contain('add a host and then')
      .and.contain('shards apply');
    expect(await textOf(4, ['h3']))
      .to.contain('raftctl remove h3')
      .and.not.contain('add a host');
    const map = changed(mapOf(4), { type: 'place', group: 'main', hosts: ['h1', 'h2', 'h4'] });
    const report = await reportOf(finished(map), { down: ['h2', 'h3'] });
    expect(JSON.stringify(report)).to.contain('under-replicated').and.not.contain('shards apply');
  });

  it('warns of a drained host only if it cannot be emptied', async () => {
    const drained = (map: ShardMap): ShardMap => ({
      ...map,
      hosts: { ...map.hosts, h3: { address: 'mem:h3', isLeaving: true } },
    });
    expect((await reportOf(drained(mapOf(3)))).problems[0]?.text).to.contain('h3 is drained');
    expect((await reportOf(drained(mapOf(4)))).problems).to.deep.equal([]);
  });

  it('warns of moves that make no progress', async () => {
    let now = 0;
    const map = changed(
      mapOf(4),
      { type: 'move', range: { from: 'm' }, to: ['h1', 'h2', 'h3'] },
      { type: 'place', group: 'directory', hosts: ['h1', 'h2', 'h4'] },
    );
    const source = sourceOf(map, {}, {}, () => now);
    expect((await source(signal)).problems).to.deep.equal([]);
    now = 31_000;
    expect((await source(signal)).problems[0]?.text).to.match(/no progress in move \d+, the move of directory/);
  });

  it('shows moves, but by default no key, and never the error of an app', async () => {
    const map = changed(mapOf(3, {}, ['secret']), { type: 'move', range: { from: 'secret2' }, to: ['h1', 'h2', 'h3'] });
    const report = await reportOf(map, { ...onHost('h2', { failure: 'secret' }), down: ['h3'] });
    expect(report.moves).to.have.length(1);
    expect(JSON.stringify(report)).to.contain('unavailable').and.contain('has stopped').and.not.contain('secret');
  });

  it('shows no key that has not moved yet, even if it shows the keys of shards', async () => {
    const map = changed(mapOf(3), { type: 'move', range: { from: 'secret' }, to: ['h1', 'h2', 'h3'] });
    const report = await sourceOf(map, {}, { keys: 'text' })(signal);
    expect(report.moves).to.have.length(1);
    expect(JSON.stringify(report)).not.to.contain('secret');
  });

  it('lists the replicas with entries to apply, unless they load a snapshot', async () => {
    const backlogsOf = async (fields: Partial<ReplicaReport>): Promise<ClusterReport['backlogs']> =>
      (await reportOf(mapOf(3), onHost('h2', fields))).backlogs;
    expect((await backlogsOf({ appliedIndex: 0 }))?.[0]).to.include({ node: 'h2', group: 'main', applied: 0 });
    expect(await backlogsOf({ appliedIndex: 0, isLoading: true })).to.deep.equal([]);
  });

  it('has few problems if 1,000 shards are unavailable', async () => {
    const small = mapOf(3);
    const shards = Array.from({ length: 1_000 }, (_, i) => ({ from: i === 0 ? '' : `${1_000 + i}`, group: `g${i}` }));
    const record = small.groups['main'] ?? expect.fail('no first group');
    const groups = { ...small.groups, ...Object.fromEntries(shards.map(({ group }) => [group, record])) };
    const { problems } = await reportOf({ ...small, shards, groups }, { down: ['h2', 'h3'] });
    expect(problems).to.have.length(5);
    expect(problems[0]?.text).to.equal('1000 shards are unavailable: g0, g1, g2 and 997 more');
  });

  it('shows a quiescent shard as healthy, and does not wake it', async () => {
    await using service = await new MapService().start(undefined, { consensus: { rest: true } });
    await service.untilMap('there is a map', ({ epoch }) => epoch > 0);
    const hosts = service.running;
    const isQuiescent = (): boolean =>
      hosts.every(({ host }) => {
        const { leadership, atRest } = host.group('main').consensusState;
        return leadership === undefined ? atRest : leadership.heartbeatAt === Infinity;
      });
    // Background work may wake the shard now and then. A survey that wakes it would do so every time.
    await service.until(async () => {
      if (!isQuiescent()) return false;
      const reports = await Promise.all(hosts.map((host) => host.statusSource()(signal)));
      return isQuiescent() && reports.every(({ problems }) => problems.length === 0);
    }, 'a survey leaves the shard quiescent');
  });
});
