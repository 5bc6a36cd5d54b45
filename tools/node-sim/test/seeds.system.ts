import { expect } from 'chai';
import { describe, it } from 'mocha';
import { expectToPass, simulate } from './support/command.js';

// Each run of CI has these seeds, which take about a minute of one core.
describe('the simulation of whole nodes', () => {
  it('passes its first seeds, among them both services of the scenario changes', () => {
    const output = simulate('--seeds 1..23');
    expect(/^23 passed, 0 failed$/m.test(output), output).to.equal(true);
    for (const service of ['memory', 'sqlite']) expect(output).to.include(`scenario=changes service=${service} `);
  });

  it('waits for a merge that the last uploads of a burst make necessary', () => {
    expectToPass('--seeds 2027061513,2027061596');
  });

  it('repeats the trace of a seed', () => {
    expectToPass('--twice --seeds 7,10,11');
  });
});
