// A callback that a logged command leaves behind, as with `setTimeout`, can crash every node at each replay. Node
// numbers its asynchronous resources, so the numbers before and after a command identify those that it has created.
import { AsyncResource, executionAsyncId } from 'node:async_hooks';
import { printCall, type WatchedCall } from './watchdog-thread.js';

const MAX_ORIGINS = 1_000;

const origins: (WatchedCall & { readonly from: number; readonly to: number })[] = [];

function nextAsyncId(): number {
  return new AsyncResource('lolraft').asyncId();
}

function printOrigin(): void {
  const id = executionAsyncId();
  const origin = origins.find(({ from, to }) => from < id && id < to);
  if (origin !== undefined) printCall(origin, 'has left a callback behind, which has thrown');
}

/** Runs a command, and names it later if one of its callbacks throws. */
export function trackCallbacks<T>({ subject, index, input }: WatchedCall, run: () => T): T {
  const from = nextAsyncId();
  try {
    return run();
  } finally {
    const to = nextAsyncId();
    if (to > from + 1) {
      if (origins.length === 0) process.on('uncaughtExceptionMonitor', printOrigin);
      if (origins.push({ subject, index, input, from, to }) > MAX_ORIGINS) origins.shift();
    }
  }
}
