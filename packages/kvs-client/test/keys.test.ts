import { expect } from 'chai';
import { describe, it } from 'mocha';
import { toBytes } from '../src/client/keys.js';

describe('a text as a key or value', () => {
  it('is its UTF-8, short or long', () => {
    for (const text of ['', 'a/b', '\0\x7f', '\x80', 'café', 'a😀', '\ud800', 'x'.repeat(64), 'x'.repeat(65)])
      expect(toBytes(text), text).to.deep.equal(new TextEncoder().encode(text));
  });
});
