import { expect } from 'chai';
import { rounded, type Sample, type Usage } from './sample.js';

/** By how much each figure may rise from the second third of the samples to the last. The first is the warm-up. */
export type Tolerances = Partial<Usage>;

/** SQLite's WAL grows to 32 MiB again after each restart. */
export const ON_DISK = { files: 5, disk: 2, sqliteWal: 32 };
export const IN_LEADER = { heap: 2, buffers: 2, rss: 16, descriptors: 2 };
/** MiB of recent entries that a follower keeps for the archive. They fill slowly, and anew after it has led. */
const LOG_TAIL = 32;
export const IN_FOLLOWER = { ...IN_LEADER, buffers: IN_LEADER.buffers + LOG_TAIL, rss: IN_LEADER.rss + LOG_TAIL };
/** In each third. With fewer, the growth between two snapshots looks like a leak, and a leak at each one is missed. */
const MIN_SNAPSHOTS = 4;

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

function lastThirds(samples: readonly Sample[]): [Sample[], Sample[]] {
  const third = Math.floor(samples.length / 3);
  return [samples.slice(-2 * third, -third), samples.slice(-third)];
}

function growthOf(samples: readonly Sample[], tolerances: Tolerances): { text: string; isLevel: boolean }[] {
  return Object.entries(tolerances).map(([name, tolerance]) => {
    const [before = NaN, after = NaN] = lastThirds(samples).map((third) =>
      median(third.map(({ usage }) => usage[name as keyof Usage])),
    );
    return { text: `${name} ${rounded(before)} to ${rounded(after)}`, isLevel: after - before <= tolerance };
  });
}

export function formatGrowth(samples: readonly Sample[], tolerances: Tolerances): string {
  return growthOf(samples, tolerances)
    .map(({ text }) => text)
    .join(', ');
}

/** @throws if a figure of one node still grows, or if its samples could not show that. */
export function checkLevelling(samples: readonly Sample[], tolerances: Tolerances): void {
  if (Object.keys(tolerances).some((name) => name in IN_LEADER))
    expect(new Set(samples.map(({ pid }) => pid)).size, 'processes, whose restarts would hide a leak').to.equal(1);
  for (const third of lastThirds(samples))
    expect(new Set(third.map(({ snapshotIndex }) => snapshotIndex)).size, 'snapshots').to.be.at.least(MIN_SNAPSHOTS);
  const growing = growthOf(samples, tolerances).flatMap(({ text, isLevel }) => (isLevel ? [] : text));
  if (growing.length > 0) expect.fail(`${samples[0]?.id} does not level off: ${growing.join(', ')}`);
}
