// A callback inherits the `AsyncLocalStorage` stores of the code that has scheduled it. One turn of a node works for
// many callers, so all of them would see the stores of the first.
import type { Clock } from '../ports/clock.js';

interface AsyncResource {
  runInAsyncScope<T>(run: () => T): T;
}

let runDetached: (<T>(run: () => T) => T) | undefined;

/**
 * Captures the async context for `detached`. A package for Node calls this while it is loaded, because the core knows
 * no platform, and Node offers no empty context. Only the first call counts.
 */
export function captureRootContext(Resource: new (type: string) => AsyncResource): void {
  const create = (): AsyncResource => new Resource('lol');
  const root = create();
  // On some runtimes, `enterWith` changes the current resource for good, so each run gets its own.
  runDetached ??= (run) => root.runInAsyncScope(create).runInAsyncScope(run);
}

/** Calls `run` in the async context of `captureRootContext`, if any. */
export function detached<T>(run: () => T): T {
  return runDetached === undefined ? run() : runDetached(run);
}

/** The same clock, with `detached` callbacks. */
export function detachedClock(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    random: () => clock.random(),
    setTimer: (delay, callback) => clock.setTimer(delay, () => detached(callback)),
    defer: (callback) => clock.defer(() => detached(callback)),
    ...(clock.date && { date: clock.date.bind(clock) }),
    ...(clock.isManual && { isManual: true }),
  };
}
