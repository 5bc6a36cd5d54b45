import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { linked } from './support/linked.js';

const CALL = {
  type: 'query',
  group: DEFAULT_GROUP,
  payload: Uint8Array.of(1),
  level: { type: 'local', minIndex: 0 },
} as const;

describe('many calls of one turn', () => {
  const countFrames = async (calls: number, unsent = 0): Promise<[asked: number, answered: number]> => {
    const { client, frames, answers, crowd } = linked({
      onCall: () => Promise.resolve({ type: 'query', index: 1, value: Uint8Array.of(2) }),
    });
    crowd(unsent);
    const before = [frames(), answers()] as const;
    const replies = await Promise.all(Array.from({ length: calls }, () => client.call(CALL)));
    expect(replies).to.have.length(calls);
    const counted: [number, number] = [frames() - before[0], answers() - before[1]];
    await client.close();
    return counted;
  };

  it('are sent together, as are their responses', async () => {
    expect(await countFrames(31)).to.deep.equal([1, 1]);
  });

  it('are flushed early in a few batches if there are very many', async () => {
    const [requested, responded] = await countFrames(256);
    expect(requested).to.be.within(3, 8);
    expect(responded).to.be.within(3, 16);
  });

  it('all end, although a whole flush of them cannot be encoded', async () => {
    const { client } = linked({ onCall: () => Promise.resolve({ type: 'query', index: 1, value: Uint8Array.of(2) }) });
    const malformed = { ...CALL, payload: new Uint8Array(65_536), level: { type: 'local', minIndex: -1 } } as const;
    const ends = await Promise.allSettled([
      ...Array.from({ length: 20 }, () => client.call(malformed)),
      client.call(CALL),
    ]);
    expect(ends.map(({ status }) => status)).to.deep.equal([...Array<string>(20).fill('rejected'), 'fulfilled']);
    await client.close();
  });

  it('wait for the end of the turn while the socket has unsent data', async () => {
    const [requested] = await countFrames(256, 1);
    expect(requested).to.equal(1);
  });
});
