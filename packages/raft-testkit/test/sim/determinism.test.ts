import { expect } from 'chai';
import { describe, it } from 'mocha';
import { runSeed } from '../../src/sim/index.js';
import { GOLDEN } from './golden.js';

describe('the simulator', () => {
  for (const [seed, golden] of GOLDEN) {
    it(`gives the golden trace hash for seed ${seed}`, async () => {
      const { hash, violation } = await runSeed(seed);
      expect({ hash, violation }).to.deep.equal({ hash: golden, violation: undefined });
    });
  }

  it('prints the same trace for the same seed, byte for byte', async () => {
    const runTraced = async (): Promise<{ lines: string; hash: string }> => {
      const lines: string[] = [];
      const { hash } = await runSeed(8, { onLine: (line) => lines.push(line) });
      return { lines: lines.join('\n'), hash };
    };
    const first = await runTraced();
    const second = await runTraced();
    expect(first.lines).to.not.equal('');
    expect(second).to.deep.equal(first);
  });
});
