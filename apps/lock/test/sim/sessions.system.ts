// Runs the real service and real clients in the simulator, with drifting clocks, kills, pauses and partitions. A client
// that believes it holds a lock must hold it in the log, no session may expire early, and a fenced counter may lose no
// increment. After the faults, every waiter must be served. `LOL_LOCK_SEEDS=5000 FIRST=1000` runs other seeds.
import { SimRandom } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { LockScenario } from './support/scenario.js';
import { withSeededIds } from './support/seeded-ids.js';
import { LockWorld, type Seen } from './support/world.js';

/** Enough for everything that is counted below to happen. */
const DEFAULT_SEEDS = 10;
const SEEDS = Number(process.env['LOL_LOCK_SEEDS'] ?? DEFAULT_SEEDS);
const FIRST = Number(process.env['FIRST'] ?? 1);
/** Seeds per test, so that a long run shows progress. */
const BLOCK = 5;

async function run(
  seed: number,
  change: Partial<LockScenario> = {},
): Promise<{ seen: Seen; hash: string; log: readonly string[] }> {
  try {
    return await withSeededIds(new SimRandom(seed), async () => {
      const world = new LockWorld(seed, change);
      const seen = await world.run();
      return { seen, hash: world.cluster.kernel.trace.hash, log: world.log.outcomes };
    });
  } catch (error) {
    throw new Error(`seed ${seed} (FIRST=${seed} LOL_LOCK_SEEDS=1 runs it alone): ${String(error)}`, { cause: error });
  }
}

describe('the lock service in the simulator', function () {
  this.timeout(3_600_000);

  const all = new Map<string, number>();
  const summary = (): string => [...all].map(([what, count]) => `${count} ${what}`).join(', ');

  for (let from = FIRST; from < FIRST + SEEDS; from += BLOCK) {
    const to = Math.min(from + BLOCK, FIRST + SEEDS) - 1;
    it(`stays safe and live under faults of leaders, links and clocks: seeds ${from} to ${to}`, async () => {
      for (let seed = from; seed <= to; seed++) {
        const seen: Readonly<Record<string, number>> = { ...(await run(seed)).seen };
        for (const [what, count] of Object.entries(seen)) all.set(what, (all.get(what) ?? 0) + count);
      }
    });
  }

  it('has covered the expected situations', function () {
    // Skip if too few seeds were run, or if the earlier tests failed.
    if (SEEDS < DEFAULT_SEEDS || all.size === 0) this.skip();
    if (SEEDS > DEFAULT_SEEDS) console.log(`    ${SEEDS} seeds: ${summary()}`);
    for (const [what, least] of [
      ['grants', 5],
      ['promises', 20],
      ['looks', 10],
      ['terms', 2],
      ['operations', 10],
    ] as const)
      expect(all.get(what), summary()).to.be.above(least * SEEDS);
    for (const what of ['expired', 'spared', 'installs', 'checkpoints'])
      expect(all.get(what), summary()).to.be.above(0);
    // Histories that the checker cannot decide within seconds: two of the first 5,000 seeds. All other checks still
    // apply to them.
    expect(all.get('undecided'), summary()).to.be.at.most(SEEDS / 1_000);
  });

  it('is deterministic for a seed', async () => {
    expect(await run(7)).to.deep.equal(await run(7));
  });

  /** Holders often pause for longer than their TTL. */
  const pausing = { stops: 0.2, holdMax: 3, ttls: [300], users: 5, names: ['a'], duration: 6_000 };

  it('rejects writes of holders that have paused for too long', async () => {
    let refused = 0;
    // A few seeds in ten produce such a write.
    for (let seed = 1; refused === 0 && seed <= 60; seed++) ({ refused } = (await run(seed, pausing)).seen);
    expect(refused).to.be.above(0);
  });

  it('detects lost updates without fencing, caused by pauses alone', async () => {
    const unfenced = { ...pausing, isFenced: false };
    const found: string[] = [];
    // Start at the first seed known to show it. If that changes, a later seed will.
    for (let seed = 5; found.length === 0 && seed <= 60; seed++)
      await run(seed, unfenced).catch((error: unknown) => void found.push(String(error)));
    expect(found.join()).to.match(/additions: one was lost/);
  });
});
