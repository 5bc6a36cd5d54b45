import { CorruptionError } from '@lolraft/raft-core';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { ByteReader, itemPieces, ItemSplitter } from '../../src/parts/index.js';
import { PIECE_BYTES } from '../../src/parts/item-pieces.js';

const MAX_ITEM = PIECE_BYTES - 4;

/** Reads the stream in chunks split at `cuts`. */
function read(stream: Uint8Array, cuts: readonly number[]): { items: Uint8Array[]; checksum: number; left: number } {
  const splitter = new ItemSplitter((version) => expect(version).to.equal(7), MAX_ITEM);
  const ends = [...cuts.map((cut) => cut % (stream.length + 1)).toSorted((a, b) => a - b), stream.length];
  const items: Uint8Array[] = [];
  let at = 0;
  let checksum = 0;
  for (const end of ends) {
    for (const item of splitter.add(stream.slice(at, end))) {
      items.push(new Uint8Array(item));
      ({ checksum } = splitter);
    }
    at = end;
  }
  return { items, checksum, left: splitter.left };
}

describe('a state as items', () => {
  it('round-trips with any chunk boundaries, and ends with its checksum', () => {
    const item = fc.oneof(
      fc.uint8Array({ maxLength: 40 }),
      fc.nat(MAX_ITEM).map((length) => new Uint8Array(length)),
    );
    fc.assert(
      fc.property(fc.array(item, { maxLength: 8 }), fc.array(fc.nat(), { maxLength: 8 }), (items, cuts) => {
        const pieces = [...itemPieces(7, items)];
        expect(Math.max(...pieces.map(({ length }) => length))).to.be.at.most(PIECE_BYTES);
        const found = read(new Uint8Array(Buffer.concat(pieces)), cuts);
        const end = found.items.pop();
        expect(found.items).to.deep.equal(items);
        expect(found.left).to.equal(0);
        expect(Buffer.from(end ?? []).readUInt32LE()).to.equal(found.checksum);
      }),
      { numRuns: 200 },
    );
  });

  it('gives the same items through visit as through add', () => {
    fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 40 })), fc.integer({ min: 1, max: 100 }), (items, step) => {
        const stream = new Uint8Array(Buffer.concat([...itemPieces(7, items)]));
        const splitter = new ItemSplitter(() => undefined, MAX_ITEM);
        const visited = { items: [] as Uint8Array[], checksum: 0, left: 0 };
        for (let at = 0; at < stream.length; at += step)
          splitter.visit(stream.slice(at, at + step), (bytes, start, end) => {
            visited.items.push(bytes.slice(start, end));
            visited.checksum = splitter.checksum;
          });
        expect({ ...visited, left: splitter.left }).to.deep.equal(read(stream, []));
      }),
    );
  });

  it('is not read past the end of an item, even if more bytes follow', () => {
    const reader = new ByteReader(new Uint8Array(0), (why) => new CorruptionError(why));
    const bytes = Uint8Array.of(9, 0x81, 0x01, 2, 5, 6, 7);
    const at = (start: number, end: number): ByteReader => {
      reader.moveTo(bytes, start, end);
      return reader;
    };
    expect([at(1, 6).varint(), reader.position, [...reader.bytes()]]).to.deep.equal([129, 3, [5, 6]]);
    reader.end();
    expect([...at(4, 6).rest()]).to.deep.equal([5, 6]);
    expect(at(4, 6).skip()).to.equal(2);
    expect(() => at(1, 2).varint()).to.throw(CorruptionError, 'cut short');
    expect(() => at(3, 5).bytes()).to.throw(CorruptionError, 'cut short');
    expect(() => at(3, 5).skip(3)).to.throw(CorruptionError, 'cut short');
    expect(() => at(3, 5).end()).to.throw(CorruptionError, 'behind its end');
  });

  it('consumes items only as pieces are requested', () => {
    let calls = 0;
    const items = function* (): Generator<Uint8Array> {
      for (; calls < 100; calls++) yield new Uint8Array(PIECE_BYTES / 2);
    };
    const pieces = itemPieces(7, items());
    pieces.next();
    expect(calls).to.be.below(4);
  });

  it('rejects an item above the size limit', () => {
    const stream = Uint8Array.of(7, 0xff, 0xff, 0xff, 0x7f);
    expect(() => read(stream, [])).to.throw(CorruptionError, 'claims');
  });
});
