import { expect } from 'chai';
import { describe, it } from 'mocha';
import { AsyncQueue } from '../../src/internal/async-queue.js';

/** Starts `count` concurrent reads. */
function read(queue: AsyncIterator<number, undefined>, count: number): Promise<(number | string)[]> {
  return Promise.all(
    Array.from({ length: count }, () =>
      queue.next().then((next) => (next.done === true ? 'done' : next.value), String),
    ),
  );
}

describe('AsyncQueue', () => {
  it('serves concurrent reads in order, and ignores items after the end', async () => {
    const queue = new AsyncQueue<number>();
    queue.push(1);
    queue.push(2);
    expect([queue.size, queue.hasWaitingReader]).to.deep.equal([2, false]);
    const reads = read(queue, 6);
    expect([queue.size, queue.hasWaitingReader]).to.deep.equal([0, true]);
    queue.push(3);
    queue.push(4);
    queue.end();
    queue.push(5);
    expect(await reads).to.deep.equal([1, 2, 3, 4, 'done', 'done']);
    expect([queue.size, queue.hasEnded]).to.deep.equal([0, true]);
  });

  it('reports an error once, after the items, to an earlier or later read', async () => {
    for (const readsFirst of [true, false]) {
      const queue = new AsyncQueue<number>();
      const reads = readsFirst ? read(queue, 3) : undefined;
      queue.push(1);
      queue.fail(new Error('bad'));
      expect(await (reads ?? read(queue, 3))).to.deep.equal([1, 'Error: bad', 'done']);
    }
  });

  it('replaces an end with an error, but not an error with an end', async () => {
    const queue = new AsyncQueue<number>();
    queue.end();
    queue.fail(new Error('bad'));
    queue.end();
    expect(await read(queue, 2)).to.deep.equal(['Error: bad', 'done']);
  });

  it('ends waiting reads on return, and discards the items and the error', async () => {
    const [empty, failed] = [new AsyncQueue<number>(), new AsyncQueue<number>()];
    const reads = read(empty, 1);
    failed.push(1);
    failed.fail(new Error('bad'));
    await Promise.all([empty.return(), failed.return()]);
    expect([await reads, await read(failed, 1)]).to.deep.equal([['done'], ['done']]);
  });

  it('rejects every take after the last item', async () => {
    const queue = new AsyncQueue<number>();
    const take = (): Promise<unknown> => queue.take().catch((error: unknown) => error);
    queue.push(1);
    const takes = [take(), take(), take()];
    queue.push(2);
    queue.fail('bad');
    expect(await Promise.all([...takes, take()])).to.deep.equal([1, 2, 'bad', 'bad']);
    await queue.return();
    expect(await take()).to.include({ code: 'CLOSED' });
  });

  it('gives each tag to onRead or to clear, and calls onWait only for a read that waits', async () => {
    const tags: string[] = [];
    const queue: AsyncQueue<number, string> = new AsyncQueue({
      onRead: (_item, tag) => void tags.push(tag),
      onWait: () => queue.push(3, 'on demand'),
    });
    queue.push(1, 'discarded');
    expect(queue.clear()).to.deep.equal(['discarded']);
    queue.push(2, 'buffered');
    expect(tags).to.deep.equal([]);
    const reads = read(queue, 2);
    expect([tags, queue.size]).to.deep.equal([['buffered', 'on demand'], 0]);
    expect(await reads).to.deep.equal([2, 3]);
  });

  it('does not swallow the error of a hook', async () => {
    const fail = (): never => {
      throw new Error('bad');
    };
    const queue = new AsyncQueue<number>({ onRead: fail, onWait: fail });
    queue.push(1);
    expect(() => queue.next()).to.throw('bad');
    expect(await read(queue, 1)).to.deep.equal(['Error: bad']);
  });
});
