import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { SimCall } from '../../src/sim/workload/calls.js';
import { checkHistories } from '../../src/sim/checks/check-histories.js';
import type { SimCluster } from '../../src/sim/index.js';

describe('the check of simulated histories', () => {
  it('draws a linearizability violation', () => {
    const read = (value: number, began: number): SimCall => ({
      group: 'main',
      level: 'linearizable',
      command: undefined,
      key: 3,
      began,
      ended: began + 1,
      end: { type: 'ok', index: 1, response: undefined, value },
    });
    const violations: string[] = [];
    const cluster = {
      calls: { history: [read(0, 0), read(8, 2)] },
      kernel: { violate: (rule: string, what: string) => violations.push(`${rule}: ${what}`) },
    };
    expect(checkHistories(cluster as unknown as SimCluster)).to.equal(0);
    expect(violations).to.have.length(1);
    expect(violations[0]).to.match(/^linearizability: the 2 operations on main k3 cannot be ordered/);
    expect(violations[0]).to.match(/┣━+ get → 8 ━+┫/);
  });
});
