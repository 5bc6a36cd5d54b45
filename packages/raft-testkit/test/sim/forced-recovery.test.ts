import { expect } from 'chai';
import { describe, it } from 'mocha';
import { runScenario, steadyScenario } from '../../src/sim/index.js';

describe('a forced recovery beside a majority that keeps writing', () => {
  for (const nodes of [3, 5])
    it(`keeps rule 26 with ${nodes} nodes, and the lost names return`, async () => {
      const stores = new Set<string>();
      const onLine = (line: string): void => {
        const store = /starts on (\w+)/.exec(line)?.[1];
        if (store !== undefined) stores.add(store);
      };
      const scenario = { ...steadyScenario(nodes), duration: 100, forcedRecovery: true };
      const { violation } = await runScenario({ seed: 1, scenario }, { onLine });
      expect(violation).to.equal(undefined);
      expect(stores.size - nodes, 'empty disks').to.be.greaterThan(nodes / 2);
    }).timeout(60_000);
});
