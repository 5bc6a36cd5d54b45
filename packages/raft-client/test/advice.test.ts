import { DamagedDirectoryError, DataLossError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { addAdvice, withAdvice } from '../src/internal.js';

describe('the advice for a message of the core', () => {
  it('names the runbook and the command after the warning, also in a quoted message, and only once', () => {
    const text = withAdvice(`stopped (${new DamagedDirectoryError('a file is cut', undefined, 'n-1').message})`);
    expect(text).to.match(/remove nothing.*damaged-directory\.md.*"raftctl renew n-1".*start it again\)$/);
    expect(withAdvice(text)).to.equal(text);
  });

  it('leaves unknown reasons and other errors as they are', () => {
    expect(withAdvice('failed [NEWER_REASON n1]')).to.equal('failed [NEWER_REASON n1]');
    expect(addAdvice(Object.freeze(new Error('other'))).message).to.equal('other');
  });

  it('is in the stack that Node prints', () => {
    const { message, stack } = addAdvice(new DataLossError('n1', 5));
    expect(message).to.include('"raftctl recover"');
    expect(stack).to.include(message);
  });
});
