import { ProtocolError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { WireReader, WireWriter } from '../src/index.js';

describe('a string that follows another', () => {
  it('is decoded correctly, however similar the two are', () => {
    const long = 'x'.repeat(128);
    const texts = ['', 'main', 'main', 'mail', 'mai', '', 'Ã©', 'é', 'é', long, long, 'main'];
    const writer = new WireWriter(16);
    for (const text of texts) writer.string(text);
    const reader = new WireReader(writer.take());
    expect(texts.map(() => reader.stringVerify())).to.deep.equal(texts);
  });

  it('is refused if it is the same in Latin-1', () => {
    const reader = new WireReader(Uint8Array.of(2, 0xc3, 0xa9, 1, 0xe9));
    expect(reader.stringVerify()).to.equal('é');
    expect(() => reader.stringVerify()).to.throw(ProtocolError);
  });

  it('is rejected if it extends past the end of its message', () => {
    const reader = Object.assign(new WireReader(Uint8Array.of(1, 97, 1, 97)), { len: 3 });
    expect(reader.stringVerify()).to.equal('a');
    expect(() => reader.stringVerify()).to.throw(RangeError);
  });
});
