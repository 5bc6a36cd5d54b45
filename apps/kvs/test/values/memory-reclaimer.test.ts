import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MemoryReclaimer } from '../../src/service/memory/memory-reclaimer.js';

/** Gives the state each size for one tick, and then the last one for an hour. */
function run(sizesInMib: number[], trimError?: Error) {
  const calls: string[] = [];
  const warnings: string[] = [];
  let size = 0;
  const reclaimer = new MemoryReclaimer(
    () => size * 2 ** 20,
    (text) => warnings.push(text),
    {
      collectGarbage: () => void calls.push('collect'),
      trimAllocator() {
        if (trimError !== undefined) throw trimError;
        calls.push('trim');
      },
    },
  );
  for (let tick = 0; tick < 3600; tick++) {
    size = sizesInMib[tick] ?? size;
    reclaimer.tick();
  }
  return { calls, warnings };
}

describe('the memory reclaimer', () => {
  it('does not pause a node whose state grows, or shrinks a little', () => {
    expect(run([31, 0, 1000, 760, 1000, 760]).calls).to.deep.equal([]);
  });

  it('collects and trims four times after the state has shrunk, also in small steps', () => {
    expect(run([100, 90, 80, 70, 60]).calls).to.deep.equal([1, 2, 3, 4].flatMap(() => ['collect', 'trim']));
  });

  it('warns once if it cannot trim, and still collects', () => {
    const { calls, warnings } = run([100, 0], new Error('no such module'));
    expect(calls).to.have.length(4);
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.match(/koffi.*no such module/);
  });
});
