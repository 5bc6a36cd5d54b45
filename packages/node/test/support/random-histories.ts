import type { Random } from '@lolraft/tool-process-kit';
import { putRecord } from '../../src/archive/history-record.js';
import { newBackup, newSegment, type Point } from '../../src/archive/parts.js';
import { UnorderedArchive } from './archive.js';

const MINUTE = 60_000;

/** What has really happened in one history. The archive shows only a part of it. */
export interface Life {
  readonly id: string;
  /** The history's name, or undefined for a build that writes no records. */
  readonly name: string | undefined;
  readonly parent: Life | undefined;
  /** The first history of its family. */
  readonly family: string;
  /** Milliseconds by which the history's clock is wrong. */
  readonly skew: number;
  /** The history's writes, of which the first is its backup. */
  readonly writes: Point[];
  /** Whether a history of the same cluster has begun from it since its last write. */
  isContinued: boolean;
}

export interface StoryOptions {
  readonly hasWrongClocks: boolean;
  readonly hasOldBuilds: boolean;
}

/** Clusters begin, write, and are restored or recovered, in a random order. A parent may write on beside its child. */
export async function randomHistories(
  random: Random,
  { hasWrongClocks, hasOldBuilds }: StoryOptions,
): Promise<{ archive: UnorderedArchive; lives: Life[] }> {
  const [archive, { signal }] = [new UnorderedArchive(), new AbortController()];
  const lives: Life[] = [];
  let now = 1_000 * MINUTE;
  const isOneIn = (count: number): boolean => random.below(count) === 0;

  async function write(life: Life): Promise<void> {
    const first = life.writes.at(-1)!.index + 1;
    const point = { index: first + random.below(5), date: now + life.skew };
    await archive.put(newSegment({ ...point, history: life.id, first, size: 1 }).name, []);
    life.writes.push(point);
    life.isContinued = false;
  }

  async function begin(parent: Life | undefined): Promise<void> {
    const id = `${random.pick(['a', 'b'])}${lives.length + 10}-0`;
    const isOld = hasOldBuilds && parent?.name === undefined && isOneIn(2);
    const name = isOld ? undefined : ((isOneIn(5) ? undefined : parent?.name) ?? random.pick(['shop', 'staging']));
    const skew = hasWrongClocks && isOneIn(2) ? random.between(-9, 9) * MINUTE : 0;
    // A recovery uses indexes of its parent again, and a restore begins far above them.
    const index = parent === undefined ? 1 : random.pick(parent.writes).index + (isOneIn(2) ? 0 : 1_000);
    const point = { index, date: now + skew };
    if (!isOld) {
      const ofParent = parent && { history: parent.id, id: undefined, end: parent.writes.at(-1)! };
      await putRecord(archive, id, 'r', { name, date: point.date - 1, parent: ofParent }, signal);
    }
    await archive.put(newBackup({ ...point, history: id, size: 1, version: '1' }).name, []);
    if (parent !== undefined && !isOld && (parent.name ?? name) === name) parent.isContinued = true;
    lives.push({ id, name, parent, family: parent?.family ?? id, skew, writes: [point], isContinued: false });
  }

  await begin(undefined);
  for (let steps = random.below(12); steps > 0; steps--) {
    now += MINUTE;
    const life = isOneIn(4) ? random.pick(lives) : lives.at(-1)!;
    if (isOneIn(3)) await begin(isOneIn(6) ? undefined : life);
    else await write(life);
  }
  return { archive, lives };
}
