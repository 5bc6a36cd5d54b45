import type { Clock, Timer } from '../ports/clock.js';

/** A `MessagePort` of Node or a browser. Only Node's has `ref` and `unref`, and its types omit `onmessage`. */
interface Port {
  onmessage: (() => void) | null;
  ref?: () => void;
  unref?: () => void;
}

/** Runs `callback` at the end of this turn of the event loop; the process stays alive until then. */
type Defer = (callback: () => void) => void;

/** Defers through a `MessageChannel`, which every platform has. */
function deferByMessage(): Defer {
  const queue: (() => void)[] = [];
  const channel = new MessageChannel();
  const port = channel.port1 as unknown as Port;
  port.onmessage = (): void => {
    port.unref?.();
    for (const callback of queue.splice(0)) callback();
  };
  port.unref?.();
  return (callback) => {
    if (queue.push(callback) > 1) return;
    port.ref?.();
    channel.port2.postMessage(0);
  };
}

/**
 * The system clock, for Node and browsers. `defer` uses `setImmediate` if available: it runs right after pending I/O,
 * whereas a message needs another trip through the kernel. It also runs microtasks between callbacks.
 */
class SystemClock implements Clock {
  // eslint-disable-next-line no-restricted-globals, no-restricted-properties -- a browser gets the fallback.
  readonly #defer = (globalThis as { setImmediate?: Defer }).setImmediate?.bind(globalThis) ?? deferByMessage();

  now(): number {
    return performance.now();
  }

  random(): number {
    return Math.random();
  }

  setTimer(delay: number, callback: () => void): Timer {
    // A longer delay would overflow and fire at once. The caller must set the timer again if it fires early.
    const handle = setTimeout(callback, Math.min(Math.max(0, Math.ceil(delay)), 0x7fff_ffff));
    return {
      cancel: (): void => {
        clearTimeout(handle);
      },
    };
  }

  defer(callback: () => void): void {
    this.#defer(callback);
  }
}

/** Milliseconds since 1970. */
export function dateOf(clock: Clock): number {
  return clock.date?.() ?? Date.now();
}

let shared: Clock | undefined;

/** The process-wide clock. It keeps the process alive only while a timer or deferred callback is pending. */
export function systemClock(): Clock {
  shared ??= new SystemClock();
  return shared;
}

/** Formats milliseconds since 1970 for a message. */
export function formatDate(time: number): string {
  return new Date(time).toISOString();
}
