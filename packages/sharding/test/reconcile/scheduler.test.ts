import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import type { MapChange, ShardMap } from '../../src/index.js';
import { DEFAULT_POLICY } from '../../src/directory/policy.js';
import { conditionsOf } from '../../src/planner/conditions.js';
import { obstaclesOf, placeNewWith, planAhead, planWith } from '../../src/planner/plan.js';
import { GIVE_UP_AFTER, Scheduler } from '../../src/reconcile/scheduler.js';
import { changed, declared, type Facts, finished, mapOf, viewOf } from '../support/reports.js';

const { replaceAfter, balanceAfter, mergeAfter, splitBytes } = DEFAULT_POLICY;
const CUTS = 'b c d e f g h i j'.split(' ');

/** The schedule after the service has been in this state for `time` milliseconds. */
function after(time: number, map: ShardMap, facts: Facts = {}) {
  const scheduler = new Scheduler();
  scheduler.schedule(viewOf(map, facts), 0);
  return scheduler.schedule(viewOf(map, facts), time);
}

const targetsOf = (changes: readonly MapChange[]): string[] =>
  changes.map((change) => (change.type === 'place' ? change.hosts.join() : change.type));

describe('the scheduler', () => {
  it('replaces a host only after it has been down without a break, a few groups at a time', () => {
    const map = mapOf(4, {}, CUTS);
    const down = { down: ['h3'] };
    expect(after(replaceAfter - 1, map, down).changes).to.deep.equal([]);
    expect(targetsOf(after(replaceAfter, map, down).changes)).to.deep.equal(Array(4).fill('h1,h2,h4'));
    const scheduler = new Scheduler();
    scheduler.schedule(viewOf(map, down), 0);
    scheduler.schedule(viewOf(map), 1);
    expect(scheduler.schedule(viewOf(map, down), replaceAfter).changes).to.deep.equal([]);
  });

  it('begins nothing while it is paused, or for a group without a majority', () => {
    const large = { down: ['h3'], bytes: { main: 2 * splitBytes } };
    expect(after(replaceAfter, mapOf(4, { automatic: false }), large)).to.deep.include({ changes: [], splits: [] });
    expect(after(replaceAfter, mapOf(5), { down: ['h2', 'h3'] }).changes).to.deep.equal([]);
  });

  it('goes on with other groups while a placement or a move waits for a group without a majority', () => {
    const lost = finished(changed(mapOf(6, { maxChanges: 1 }), { type: 'move', range: { from: 'm' }, to: ['h5'] }));
    const group = lost.shards[1]?.group ?? '';
    const placing = changed(lost, { type: 'place', group, hosts: ['h4'] });
    const moving = changed(lost, { type: 'move', range: { from: 'm' }, to: 'main' });
    for (const map of [placing, moving]) {
      const repair = after(replaceAfter, map, { down: ['h3', 'h5'] }).changes;
      expect(repair.map(({ type }) => type)).to.deep.equal(['place']);
      const drained = changed(map, { type: 'drain', id: 'h3', isLeaving: true });
      expect(after(balanceAfter, drained, { down: ['h5'] }).changes.map(({ type }) => type)).to.deep.equal(['place']);
    }
  });

  it('gives a new host its share only after nothing has changed for a while', () => {
    const map = mapOf(4, {}, CUTS);
    expect(after(balanceAfter - 1, map).changes).to.deep.equal([]);
    expect(after(balanceAfter, map).changes).to.have.length(4);
    expect(after(balanceAfter, mapOf(5, {}, CUTS), { down: ['h5'] }).changes, 'a host is away').to.deep.equal([]);
  });

  it('rebuilds a replica elsewhere that has stopped for as long as a host may be down', () => {
    const change: Facts['change'] = (report) => ({
      ...report,
      replicas: report.replicas.map((each) =>
        each.id === 'h2' && each.group === 'main' ? { ...each, failure: 'damaged' } : each,
      ),
    });
    const { changes } = after(replaceAfter, mapOf(4, { balanceAfter: 2 * replaceAfter }), { change });
    expect(changes).to.deep.equal([{ type: 'place', group: 'main', hosts: ['h1', 'h3', 'h4'] }]);
  });

  it('cancels a placement and a move whose targets stay down, also while it is paused', () => {
    const map = changed(
      mapOf(5, { automatic: false }),
      { type: 'place', group: 'directory', hosts: ['h1', 'h2', 'h4'] },
      { type: 'move', range: { from: 'm' }, to: ['h1', 'h4', 'h5'] },
    );
    const facts = { down: ['h4', 'h5'] };
    expect(after(GIVE_UP_AFTER - 1, map, facts).changes).to.deep.equal([]);
    expect(targetsOf(after(GIVE_UP_AFTER, map, facts).changes)).to.deep.equal(['h1,h2,h3', 'step']);
    expect(after(GIVE_UP_AFTER, map).changes).to.deep.equal([]);
  });

  it('repairs on another host after a placement has failed', () => {
    const scheduler = new Scheduler();
    const down = { down: ['h3'] };
    const start = mapOf(5, { maxChanges: 1 });
    scheduler.schedule(viewOf(start, down), 0);
    const first = scheduler.schedule(viewOf(start, down), replaceAfter).changes;
    const placing = changed(start, ...first);
    scheduler.schedule(viewOf(placing, down), replaceAfter + 1);
    const cancelled = changed(placing, { type: 'place', group: 'directory', hosts: ['h1', 'h2', 'h3'] });
    const second = scheduler.schedule(viewOf(cancelled, down), replaceAfter + 2).changes;
    expect(targetsOf([...first, ...second])).to.deep.equal(['h1,h2,h4', 'h1,h2,h5']);
  });

  it('plans no further ahead for the load than it may act', () => {
    const map = mapOf(6, {}, CUTS);
    const conditions = conditionsOf(viewOf(map));
    expect(planAhead(map, conditions, 4)).to.deep.equal(planWith(map, conditions).slice(0, 4));
  });

  it('splits a large shard at once, and a busy one only if it stays busy', () => {
    const map = mapOf(3);
    expect(after(1, map, { bytes: { main: splitBytes + 1 } }).splits).to.deep.equal([{ group: 'main', by: 'size' }]);
    expect(after(1, map, { bytes: { main: splitBytes + 1 }, down: ['h3'] }).splits).to.deep.equal([]);
    const scheduler = new Scheduler();
    const splitsAt = (time: number) => scheduler.schedule(viewOf(map, { calls: { main: 20 * time } }), time).splits;
    expect([0, 1, balanceAfter, balanceAfter + 1].map(splitsAt)).to.deep.equal([
      [],
      [],
      [],
      [{ group: 'main', by: 'calls' }],
    ]);
  });

  it('merges only what it has split, and only far below the limit of a split', () => {
    const manual = mapOf(3, {}, ['m']);
    const { epoch: expected } = manual;
    const map = finished(changed(manual, { type: 'split', range: { from: 't' }, to: ['h1', 'h2', 'h3'], expected }));
    const [, before = '', last = ''] = map.shards.map(({ group }) => group);
    const mergesAt = (times: readonly number[], bytes: number, input = map) => {
      const scheduler = new Scheduler();
      return times.flatMap((time) => scheduler.schedule(viewOf(input, { bytes: { [last]: bytes } }), time).changes);
    };
    const withoutSplits = changed(map, { type: 'configure', policy: { splitBytes: 0, splitRate: 0 } });
    expect(mergesAt([0, 1, mergeAfter + 1], splitBytes, withoutSplits)).to.deep.equal([]);
    expect(mergesAt([0, 1, mergeAfter], 0)).to.deep.equal([]);
    expect(mergesAt([0, 1, mergeAfter + 1], splitBytes / 4)).to.deep.equal([]);
    expect(mergesAt([0, 1, mergeAfter + 1], 0)).to.deep.equal([
      { type: 'move', range: { from: 't', to: undefined }, to: before },
    ]);
  });

  it('merges no shards of which only one has migrated', () => {
    const first = mapOf(3);
    const split = { type: 'split', range: { from: 't' }, to: ['h1', 'h2', 'h3'], expected: first.epoch } as const;
    const map = finished(changed(first, split));
    const merges = (shapeOf: (group: string) => string): number => {
      const scheduler = new Scheduler();
      const change = declared(undefined, (group) => ({ shape: shapeOf(group), hasCalls: false }));
      return [0, 1, mergeAfter + 1].flatMap((time) => scheduler.schedule(viewOf(map, { change }), time).changes).length;
    };
    expect([merges(() => 'equal'), merges((group) => group)]).to.deep.equal([1, 0]);
  });

  it('converges within its rate limit, and places nothing on a dead or full host', () => {
    const service = fc.record({
      hosts: fc.integer({ min: 3, max: 7 }),
      sizes: fc.array(fc.nat({ max: 30 }), { minLength: 1, maxLength: 10 }),
      dead: fc.subarray(['h1', 'h5', 'h6']),
      quota: fc.integer({ min: 20, max: 400 }),
    });
    const property = fc.property(service, ({ hosts, sizes, dead: down, quota }) => {
      let map = mapOf(hosts, { maxChanges: 2 }, CUTS.slice(0, sizes.length - 1));
      const bytes = Object.fromEntries(map.shards.map(({ group }, i) => [group, sizes[i] ?? 0]));
      const scheduler = new Scheduler();
      const counts = Array.from({ length: 40 }, (_, round) => {
        const before = viewOf(map, { down, quota, bytes });
        const { changes } = scheduler.schedule(before, round * replaceAfter);
        map = finished(changed(map, ...changes));
        const now = viewOf(map, { down, quota, bytes });
        for (const [id, group] of Object.entries(map.groups))
          for (const host of group.hosts.filter((each) => before.map.groups[id]?.hosts.includes(each) === false)) {
            expect(down).not.to.include(host);
            expect(now.host(host)?.quota?.used).to.be.at.most(0.9 * quota);
          }
        return changes.length;
      });
      expect(Math.max(...counts)).to.be.at.most(2);
      expect(counts.slice(-10)).to.deep.equal(Array(10).fill(0));
    });
    fc.assert(property, { seed: 33, numRuns: 60 });
  });
});

