import { expect } from 'chai';
import { describe, it } from 'mocha';
import { FailureReporter } from '../../src/host/failure-reporter.js';

describe('background failures', () => {
  it('are reported if they persist, at a limited rate', () => {
    const warnings: string[] = [];
    let now = 0;
    const reporter = new FailureReporter(
      (text) => void warnings.push(text),
      () => now,
    );
    for (; now < 25_000; now += 500) {
      reporter.add('lasts', new Error('no way'));
      if (now % 12_000 === 0) reporter.add('comes again', new Error('once'));
    }
    expect(warnings).to.deep.equal(Array.from({ length: 2 }, () => 'lasts: no way; it is tried again'));
  });
});
