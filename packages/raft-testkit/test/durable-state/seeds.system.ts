import { expect } from 'chai';
import { decodeReplay, encodeReplay, runScenario } from '../../src/sim/index.js';
import { durableReplay } from '../../src/sim/scenarios/durable-scenario.js';

/**
 * The last test runs seed 2. In seed 1834093606, one event ends a read of the log and crashes the node. In seed
 * 2027050163, a member is removed during its backup.
 */
const SEEDS = [1, 3, 4, 5, 1834093606, 2027050163];

describe('random clusters with durable state', function () {
  this.timeout(300_000);

  for (const seed of SEEDS) {
    it(`lol-sim --durable --seed ${seed}`, async () => {
      const { violation } = await runScenario(durableReplay(seed));
      expect(violation).to.equal(undefined, violation?.what);
    });
  }

  it('repeat a run from its file', async () => {
    const replay = durableReplay(2);
    const first = await runScenario(replay);
    expect(first.violation).to.equal(undefined, first.violation?.what);
    expect((await runScenario(decodeReplay(encodeReplay(replay)))).hash).to.equal(first.hash);
  });
});
