import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failsStatus, problemLine } from '@lolraft/raft-client/internal';
import { diagnoseShards } from '../../src/survey/diagnose.js';
import type { ShardMap } from '../../src/index.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { healthOf, type ServiceHealth } from '../../src/survey/health.js';
import type { HostReport } from '../../src/survey/reports.js';
import { changed, type Facts, mapOf, stateOf, viewOf } from '../support/reports.js';

const problemsOf = (health: ServiceHealth): string[] => diagnoseShards(health).filter(failsStatus).map(problemLine);

describe('the health of a group', () => {
  const statesOf = (facts: Facts): string[] => healthOf(viewOf(mapOf(3), facts)).groups.map(({ state }) => state);

  it('counts no replica that cannot read its snapshot, though it votes', () => {
    const health = (...ids: string[]) => {
      const stateProblem = 'it cannot read its snapshot';
      const change = (report: HostReport): HostReport =>
        ids.includes(report.id)
          ? { ...report, replicas: report.replicas.map((r) => ({ ...r, stateProblem })) }
          : report;
      const { groups, unserved } = healthOf(viewOf(mapOf(3), { change }));
      return [groups[0]?.state, groups[0]?.live, unserved.length];
    };
    expect(health('h2', 'h3')).to.deep.equal(['under-replicated', ['h1'], 0]);
    expect(health('h1', 'h2', 'h3')).to.deep.equal(['unavailable', [], 1]);
  });

  it('follows from its working voters, whatever its leader believes', () => {
    expect(statesOf({})).to.deep.equal(['healthy', 'healthy']);
    expect(statesOf({ down: ['h3'] })).to.deep.equal(['under-replicated', 'under-replicated']);
    expect(statesOf({ down: ['h2', 'h3'] })).to.deep.equal(['unavailable', 'unavailable']);
  });

  it('is under-replicated with fewer members than the map asks for, unless the service has one host', () => {
    const onHosts = (...ids: string[]): ShardMap => {
      const hosts = ids.map((id) => ({ id, address: `mem:${id}` }));
      return changed(EMPTY_MAP, { type: 'found', group: 'main', directory: 'directory', hosts, replicas: 3 });
    };
    const five = healthOf(viewOf({ ...mapOf(5), replicas: 5 }));
    expect(problemsOf(five).join()).to.match(/^fewer than 5 replicas of main, directory: "raftctl shards apply"/);
    const two = healthOf(viewOf(onHosts('h1', 'h2')));
    expect(two.groups[0]).to.include({ state: 'under-replicated', wanted: 3 });
    expect(problemsOf(two).join()).to.include('Add a host, or run "raftctl shards policy replicas=2"');
    const one = healthOf(viewOf(onHosts('h1')));
    expect(one.groups[0]).to.include({ state: 'healthy', wanted: 1 });
    expect(problemsOf(one)).to.deep.equal([]);
  });

  it('names the recovery only if a majority is down', () => {
    const textOf = (...down: string[]): string => problemsOf(healthOf(viewOf(mapOf(4), { down }))).join();
    expect(textOf('h3', 'h4')).to.not.include('recover');
    expect(textOf('h2', 'h3', 'h4')).to.include('"raftctl recover --host h2 --host h3"');
  });

  it('is not complete before the change that gives a member its vote is committed', () => {
    const state = stateOf(['h1', 'h2', 'h3']);
    const leadership = { ...state, membership: { ...state.membership, committed: false } };
    const change: Facts['change'] = (report) => ({
      ...report,
      replicas: report.replicas.map((each) => (each.leadership === undefined ? each : { ...each, leadership })),
    });
    expect(statesOf({ change })).to.deep.equal(['under-replicated', 'under-replicated']);
  });
});
