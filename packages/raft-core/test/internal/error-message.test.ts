import { expect } from 'chai';
import { describe, it } from 'mocha';
import { errorMessage } from '../../src/internal/error-message.js';

describe('errorMessage', () => {
  it('returns the message of an error, and converts other values to strings', () => {
    expect([new TypeError('bad'), 'text', undefined].map(errorMessage)).to.deep.equal(['bad', 'text', 'undefined']);
  });
});
