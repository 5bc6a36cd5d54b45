import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import protobuf from 'protobufjs/minimal.js';
import { WireWriter } from '../src/wire-writer.js';

/** Write this many bytes, or begin, end or discard a nested message. */
type Step = number | 'fork' | 'ldelim' | 'reset';

function written(writer: protobuf.Writer, steps: readonly Step[]): string {
  let depth = 0;
  for (const [i, step] of steps.entries()) {
    if (typeof step === 'number') writer.bytes(Uint8Array.from({ length: step }, (_, at) => i + at));
    else {
      writer[step]();
      depth = step === 'fork' ? depth + 1 : Math.max(0, depth - 1);
    }
  }
  for (; depth > 0; depth--) writer.ldelim();
  return Buffer.from(writer.finish()).toString('hex');
}

function expectAsProtobufjs(steps: readonly Step[], capacity: number): void {
  expect(written(new WireWriter(capacity), steps)).to.equal(written(new protobuf.Writer(), steps));
}

describe('nested messages', () => {
  const nested = (bytes: number): Step[] => ['fork', 1, 'fork', bytes, 'ldelim', 'ldelim'];

  it('get the shortest length prefix, whatever the size of the previous message', () => {
    const sizes = [0, 123, 126, 127, 300, 300, 5, 16_381, 16_382, 0, 20_000, 200];
    for (const capacity of [1, 100_000]) expectAsProtobufjs(sizes.flatMap(nested), capacity);
  });

  it('are discarded together with their reserved length prefix', () => {
    expectAsProtobufjs([...nested(300), 'fork', 3, 'reset', 2], 1_000);
  });

  it('are written as protobufjs writes them', () => {
    const size = fc.oneof(fc.nat(3), fc.integer({ min: 120, max: 130 }), fc.integer({ min: 16_370, max: 16_390 }));
    const step = fc.oneof(size, fc.constantFrom<Step>('fork', 'fork', 'fork', 'ldelim', 'ldelim', 'reset'));
    fc.assert(fc.property(fc.array(step, { maxLength: 30, size: 'max' }), fc.nat(300), expectAsProtobufjs));
  });

  it('do not double the buffer after a long value', () => {
    const writer = new WireWriter(16);
    writer.fork().bytes(new Uint8Array(100_000)).uint32(1).ldelim();
    expect(writer.buf.length).to.be.below(101_000);
    expectAsProtobufjs([3, 'fork', 100_000, 1, 'ldelim'], 16);
  });
});
