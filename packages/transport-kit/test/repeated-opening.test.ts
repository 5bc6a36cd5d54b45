import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { OpeningEvents } from '../src/carrier.js';
import type { Channel } from '../src/connection/channel.js';
import { openRepeatedly } from '../src/connection/repeated-opening.js';

/** All attempts hang except the third, which `third` settles. */
async function run(third: (events: OpeningEvents) => void): Promise<{ result: string; terminated: number[] }> {
  const terminated: number[] = [];
  let attempts = 0;
  const open = (events: OpeningEvents) => {
    const number = ++attempts;
    if (number === 3) queueMicrotask(() => third(events));
    return { ended: Promise.resolve(), terminate: () => void terminated.push(number) };
  };
  let result = '';
  await openRepeatedly(open, 1, { onOpen: () => (result += 'open'), onFailed: (reason) => (result += reason) }).ended;
  return { result, terminated };
}

describe('an opening that hangs', () => {
  it('is replaced by a later attempt that opens', async () => {
    expect(await run((events) => events.onOpen({} as Channel))).to.deep.equal({ result: 'open', terminated: [1, 2] });
  });

  it('fails with a later attempt that fails', async () => {
    const failed = await run((events) => events.onFailed('refused', undefined));
    expect(failed).to.deep.equal({ result: 'refused', terminated: [1, 2, 3] });
  });
});
