import { describe, it } from 'mocha';
import { Explorer } from '../support/explorer.js';

/** `SEEDS=1..50000 npm test -- FILE` runs more seeds. A failure names its seed. */
const [FROM = 1, TO = 250] = (process.env['SEEDS'] ?? '1..250').split('..').map(Number);
/** Seeds per test, so that long runs show progress. */
const BLOCK = 50;

function walk(seed: number): void {
  const explorer = new Explorer(seed);
  try {
    for (let part = 0; part < 8; part++) {
      explorer.run(100);
      explorer.checkLogMatching();
    }
    explorer.heal();
    explorer.checkLogMatching();
  } catch (error) {
    throw new Error(`seed ${String(seed)}`, { cause: error });
  }
}

describe('random walks over bare cores', function () {
  this.timeout(0);

  for (let from = FROM; from <= TO; from += BLOCK) {
    const to = Math.min(from + BLOCK - 1, TO);
    it(`keep the properties of figure 3, and recover once all faults are healed: seeds ${String(from)} to ${String(to)}`, () => {
      for (let seed = from; seed <= to; seed++) walk(seed);
    });
  }
});
