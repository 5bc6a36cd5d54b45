import type { Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type Day, type DayName, DAYS } from './days.js';
import type { Kind } from './kinds.js';
import { stepsOf } from './pages.js';
import { Practice } from './practice.js';

export const daysFor = (kind: Kind): DayName[] =>
  (Object.entries(DAYS) as [DayName, Day][]).filter(([, day]) => day.isFor?.(kind) ?? true).map(([name]) => name);

interface RunOptions {
  readonly random: Random;
  /** Pages of which every block must have run in the end. */
  readonly pages: readonly string[];
  /** Whether a node is killed after each day, and not only after the last. */
  readonly crashesDaily?: boolean;
}

/** Runs days on one new cluster, and checks it after each. */
export async function runDays(kind: Kind, days: readonly DayName[], options: RunOptions): Promise<void> {
  const { random, pages, crashesDaily = false } = options;
  const practice = await Practice.create(kind);
  const begun = ['start'];
  try {
    await practice.start();
    for (const name of days) {
      begun.push(name);
      const { page, run }: Day = DAYS[name];
      const [a, b, c] = random.shuffled(practice.nodes);
      if (!a || !b || !c) throw new Error('a day begins with three nodes');
      await run(practice, [a, b, c], page);
      await practice.check();
      if (crashesDaily || name === days.at(-1)) await practice.checkCrashOf(random.pick(practice.nodes));
    }
  } catch (error) {
    throw new Error(`in the last of ${begun.join(', ')}: ${String(error)}\n${practice.report()}`, { cause: error });
  } finally {
    await practice.close();
  }
  const missed = pages.flatMap((page) => stepsOf(page)).filter((step) => !practice.hasFollowed(step));
  expect(missed, 'blocks that no day has run').to.deep.equal([]);
}
