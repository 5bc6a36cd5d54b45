import { expect } from 'chai';
import { runScenario } from '../../src/sim/index.js';
import { durableReplay } from '../../src/sim/scenarios/durable-scenario.js';
import { withReserve } from '../../src/sim/scenarios/reserve-scenario.js';

const SEEDS = [1, 2, 3, 4, 5];

describe('random clusters whose disks have a reserve', function () {
  this.timeout(300_000);

  for (const seed of SEEDS) {
    it(`lol-sim --durable --reserve --seed ${seed}`, async () => {
      const { violation } = await runScenario(withReserve(durableReplay(seed)));
      expect(violation).to.equal(undefined, violation?.what);
    });
  }
});
