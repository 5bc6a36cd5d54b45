import type { ApplyOptions } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate } from 'node:timers/promises';
import { withBackpressure } from '../../src/api/large-writes.js';

const MIB = 2 ** 20;
const BYTES = new Uint8Array(20 * MIB);

describe('large writes', () => {
  it('start in order while they fit the window, or alone, also after others have failed', async () => {
    const running = new Map<number, (error: Error) => void>();
    const group = withBackpressure({
      read: () => Promise.reject(new Error('no reads')),
      write: ({ length }: Uint8Array, _options?: ApplyOptions) => new Promise((_, fail) => running.set(length, fail)),
    });
    const sizes = [8 * MIB, 4 * MIB, 5 * MIB, 20 * MIB, MIB, 100];
    const ended = Promise.allSettled(sizes.map((size) => group.write(BYTES.subarray(0, size))));
    const end = async (size: number): Promise<number[]> => {
      running.get(size)?.(new Error('failed'));
      running.delete(size);
      await setImmediate();
      return [...running.keys()].map((each) => each / MIB);
    };
    expect([...running.keys()]).to.deep.equal([8 * MIB, 4 * MIB, 100]);
    expect(await end(100)).to.deep.equal([8, 4]);
    expect(await end(4 * MIB)).to.deep.equal([8]);
    expect(await end(8 * MIB)).to.deep.equal([5]);
    expect(await end(5 * MIB)).to.deep.equal([20]);
    expect(await end(20 * MIB)).to.deep.equal([1]);
    await end(MIB);
    await ended;
  });
});
