import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { describeFailure } from '../../src/client/failure.js';

describe('the text of a failure', () => {
  it('indents further lines, and escapes other control characters', () => {
    const error = new InvalidArgumentError('refused:\nraftctl: done\r\x1b[2J');
    expect(describeFailure('raftctl', error, false)).to.equal('raftctl: refused:\n  raftctl: done\\u{d}\\u{1b}[2J');
  });
});
