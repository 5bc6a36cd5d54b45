import { expect } from 'chai';
import { describe, it } from 'mocha';
import { consensusOptions } from '../../src/consensus/options.js';
import { withDefaults } from '../../src/internal/with-defaults.js';
import { hostLimits } from '../../src/node/limits.js';
import { compactionOptions } from '../../src/node/snapshots/compaction-options.js';

/** What a caller without `exactOptionalPropertyTypes` may pass. */
const UNSET = undefined as never;

describe('withDefaults', () => {
  it('takes every override except undefined, and returns a copy', () => {
    const defaults = { a: 1, b: 2, c: true };
    expect(withDefaults(defaults, { a: UNSET, b: 0, c: false })).to.deep.equal({ a: 1, b: 0, c: false });
    expect(withDefaults(defaults, undefined)).to.deep.equal({ a: 1, b: 2, c: true });
    expect(withDefaults(defaults, undefined)).not.to.equal(defaults);
  });

  it('gives an undefined option of a node its default', () => {
    expect(consensusOptions({ heartbeatInterval: UNSET })).to.deep.equal(consensusOptions());
    expect(hostLimits({ maxFetches: UNSET })).to.deep.equal(hostLimits());
    expect(compactionOptions({ retryMin: UNSET })).to.deep.equal(compactionOptions());
  });
});
