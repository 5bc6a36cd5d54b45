import { AppError, ProtocolError, type RaftError } from '@lolraft/raft-core';
import { readFailure, because } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { fromWireError, toWireError } from '../../src/index.js';
import { decodeError, encodeError } from '../../src/error/error-codec.js';

const sent = (error: RaftError): RaftError => fromWireError(decodeError(encodeError(toWireError(error))));

describe('the reason of an error on the wire', () => {
  it('survives forwarding with its facts, even if it is unknown', () => {
    const refusal = { message: 'no', reason: 'CERTIFICATE_REVOKED', facts: { node: 'n3' } };
    const grounds = { reason: 'NEWER', facts: { node: 'n1', peer: 'n2', cluster: 'a'.repeat(32), refusal } };
    expect(sent(sent(Object.assign(new ProtocolError(''), grounds)))).to.deep.include(grounds);
  });

  it('has a long refusal cut', () => {
    const error = because('NOT_INITIALIZED', new ProtocolError(''), { refusal: { message: 'x'.repeat(5_000) } });
    expect(readFailure(sent(error)).facts?.refusal?.message).to.have.length(1_024);
  });

  it("is absent if it is an app's own field, or malformed", () => {
    for (const fields of [{ reason: 'PRIVATE' }, { reason: 'two words', facts: {} }])
      expect(sent(Object.assign(new AppError('NO', ''), fields))).not.to.have.property('reason');
  });
});
