import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { ErrorCode, Http2Error } from '../../src/api/http2/frames.js';
import { headerBlock, HeaderDecoder } from '../../src/api/http2/headers.js';

const read = (decoder: HeaderDecoder, hex: string): string =>
  [...decoder.decode(Buffer.from(hex.replaceAll(' ', ''), 'hex'))]
    .map(([name, value]) => `${name}: ${value}`)
    .join('; ');

describe('HTTP/2 headers', () => {
  // RFC 7541, appendices C.3 and C.4.
  const requests = [
    ':method: GET; :scheme: http; :path: /; :authority: www.example.com',
    ':method: GET; :scheme: http; :path: /; :authority: www.example.com; cache-control: no-cache',
    ':method: GET; :scheme: https; :path: /index.html; :authority: www.example.com; custom-key: custom-value',
  ];
  const forms = {
    'as they are': [
      '8286 8441 0f77 7777 2e65 7861 6d70 6c65 2e63 6f6d',
      '8286 84be 5808 6e6f 2d63 6163 6865',
      '8287 85bf 400a 6375 7374 6f6d 2d6b 6579 0c63 7573 746f 6d2d 7661 6c75 65',
    ],
    'with Huffman coding': [
      '8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff',
      '8286 84be 5886 a8eb 1064 9cbf',
      '8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf',
    ],
  };
  for (const [form, blocks] of Object.entries(forms))
    it(`are decoded ${form}, and indexed, as in the examples of the RFC`, () => {
      const decoder = new HeaderDecoder();
      expect(blocks.map((block) => read(decoder, block))).to.deep.equal(requests);
    });

  it('are evicted when they no longer fit the table', () => {
    const decoder = new HeaderDecoder();
    read(decoder, '400a 6375 7374 6f6d 2d6b 6579 0c63 7573 746f 6d2d 7661 6c75 65');
    expect(read(decoder, 'be')).to.equal('custom-key: custom-value');
    // Resizes the table to 0, and back.
    expect(read(decoder, '20 3f e11f')).to.equal('');
    expect(() => read(decoder, 'be'))
      .to.throw(Http2Error)
      .with.property('code', ErrorCode.Compression);
  });

  it('survive a round trip', () => {
    const text = fc.string({ unit: fc.integer({ min: 32, max: 126 }).map((code) => String.fromCharCode(code)) });
    const name = fc.oneof(
      fc.constantFrom(':status', 'content-type', 'te'),
      text.map((each) => `x${each.toLowerCase()}`),
    );
    fc.assert(
      fc.property(fc.uniqueArray(fc.tuple(name, text), { selector: ([each]) => each }), (fields) => {
        const decoded = new HeaderDecoder().decode(Buffer.from(headerBlock(fields)));
        expect([...decoded]).to.deep.equal(fields);
      }),
    );
  });

  it('are rejected if they are malformed', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
        try {
          new HeaderDecoder().decode(Buffer.from(bytes));
        } catch (error) {
          expect(error).to.be.instanceOf(Http2Error);
        }
      }),
    );
    for (const block of ['ff', '80', 'ffffffffffff7f', '00', '0003 6162', '3fffff7f', '0081 00'])
      expect(() => read(new HeaderDecoder(), block), block).to.throw(Http2Error);
  });
});
