import { AppError, InvalidArgumentError, type RaftError } from '@lolraft/raft-core';
import { decodeError } from '@lolraft/raft-wire/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ERROR_TRAILER, failureOf } from '../src/status.js';

/** The default header limit of clients, minus space for the other headers. */
const MAX_TRAILER_BYTES = 8_192 - 700;

/** The size of a failure's trailers as HTTP/2 counts it: names, values and 32 bytes for each. */
function sizeOf({ details, metadata }: ReturnType<typeof failureOf>): number {
  const message = Array.from(details).reduce(
    (sum, one) => sum + (/^[ -$&-~]$/.test(one) ? 1 : 3 * Buffer.byteLength(one)),
    0,
  );
  const trailers = Object.entries(metadata.toHttp2Headers()).map(
    ([name, value]) => name.length + String(value).length + 32,
  );
  return trailers.reduce((sum, size) => sum + size, message + 'grpc-message'.length + 32);
}

describe('trailers of an error', () => {
  const reported = (error: RaftError) =>
    decodeError(new Uint8Array(failureOf(error).metadata.get(ERROR_TRAILER)[0] as Buffer));

  it('stay within the limit of clients, for any message and details', () => {
    for (const message of ['e', 'é', '界', '%', '😀'].map((character) => character.repeat(9_000)))
      for (const error of [
        new InvalidArgumentError(message),
        new AppError('FULL', message, { details: new Uint8Array(4_096).fill(7) }),
      ]) {
        const failure = failureOf(error);
        expect(sizeOf(failure)).to.be.below(MAX_TRAILER_BYTES);
        expect(failure.details).to.match(/^[A-Z_]+: ./u);
        expect(reported(error).code).to.equal(error.code);
      }
  });

  it('keep the details of an app, and short messages, intact', () => {
    const details = new Uint8Array(4_096).fill(7);
    expect(reported(new AppError('FULL', 'x'.repeat(4_096), { details })).app?.details).to.deep.equal(details);
    expect(failureOf(new InvalidArgumentError('ключ')).details).to.equal('INVALID_ARGUMENT: ключ');
    expect(reported(new InvalidArgumentError('ключ')).message).to.equal('ключ');
  });
});
