import { getEventListeners } from 'node:events';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Semaphore } from '../../../src/node/snapshots/transfer/semaphore.js';

const never = new AbortController().signal;

/** Acquires slots, and tracks which were granted. */
function line(slots: Semaphore): { readonly given: (() => void)[]; readonly take: () => Promise<void> } {
  const granted: (() => void)[] = [];
  return {
    given: granted,
    take: async () => {
      void slots.take(never).then((give) => granted.push(give));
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
    const { given: granted, take } = line(new Semaphore(1));
    await take();
    await take();
    expect(granted).to.have.length(1);
    granted[0]?.();
    granted[0]?.();
    await settled();
    expect(granted).to.have.length(2);
  });

  it('go to waiters when the limit is raised', async () => {
    const slots = new Semaphore(1);
    const { given: granted, take } = line(slots);
    for (let i = 0; i < 4; i++) await take();
    slots.resize(3);
    await settled();
    expect(granted).to.have.length(3);
    granted[1]?.();
    await settled();
    expect(granted).to.have.length(4);
  });

  it('must be released first when the limit is lowered', async () => {
    const slots = new Semaphore(3);
    const { given: granted, take } = line(slots);
    for (let i = 0; i < 5; i++) await take();
    expect(granted).to.have.length(3);
    slots.resize(1);
    granted[0]?.();
    granted[1]?.();
    await settled();
    expect(granted, 'one is taken, and there is one').to.have.length(3);
    granted[2]?.();
    await settled();
    expect(granted).to.have.length(4);
    slots.resize(2);
    await settled();
    expect(granted).to.have.length(5);
  });

  it('are awaited with one listener for each signal, which ends with its last waiter', async () => {
    const slots = new Semaphore(1);
    const { signal } = new AbortController();
    for (let round = 0; round < 2; round++) {
      const taken = Array.from({ length: 100 }, () => slots.take(signal));
      for (const [at, each] of taken.entries()) {
        const release = await each;
        expect(getEventListeners(signal, 'abort')).to.have.length(at < 99 ? 1 : 0);
        release();
      }
    }
  });

  it('skip all waiters of an aborted signal, and keep the order of the others', async () => {
    const slots = new Semaphore(0);
    const source = new AbortController();
    const events: string[] = [];
    const done = [source.signal, never, source.signal, never].map((signal, at) =>
      slots.take(signal).then(
        (release) => {
          events.push(`granted ${at}`);
          release();
        },
        () => events.push(`aborted ${at}`),
      ),
    );
    source.abort();
    await settled();
    expect(await slots.take(source.signal).catch((error: unknown) => error)).to.include({ code: 'ABORTED' });
    slots.resize(1);
    await Promise.all(done);
    expect(events).to.deep.equal(['aborted 0', 'aborted 2', 'granted 1', 'granted 3']);
  });
});
