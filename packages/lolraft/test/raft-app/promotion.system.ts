import { GCProfiler, type HeapSpaceStatistics } from 'node:v8';
import { expect } from 'chai';
import { type RaftClient, start } from '../../src/index.js';
import { testNodes } from '../support/cluster.js';

const COMMAND = new Uint8Array(8);
/** The bytes that hang on the promise of each call. They are far more than lol's own objects of a call. */
const BALLAST = 32 * 1024;
const CALLS = 10_000;

async function run(calls: number, concurrency: number, call: () => Promise<unknown>): Promise<void> {
  let begun = 0;
  const lane = async () => {
    while (begun++ < calls) await call();
  };
  await Promise.all(Array.from({ length: concurrency }, lane));
}

const oldBytes = (spaces: HeapSpaceStatistics[]) =>
  spaces.find(({ spaceName }) => spaceName === 'old_space')!.spaceUsedSize;

/** The bytes that scavenges move to the old generation during `work`. */
async function promotedBy(work: () => Promise<void>): Promise<number> {
  const profiler = new GCProfiler();
  profiler.start();
  await work();
  const scavenges = profiler.stop().statistics.filter(({ gcType }) => gcType === 'Scavenge');
  expect(scavenges.length, 'scavenges').to.be.above(2);
  return scavenges
    .map(({ beforeGC, afterGC }) => oldBytes(afterGC.heapSpaceStatistics) - oldBytes(beforeGC.heapSpaceStatistics))
    .reduce((sum, bytes) => sum + Math.max(0, bytes));
}

// See `PromiseSettle`.
describe('after a burst of open writes, the promise of a finished write dies young', function () {
  this.timeout(300_000);
  const nodes = testNodes();

  for (const caller of ['group', 'client'])
    it(`for a ${caller}`, async () => {
      const app = () => ({
        apply: (batch: readonly unknown[]) => batch.map(() => new Uint8Array()),
        query: () => new Uint8Array(),
        install: () => undefined,
        snapshot: () => ({ read: () => [] }),
      });
      const node = nodes.adopt(await start({ ...nodes.options('n1'), cluster: 'young', app }));
      await node.write(COMMAND);
      const target = caller === 'client' ? node.client : (node.raft.host.group('main') as unknown as RaftClient);
      const call = () => target.write(COMMAND, { timeout: 240_000 });
      const withBallast = () => Object.assign(call(), { ballast: Array<number>(BALLAST / 8).fill(0) });
      // The first burst grows the young generation, because V8 pretenures only if that is at its largest.
      await run(5_000, 5_000, withBallast);
      await run(60_000, 4_000, call);
      const promoted = await promotedBy(() => run(CALLS, 32, withBallast));
      expect(promoted / CALLS).to.be.below(BALLAST / 4);
    });
});