describe('a plan that knows the hosts', () => {
  it('leaves a replica on a drained host if no other has capacity, and says so', () => {
    const map = changed(mapOf(4), { type: 'drain', id: 'h1', isLeaving: true });
    const conditions = conditionsOf(viewOf(map, { quota: 100, bytes: { main: 91 } }));
    expect(planWith(map, conditions).map(({ group }) => group)).to.deep.equal(['directory']);
    expect(obstaclesOf(map, conditions)).to.deep.equal([
      'main cannot leave h1: h4 has no capacity for 91 bytes within its quota or on its disk',
    ]);
  });

  it('drops the replica of a host that is down, if a group has too many', () => {
    const map = { ...mapOf(3), replicas: 2 };
    expect(planWith(map, conditionsOf(viewOf(map, { down: ['h2'] }))).map(({ from }) => from)).to.deep.equal([
      'h2',
      'h2',
    ]);
  });

  it('places a new group on hosts that are up, with at most a minority on hosts that are down', () => {
    const hostsFor = (hosts: number, down: readonly string[]): string[] =>
      placeNewWith(mapOf(hosts), conditionsOf(viewOf(mapOf(hosts), { down })), 0);
    expect(hostsFor(5, ['h4', 'h5'])).to.deep.equal(['h1', 'h2', 'h3']);
    expect(hostsFor(3, ['h3'])).to.deep.equal(['h1', 'h2', 'h3']);
    expect(hostsFor(3, ['h2', 'h3'])).to.deep.equal([]);
  });
});
