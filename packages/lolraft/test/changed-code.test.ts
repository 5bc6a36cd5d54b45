import { expect } from 'chai';
import { describe, it } from 'mocha';
import { start } from '../src/index.js';
import { testNodes } from './support/cluster.js';
import { defineReleased } from './support/released.js';

const bankWith = (fee: number) =>
  defineReleased({
    name: 'bank',
    state: () => ({ balance: 0 }),
    commands: { add: (state, amount: number) => (state.balance += amount - fee) },
    queries: { balance: (state) => state.balance },
  });

describe('a node whose replay of calls differs', () => {
  const nodes = testNodes();
  async function run(fee: number, repair = true) {
    nodes.lines = [];
    return nodes.adopt(await start({ ...nodes.options('n1'), app: bankWith(fee), consensus: { repair } }));
  }

  it('keeps the new results for good by a snapshot without repair', async () => {
    const first = await run(0);
    await first.commands.add(10);
    // Unlike `close`, `shutdown` takes no snapshot.
    await first.raft.shutdown();
    await first.close();

    const refusing = await run(1);
    await nodes.logged('raftctl keep');
    expect(nodes.hasLogged('During development, delete the data folder')).to.equal(true);
    await refusing.close();

    const accepting = await run(1, false);
    await nodes.logged('it goes on serving');
    await accepting.raft.takeSnapshot();
    expect(await accepting.commands.add(10)).to.equal(18);
    await accepting.close();

    const later = await run(1);
    expect(await later.commands.add(10)).to.equal(27);
    expect(later.raft.status().divergence).to.equal(undefined);
  });
});
