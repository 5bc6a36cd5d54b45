import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { CallEnd, SimCluster, SimNode } from '../../src/sim/index.js';
import { hold, leaderOf, othersOf, settled } from './support.js';

interface Cost {
  /** Writes to the disk of the leader, and of each follower: each is one sync. */
  readonly leader: number;
  readonly followers: readonly number[];
  /** Messages with entries that go to each follower. */
  readonly appends: readonly number[];
}

/** The cost of committing `commands` commands that arrive in one turn. */
async function costOf(cluster: SimCluster, commands: number): Promise<Cost> {
  const leader = leaderOf(cluster);
  const others = othersOf(cluster, leader);
  const before = new Map(cluster.nodes.map((node) => [node, node.disk.writes]));
  const sent: string[] = [];
  // This filter only counts messages, and holds none.
  const observer = hold(cluster, ['append'], (_, to) => {
    sent.push(to);
    return false;
  });
  const ends: CallEnd[] = [];
  for (let key = 0; key < commands; key++)
    cluster.write(leader, cluster.put(key % 8, key), {}, (end) => ends.push(end));
  await cluster.until('all have responses', () => ends.length === commands);
  expect(ends.every(({ type }) => type === 'ok')).to.equal(true);
  observer.release();
  const writes = (node: SimNode): number => node.disk.writes - (before.get(node) ?? 0);
  return {
    leader: writes(leader),
    followers: others.map(writes),
    appends: others.map(({ id }) => sent.filter((to) => to === id).length),
  };
}

describe('the cost of writes', () => {
  for (const commands of [1, 16, 256, 1_000])
    it(`${commands} of one turn: one message to each follower, and one write to each disk`, async () => {
      expect(await costOf(await settled(), commands)).to.deep.equal({ leader: 1, followers: [1, 1], appends: [1, 1] });
    });
});
