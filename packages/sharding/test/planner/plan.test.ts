import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { placeNew, plan, planLeaders, type ShardMap } from '../../src/index.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';

interface Wish {
  readonly hosts: readonly { readonly zone: string | undefined; readonly isLeaving: boolean }[];
  readonly groups: readonly { readonly places: readonly number[]; readonly left: readonly number[] }[];
  readonly replicas: number;
}

function mapOf({ hosts, groups, replicas }: Wish): ShardMap {
  const ids = (indexes: readonly number[]): string[] => [
    ...new Set(indexes.map((index) => `h${index % hosts.length}`)),
  ];
  return {
    ...EMPTY_MAP,
    epoch: 1_000,
    replicas,
    hosts: Object.fromEntries(hosts.map((host, i) => [`h${i}`, { address: `a${i}`, ...host }])),
    groups: Object.fromEntries(
      groups.map(({ places: indexes, left }, i) => {
        const on = ids(indexes);
        return [`shard-${i + 1}`, { founders: [], hosts: on, left: ids(left).filter((id) => !on.includes(id)) }];
      }),
    ),
  };
}

const place = fc.nat({ max: 6 });
const layout: fc.Arbitrary<Wish> = fc.record({
  hosts: fc.array(
    fc.record({
      zone: fc.option(fc.constantFrom('x', 'y', 'z'), { nil: undefined }),
      isLeaving: fc.boolean().map((is) => is && true),
    }),
    { minLength: 1, maxLength: 7 },
  ),
  groups: fc.array(
    fc.record({ places: fc.array(place, { minLength: 1, maxLength: 5 }), left: fc.array(place, { maxLength: 2 }) }),
    { maxLength: 12 },
  ),
  replicas: fc.integer({ min: 1, max: 5 }),
});

const loads = (map: ShardMap): number[] =>
  Object.keys(map.hosts).map((id) => Object.values(map.groups).filter(({ hosts }) => hosts.includes(id)).length);

function applied(map: ShardMap, changes: ReturnType<typeof plan>): ShardMap {
  const groups = { ...map.groups };
  for (const { group, hosts } of changes) {
    const { left, hosts: old } = groups[group]!;
    groups[group] = { founders: [], hosts, left: [...left, ...old.filter((id) => !hosts.includes(id))] };
  }
  return { ...map, groups };
}

describe('a plan of replicas', () => {
  it('has at most one replica of a group per host, none on a forbidden host, and never fewer than before', () => {
    fc.assert(
      fc.property(layout, (input) => {
        const map = mapOf(input);
        const now = new Map(Object.entries(map.groups).map(([id, group]) => [id, group.hosts]));
        const left = new Map(Object.entries(map.groups).map(([id, group]) => [id, new Set(group.left)]));
        for (const { group, hosts, from, to } of plan(map)) {
          const before = now.get(group)!;
          expect(new Set(hosts).size).to.equal(hosts.length);
          expect([...hosts].sort()).to.deep.equal(
            [...before.filter((id) => id !== from), ...(to === undefined ? [] : [to])].sort(),
          );
          if (to !== undefined) {
            expect(left.get(group)!.has(to), 'comes back').to.equal(false);
            expect(map.hosts[to]!.isLeaving, 'to a host that leaves').to.not.equal(true);
          }
          if (from !== undefined) left.get(group)!.add(from);
          expect(hosts.length).to.be.at.least(Math.min(before.length, map.replicas));
          now.set(group, hosts);
        }
      }),
    );
  });

  it('is complete: after it is applied, the next plan is empty', () => {
    fc.assert(
      fc.property(layout, (input) => {
        const map = mapOf(input);
        expect(plan(applied(map, plan(map)))).to.deep.equal([]);
      }),
    );
  });

  it("balances the hosts' load with the fewest moves", () => {
    const even = fc.record({
      hosts: fc.array(fc.constant({ zone: undefined, isLeaving: false }), { minLength: 3, maxLength: 7 }),
      groups: fc.array(
        fc.record({ places: fc.uniqueArray(place, { minLength: 3, maxLength: 3 }), left: fc.constant([]) }),
      ),
      replicas: fc.constant(3),
    });
    fc.assert(
      fc.property(even, (input) => {
        const map = mapOf(input);
        fc.pre(Object.values(map.groups).every(({ hosts }) => hosts.length === 3));
        const before = loads(map);
        const changes = plan(map);
        const after = loads(applied(map, changes));
        expect(Math.max(...after) - Math.min(...after)).to.be.at.most(1);
        const average = before.reduce((sum, load) => sum + load, 0) / before.length;
        const over = before.reduce((sum, load) => sum + Math.max(0, load - Math.ceil(average)), 0);
        const under = before.reduce((sum, load) => sum + Math.max(0, Math.floor(average) - load), 0);
        expect(changes).to.have.length(Math.max(over, under));
      }),
    );
  });

  it('spreads each group over as many zones as there are', () => {
    const zones = ['x', 'x', 'x', 'y', 'z'];
    const hosts = zones.map((zone) => ({ zone, isLeaving: false }));
    const map = mapOf({
      hosts,
      groups: Array.from({ length: 4 }, () => ({ places: [0, 1, 2], left: [] })),
      replicas: 3,
    });
    for (const { hosts: on } of Object.values(applied(map, plan(map)).groups))
      expect(new Set(on.map((id) => map.hosts[id]!.zone)).size).to.equal(3);
    expect(new Set(placeNew(map).map((id) => map.hosts[id]!.zone)).size).to.equal(3);
  });

  it('moves large groups apart', () => {
    const hosts = [0, 1].map(() => ({ zone: undefined, isLeaving: false }));
    const map = mapOf({ hosts, groups: Array.from({ length: 4 }, () => ({ places: [0], left: [] })), replicas: 1 });
    const weights = new Map([
      ['shard-1', 10],
      ['shard-2', 10],
    ]);
    const after = applied(map, plan(map, weights));
    expect(after.groups['shard-1']!.hosts).to.not.deep.equal(after.groups['shard-2']!.hosts);
  });
});

describe('a plan of leaders', () => {
  it('balances leaders as far as the groups allow, without needless transfers', () => {
    const hosts = Array.from({ length: 3 }, () => ({ zone: undefined, isLeaving: false }));
    const map = mapOf({
      hosts,
      groups: Array.from({ length: 9 }, () => ({ places: [0, 1, 2], left: [] })),
      replicas: 3,
    });
    const leaders = new Map(Object.keys(map.groups).map((group) => [group, 'h0']));
    const changes = planLeaders(map, leaders);
    expect(changes).to.have.length(6);
    for (const { group, to } of changes) leaders.set(group, to);
    expect(planLeaders(map, leaders)).to.deep.equal([]);
  });
});
