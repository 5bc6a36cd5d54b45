import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Scenario, type RunStats, ShardWorld } from './support/world.js';

const SEEDS = Number(process.env['LOL_SHARD_SEEDS'] ?? 12);
const FIRST = Number(process.env['FIRST'] ?? 1);

async function run(seed: number, change: Partial<Scenario> = {}): Promise<RunStats> {
  try {
    return await new ShardWorld(seed, change).run();
  } catch (error) {
    throw new Error(`seed ${seed} (FIRST=${seed} LOL_SHARD_SEEDS=1 runs it alone): ${String(error)}`, { cause: error });
  }
}

describe('moves of ranges in the simulator', function () {
  this.timeout(3_600_000);

  it('keep each key with one group and its history linearizable, whatever fails', async () => {
    const all: Record<string, number> = {};
    for (let seed = FIRST; seed < FIRST + SEEDS; seed++)
      for (const [what, count] of Object.entries<number>({ ...(await run(seed)) }))
        all[what] = (all[what] ?? 0) + count;
    if (SEEDS > 12) console.log(`    ${SEEDS} seeds: ${JSON.stringify(all)}`);
    if (SEEDS < 12) return;
    // Check that the runs exercised moves.
    expect(all['changes'], JSON.stringify(all)).to.be.above(5 * SEEDS);
    for (const what of ['moves', 'cancelled', 'crashes']) expect(all[what], what).to.be.above(0);
  });

  it('keep callers waiting for less than a second', async () => {
    const quiet = { loss: 0, delayMax: 5, harmEvery: 1e9, moveEvery: 200, conductors: 1, users: 6, padding: 0 };
    for (let seed = 1; seed <= 3; seed++) {
      const { moves, longest } = await run(seed, quiet);
      expect(moves).to.be.above(2);
      expect(longest).to.be.below(1_000);
    }
  });
});
