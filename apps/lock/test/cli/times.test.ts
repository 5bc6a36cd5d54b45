import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type HoldOptions, parseHoldOptions } from '../../src/cli/run-command.js';

describe('the times of lock run', () => {
  const options = { ttl: '10s', grace: '5s' } as HoldOptions;

  it('are in milliseconds unless they have a unit, and wait and grace may be zero', () => {
    const { ttl, grace, wait } = parseHoldOptions({ ...options, ttl: '30s', grace: '0', wait: '2m' });
    expect([ttl, grace, wait]).to.deep.equal([30_000, 0, { wait: 120_000 }]);
    expect(parseHoldOptions({ ...options, wait: '0' }).wait).to.deep.equal({ wait: 0 });
    expect(parseHoldOptions(options).wait).to.deep.equal({});
    expect(() => parseHoldOptions({ ...options, ttl: '0' })).to.throw(InvalidArgumentError, 'ttl must be above 0');
  });
});
