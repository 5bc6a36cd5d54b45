import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { asJson, asText } from '../src/index.js';

describe('asText and asJson', () => {
  it('decode bytes, and return undefined for undefined', () => {
    expect(asText(Buffer.from('\ufeffgrüße'))).to.equal('\ufeffgrüße');
    expect(asJson(Buffer.from('{"a":[1]}'))).to.deep.equal({ a: [1] });
    expect([asText(undefined), asJson(undefined)]).to.deep.equal([undefined, undefined]);
  });

  it('refuse what they cannot decode', () => {
    expect(() => asText(Uint8Array.of(0xff))).to.throw(InvalidArgumentError, 'not UTF-8');
    expect(() => asJson(Buffer.from('Ada'))).to.throw(InvalidArgumentError, 'not JSON');
    expect(() => asText({ value: new Uint8Array() } as unknown as Uint8Array)).to.throw(InvalidArgumentError, 'value');
  });
});
