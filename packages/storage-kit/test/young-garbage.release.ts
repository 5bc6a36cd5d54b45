import { execFileSync } from 'node:child_process';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const MODULE = new URL('../src/young-garbage.js', import.meta.url).href;

/** Receives batches of 16 entries as a follower does: each passes through two buffers. Prints its full collections. */
const PROGRAM = `
import { GCProfiler } from 'node:v8';
import { setImmediate } from 'node:timers/promises';
import { allocateYoungGarbage } from ${JSON.stringify(MODULE)};
const profiler = new GCProfiler();
profiler.start();
for (let i = 0; i < 4_000; i++) {
  const { byteLength } = Buffer.from(Buffer.alloc(256 * 1024));
  if (process.argv[1] === 'with') allocateYoungGarbage([{ entries: [{ byteLength, count: 16 }] }]);
  await setImmediate();
}
console.log(profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact').length);`;

const fullCollections = (mode: string): number =>
  Number(execFileSync(process.execPath, ['--input-type=module', '--eval', PROGRAM, mode], { encoding: 'utf8' }));

describe('young garbage', function () {
  this.timeout(120_000);

  it('spares this version of Node most full collections', () => {
    expect(fullCollections('with')).to.be.below(fullCollections('without') / 2);
  });
});
