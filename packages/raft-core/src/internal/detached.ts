// A callback inherits the `AsyncLocalStorage` stores of the code that has scheduled it. One turn of a node works for
// many callers, so all of them would see the stores of the first.
import type { Clock } from '../ports/clock.js';

interface AsyncResource {
  runInAsyncScope<T>(run: () => T): T;
}

interface Platform {
  readonly process?: {
    getBuiltinModule?(id: string): { readonly AsyncResource: new (type: string) => AsyncResource } | undefined;
  };
}

function captureContext(): <T>(run: () => T) => T {
  // eslint-disable-next-line no-restricted-globals, no-restricted-properties -- a browser has no such context.
  const hooks = (globalThis as Platform).process?.getBuiltinModule?.('node:async_hooks');
  if (hooks === undefined) return (run) => run();
  const create = (): AsyncResource => new hooks.AsyncResource('lol');
  const root = create();
  // Before Node 24, `enterWith` changes the current resource for good, so each run gets its own.
  return (run) => root.runInAsyncScope(create).runInAsyncScope(run);
}

/**
 * Calls `run` in the async context in which lol was loaded, because Node offers no empty one. Do not use it within code
 * that a time limit may terminate: Node aborts if its stack of contexts is not unwound.
 */
export const detached = captureContext();

/** The same clock, with `detached` callbacks. */
export function detachedClock(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    random: () => clock.random(),
    setTimer: (delay, callback) => clock.setTimer(delay, () => detached(callback)),
    defer: (callback) => clock.defer(() => detached(callback)),
    ...(clock.date && { date: clock.date.bind(clock) }),
  };
}
