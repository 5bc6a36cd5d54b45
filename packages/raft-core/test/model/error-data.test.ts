import { expect } from 'chai';
import { describe, it } from 'mocha';
import { AppError, MAX_APP_DETAILS } from '../../src/model/errors.js';
import { comparedLength, encodeError, encodeErrorWithData, unwrapResponse } from '../../src/node/app/app-responses.js';
import { warningsOf } from '../support/warnings.js';

describe('the data of an AppError', () => {
  it('is a copy in JSON, which other details are not', () => {
    expect(new AppError('A', '', { data: { at: new Date(0) } }).data).to.deep.equal({ at: '1970-01-01T00:00:00.000Z' });
    expect(new AppError('A', '', { data: 'x'.repeat(MAX_APP_DETAILS - 2) }).details).to.have.length(MAX_APP_DETAILS);
    expect(new AppError('A', '', { details: Uint8Array.of(8, 1) })).not.to.have.property('data');
  });

  it('is what a warning suggests for details that are no bytes', () => {
    const lines = warningsOf(() => new AppError('TEXT_DETAILS', '', { details: 'text' as never }));
    expect(lines.join()).to.include('TEXT_DETAILS are no Uint8Array: pass them as `data`');
  });

  it('is dropped with a warning if it is too large or no JSON', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    for (const [i, data] of ['ü'.repeat(MAX_APP_DETAILS / 2), 1n, cycle, () => 1].entries()) {
      const lines = warningsOf(() => {
        const error = new AppError(`DROPS_${i}`, 'text', { data });
        expect([error.appCode, error.message, error.data]).to.deep.equal([`DROPS_${i}`, 'text', undefined]);
      });
      expect(lines.join()).to.include(`DROPS_${i}: its data is dropped`);
    }
  });

  it('follows the bytes of a plain error in a response, and is not compared', () => {
    const plain = encodeErrorWithData(new AppError('A', 'ÿ\nb', { details: Uint8Array.of(8, 1) }));
    const error = new AppError('A', 'ÿ\nb', { data: null });
    expect(encodeError(error)).to.deep.equal(plain);
    const response = encodeErrorWithData(error);
    expect(comparedLength(response)).to.equal(comparedLength(plain));
    expect(() => unwrapResponse(response))
      .to.throw(AppError)
      .that.includes({ appCode: 'A', message: 'ÿ\nb', data: null });
  });
});
