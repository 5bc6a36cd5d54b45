import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { SimNode } from '../../src/sim/index.js';
import { agreed, hold, leaderOf, othersOf, read, settled, stateOf, write } from './support.js';

describe('repair scenarios', () => {
  it('rule 23: an outvoted replica serves nothing after a restart, if the last report has no majority', async () => {
    const cluster = await settled({ consensus: { checkInterval: 100 }, compaction: {} });
    const leader = leaderOf(cluster);
    const [odd, away] = othersOf(cluster, leader) as [SimNode, SimNode];
    await write(cluster, 1, 1);
    await agreed(cluster);
    const offers = hold(cluster, ['snapshotOffer']);
    odd.corrupt(0);
    void odd.group(0)?.takeSnapshot();
    await cluster.until('the snapshot', () => stateOf(odd).snapshot.index > 0);
    await write(cluster, 1, 2);
    await cluster.until('the alarm', () => odd.isInRepair(0));
    away.crash();
    const reported = stateOf(leader).log.lastIndex + 3;
    await write(cluster, 1, 3);
    await cluster.until('the next report', () => stateOf(odd).commitIndex >= reported);
    odd.crash();
    odd.start();
    await cluster.until('it follows', () => odd.group(0)?.consensusState.leader !== undefined);
    expect((await read(cluster, odd, 1)).type).not.to.equal('ok');
    offers.drop();
    await cluster.until('the repair', () => !odd.isInRepair(0));
    expect([(await read(cluster, odd, 1)).type, odd.app(0)?.isCorrupt]).to.deep.equal(['ok', false]);
  });
});
