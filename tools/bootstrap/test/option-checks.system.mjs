import { expect } from 'chai';
import { loadSources, optionParameters, ownerOf, uncheckedParameters } from '../option-checks.mjs';

describe('public functions with options', () => {
  it('check the names of their options', () => {
    const sources = loadSources();
    expect(optionParameters(sources).map(ownerOf)).to.include.members(['start', 'RaftClient', 'KvsClient.put']);
    expect(uncheckedParameters(sources).map(ownerOf)).to.deep.equal([]);
  });
});
