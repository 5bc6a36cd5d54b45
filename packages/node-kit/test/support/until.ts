import { setTimeout as sleep } from 'node:timers/promises';

/** Waits for a condition, for two minutes at most. */
export async function until(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const end = performance.now() + 120_000;
  while (!(await condition())) {
    if (performance.now() >= end) throw new Error(`timed out after 2 minutes waiting until ${what}`);
    await sleep(5);
  }
}
