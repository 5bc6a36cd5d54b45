import { expect } from 'chai';
import { AppError, RaftError, UnauthenticatedError, UnavailableError } from '../../src/model/errors.js';
import { readFailure } from '../../src/model/failure.js';
import { because, errorWithReason } from '../../src/model/reason.js';

describe('the reason of a failure', () => {
  it('is STARTING for the sentences that 0.3.0 sends without it', () => {
    for (const message of ['the host is starting', 'ws://a:1: the node is starting'])
      expect(readFailure({ message }).reason).to.equal('STARTING');
  });

  it('is the stated one, even if that is unknown', () => {
    expect(readFailure({ message: 'the host is starting', reason: 'NEWER' }).reason).to.equal('NEWER');
  });

  it('is ACCESS_DENIED for the codes of a refused caller', () => {
    for (const code of ['UNAUTHENTICATED', 'PERMISSION_DENIED'])
      expect(readFailure({ message: 'no', code }).reason).to.equal('ACCESS_DENIED');
  });

  it('follows from no other message', () => {
    for (const message of ['the connection broke', 'n3 has no cluster yet', 'no token'])
      expect(readFailure({ message })).to.deep.equal({ message });
  });
});

describe('the reason of an error', () => {
  it('passes to an error that it causes', () => {
    const cause = errorWithReason(UnauthenticatedError, 'text', 'OLD_COPY', 'n1');
    expect(cause.message).to.equal('text [OLD_COPY n1]');
    expect(new UnavailableError('', 'unknown', cause)).to.deep.include({ reason: 'OLD_COPY', facts: { node: 'n1' } });
  });

  it("leaves a subclass's own field of that name alone", () => {
    class Declined extends AppError {}
    Object.defineProperty(Declined.prototype, 'reason', { get: () => 'PRIVATE' });
    const cause = new Declined('DECLINED', '', { cause: because('NOT_LOST', new RaftError('INTERNAL', '')) });
    expect(Reflect.get(cause, 'reason')).to.equal('PRIVATE');
    expect(new UnavailableError('', 'unknown', cause)).not.to.have.property('reason');
  });
});
