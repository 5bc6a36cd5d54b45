// Changes of a command's values that come too late to fail it. The rules:
//
// 1. The values are kept while work of the command may run. They are compared whenever one of its promises settles,
//    and before they are dropped. A difference is reported once, as a late use.
// 2. A real node knows only of promises. A test also keeps the values of a command that has scheduled a callback,
//    until the test ends.
// 3. A promise may never settle, so the oldest values are dropped when all exceed a limit.
import { createHook } from 'node:async_hooks';
import type { HeldValues } from '../state/held-values.js';
import { afterMicrotasks } from './command-promises.js';

/** Estimated bytes of the kept values of one group. Those of the latest command are kept at any size. */
const MAX_BYTES = 16 * 1024 * 1024;

export class LateChanges {
  /** The kept values, oldest first, each with the function that reports its change. */
  readonly #kept = new Map<HeldValues, () => void>();
  /** Whether to drop each of the values after its next comparison. Many promises may settle at once. */
  readonly #due = new Map<HeldValues, boolean>();
  #bytes = 0;

  keep(values: HeldValues, report: () => void): void {
    values.weakenState();
    this.#bytes += values.bytes;
    for (const oldest of this.#kept.keys()) {
      if (this.#bytes <= MAX_BYTES) break;
      this.#compare(oldest, true);
    }
    this.#kept.set(values, report);
  }

  /** Returns a listener for `CommandPromises.onSettled`. */
  listener(values: HeldValues, keepsAfterLast: boolean): (isLast: boolean) => void {
    return (isLast) => {
      if (this.#due.size === 0) afterMicrotasks(() => this.#compareDue());
      this.#due.set(values, isLast && !keepsAfterLast);
    };
  }

  /** Compares and drops all values. */
  end(): void {
    for (const values of this.#kept.keys()) this.#compare(values, true);
  }

  #compareDue(): void {
    for (const [values, isLast] of this.#due) this.#compare(values, isLast);
    this.#due.clear();
  }

  #compare(values: HeldValues, isLast: boolean): void {
    const report = this.#kept.get(values);
    if (report === undefined) return;
    if (values.hasChanged(false)) report();
    else if (!isLast) return;
    this.#kept.delete(values);
    this.#bytes -= values.bytes;
    values.release();
  }
}

/** Passes the type of each timeout, promise or other source of callbacks that `run` creates. It is slow. */
export function observeCallbacks<T>(run: () => T, onScheduled: (type: string) => void): T {
  const hook = createHook({ init: (_id, type) => onScheduled(type) }).enable();
  try {
    return run();
  } finally {
    hook.disable();
  }
}
