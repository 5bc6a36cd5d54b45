import { UsageError } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { parseOptions } from '../src/options.js';
import { DEFAULTS, SHARDED_DEFAULTS } from '../src/run.js';

describe('the options of a run', () => {
  it('have other defaults with shards, and reject unsupported reads', () => {
    expect(parseOptions(['--seed', '1'])).to.deep.equal({ ...DEFAULTS, json: false });
    const sharded = { ...SHARDED_DEFAULTS, shards: 8, json: false };
    expect(parseOptions(['--seed', '1', '--shards', '8'])).to.deep.equal(sharded);
    expect(parseOptions(['--seed', '1', '--shards', '8', '--nodes', '3'])).to.deep.equal({ ...sharded, nodes: 3 });
    expect(parseOptions(['--seed', '1', '--shards', '8', '--watchers', '1'])).to.deep.equal({
      ...sharded,
      watchers: 1,
    });
    expect(() => parseOptions(['--shards', '8', '--reads', 'leader,local'])).to.throw(UsageError, /no local reads/);
  });

  it('name the versions of Node.js and the released commit to mix', () => {
    const options = parseOptions(['--node-versions', '24,26', '--released', '5959b355']);
    expect(options).to.deep.include({ nodeVersions: [24, 26], released: '5959b355' });
    for (const list of ['18', '20,', 'latest'])
      expect(() => parseOptions(['--node-versions', list])).to.throw(UsageError, /--node-versions/);
  });
});
