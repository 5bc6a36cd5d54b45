import { Readable } from 'node:stream';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { ChunkReader } from '../../src/internal/chunk-reader.js';

async function* inOneBuffer(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  const buffer = new Uint8Array(16);
  for (const chunk of chunks) {
    buffer.set(chunk);
    yield buffer.subarray(0, chunk.length);
  }
}

describe('ChunkReader', () => {
  it('takes the same bytes in any chunking, although the stream reuses its buffer', async () => {
    const anyChunks = fc.array(fc.uint8Array({ maxLength: 16 }));
    await fc.assert(
      fc.asyncProperty(anyChunks, fc.array(fc.nat(40)), async (chunks, lengths) => {
        const reader = new ChunkReader(inOneBuffer(chunks));
        const taken: Uint8Array[] = [];
        for (const length of lengths) taken.push(await reader.take(length));
        const all = chunks.flatMap((chunk) => [...chunk]);
        expect(taken.map((bytes) => [...bytes])).to.deep.equal(lengths.map((length) => all.splice(0, length)));
      }),
    );
  });

  it('refuses a stream of text, such as that of a file opened with an encoding', async () => {
    const reader = new ChunkReader(Readable.from(['text'])[Symbol.asyncIterator]());
    expect(await reader.take(1).catch((error: unknown) => error)).to.include({ code: 'INVALID_ARGUMENT' });
  });

  it('reads no further than needed, and does not allocate a corrupt length', async () => {
    const reader = new ChunkReader(inOneBuffer([Uint8Array.of(1, 2), Uint8Array.of(3)]));
    expect([await reader.fill(2), ...reader.buffered]).to.deep.equal([true, 1, 2]);
    expect([await reader.fill(2 ** 32), ...reader.buffered]).to.deep.equal([false, 1, 2, 3]);
    expect(reader.buffered.buffer.byteLength).to.be.below(1_000);
  });
});
