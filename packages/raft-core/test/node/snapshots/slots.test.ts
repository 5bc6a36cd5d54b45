import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Semaphore } from '../../../src/node/snapshots/transfer/semaphore.js';

const never = new AbortController().signal;

/** Acquires slots, and tracks which were granted. */
function line(slots: Semaphore): { readonly given: (() => void)[]; readonly take: () => Promise<void> } {
  const given: (() => void)[] = [];
  return {
    given,
    take: async () => {
      void slots.take(never).then((give) => given.push(give));
      await Promise.resolve();
      await Promise.resolve();
    },
  };
}

const settled = async (): Promise<void> => {
  for (let i = 0; i < 5; i++) await Promise.resolve();
};

describe('semaphore slots', () => {
  it('are granted in order, up to the limit', async () => {
    const { given, take } = line(new Semaphore(1));
    await take();
    await take();
    expect(given).to.have.length(1);
    given[0]?.();
    given[0]?.();
    await settled();
    expect(given).to.have.length(2);
  });

  it('go to waiters when the limit is raised', async () => {
    const slots = new Semaphore(1);
    const { given, take } = line(slots);
    for (let i = 0; i < 4; i++) await take();
    slots.resize(3);
    await settled();
    expect(given).to.have.length(3);
    given[1]?.();
    await settled();
    expect(given).to.have.length(4);
  });

  it('must be released first when the limit is lowered', async () => {
    const slots = new Semaphore(3);
    const { given, take } = line(slots);
    for (let i = 0; i < 5; i++) await take();
    expect(given).to.have.length(3);
    slots.resize(1);
    given[0]?.();
    given[1]?.();
    await settled();
    expect(given, 'one is taken, and there is one').to.have.length(3);
    given[2]?.();
    await settled();
    expect(given).to.have.length(4);
    slots.resize(2);
    await settled();
    expect(given).to.have.length(5);
  });
});
