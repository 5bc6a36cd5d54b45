import { expect } from 'chai';
import { describe, it } from 'mocha';
import { errorCode, isDiskFull } from '../src/index.js';

describe('errors of the file system', () => {
  it('are classified by their code', () => {
    const errors = ['ENOSPC', 'EDQUOT', 'EIO', 5].map((code) => Object.assign(new Error('failed'), { code }));
    expect(errors.map(errorCode)).to.deep.equal(['ENOSPC', 'EDQUOT', 'EIO', undefined]);
    expect(errors.map(isDiskFull)).to.deep.equal([true, true, false, false]);
  });
});
