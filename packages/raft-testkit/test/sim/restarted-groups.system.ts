import { expect } from 'chai';
import { describe, it } from 'mocha';
import { runScenario, SimRandom } from '../../src/sim/index.js';
import { drawBasicScenario } from '../../src/sim/scenarios/scenario.js';

describe('groups that are stopped and started again while their host runs', () => {
  for (const seed of [4, 7, 9, 12])
    it(`lose nothing and violate no rule: seed ${seed}`, async () => {
      const drawn = drawBasicScenario(new SimRandom(seed));
      const faults = { ...drawn.faults, restartGroup: 30 };
      const every = drawn.consensus.electionTimeoutMin;
      let restarts = 0;
      const result = await runScenario(
        { seed, scenario: { ...drawn, faults, faultEvery: every } },
        { onLine: (line) => void (restarts += / runs \w+ again/.test(line) ? 1 : 0) },
      );
      expect(result.violation).to.equal(undefined);
      expect(restarts).to.be.above(2);
    }).timeout(120_000);
});
