import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MessageStream } from '../src/dial/message-stream.js';

function reader(): { input: PassThrough; messages: number[][] } {
  const input = new PassThrough();
  const messages: number[][] = [];
  new MessageStream(input, { maxReceivedBytes: 3, compression: undefined })
    .on('data', (bytes: Buffer) => messages.push([...bytes]))
    .startReading();
  return { input, messages };
}

describe('the messages of a dialled stream', () => {
  it('are the same however the bytes are split', async () => {
    const bytes = Buffer.of(0, 0, 0, 0, 3, 7, 8, 9, 0, 0, 0, 0, 1, 6, 0, 0, 0, 0, 0);
    for (let size = 1; size <= bytes.length; size++) {
      const { input, messages } = reader();
      for (let at = 0; at < bytes.length; at += size) input.write(bytes.subarray(at, at + size));
      await once(input.end(), 'end');
      expect(messages).to.eql([[7, 8, 9], [6], []]);
    }
  });

  it('end the stream if one is too large, or compressed', async () => {
    for (const bytes of [Buffer.of(0, 0, 0, 0, 4), Buffer.of(1, 0, 0, 0, 0)]) {
      const { input, messages } = reader();
      expect((await once(input.end(bytes), 'error'))[0]).to.include({ code: 'PROTOCOL' });
      expect(messages).to.eql([]);
    }
  });
});
