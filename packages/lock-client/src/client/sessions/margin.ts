import type { Clock } from '@lolraft/raft-core';
import { waitAtMost } from '@lolraft/raft-core/internal';
import type { EndSignal } from '../end-signal.js';
import type { Hold } from '../hold.js';

/**
 * Waits until the work under lost holds has ended, which their release shows, but for `grace` milliseconds at most.
 * Once `closed` fires, only work counts that has taken the signal of its hold. Other work cannot be stopping.
 */
export async function waitForWork(
  clock: Clock,
  holds: readonly Hold[],
  grace: number,
  closed: EndSignal,
): Promise<void> {
  const released = (some: readonly Hold[]): Promise<unknown> => Promise.all(some.map((hold) => hold.whenReleased()));
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const onClosed = (): void => void released(holds.filter(({ hasSignal }) => hasSignal)).then(resolve);
  if (closed.isOver) onClosed();
  else closed.add(onClosed);
  await waitAtMost(clock, Promise.race([promise, released(holds)]), grace);
  closed.remove(onClosed);
}
