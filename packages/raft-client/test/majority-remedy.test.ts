import { expect } from 'chai';
import { describe, it } from 'mocha';
import { majorityRemedy } from '../src/diagnosis/remedy.js';

describe('the advice for a lost majority', () => {
  it('names the host of a replica that has a number', () => {
    expect(majorityRemedy(['n2', 'n3.1'], [], ' --group anna').command).to.equal(
      'raftctl recover --host n2 --host n3 --group anna',
    );
  });
});
