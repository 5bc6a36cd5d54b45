// Gives each simulated process its own timers, clocks and random numbers. Import it before the product.
import crypto, { type UUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import timers from 'node:timers/promises';
import type { Timer } from '@lolraft/raft-core';
import { current, runtime } from './current.js';

/** The delay of `setImmediate`. */
const TURN = 0;
const MAX_DELAY = 2 ** 31 - 1;

export const real = {
  setImmediate,
  nextTick: process.nextTick.bind(process),
  now: performance.now.bind(performance),
  date: Date.now,
  random: Math.random,
};

type Callback = (...parameters: unknown[]) => void;

class Timeout {
  readonly #clock = runtime().clock;
  readonly #run: () => void;
  readonly #delay: number;
  #timer: Timer;

  constructor(run: () => void, delay: number) {
    this.#run = run;
    this.#delay = delay;
    this.#timer = delay === TURN ? runtime().setImmediate(run) : this.#clock.setTimer(delay, run);
  }

  refresh(): this {
    this.close();
    this.#timer = this.#clock.setTimer(this.#delay, this.#run);
    return this;
  }

  close(): void {
    this.#timer.cancel();
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** As in Node, a delay that is out of range means 1. */
const checked = (delay = 1): number => (delay >= 1 && delay <= MAX_DELAY ? delay : 1);
const clear = (timeout: Timeout | undefined): void => timeout?.close();

Object.assign(globalThis, {
  setTimeout: (run: Callback, delay?: number, ...rest: unknown[]) => new Timeout(() => run(...rest), checked(delay)),
  setImmediate: (run: Callback, ...rest: unknown[]) => new Timeout(() => run(...rest), TURN),
  setInterval(run: Callback, delay?: number): Timeout {
    const timeout = new Timeout(() => {
      timeout.refresh();
      run();
    }, checked(delay));
    return timeout;
  },
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
});

function wait<T>(delay: number, value: T, { signal }: { readonly signal?: AbortSignal } = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      timeout.close();
      reject(new DOMException('The operation was aborted', 'AbortError'));
    };
    const timeout = new Timeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, delay);
    if (signal?.aborted === true) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

Object.assign(timers, {
  setTimeout: (delay?: number, value?: unknown, options?: object) => wait(checked(delay), value, options),
  setImmediate: (value?: unknown, options?: object) => wait(TURN, value, options),
});

AbortSignal.timeout = (delay) => {
  const end = new AbortController();
  setTimeout(() => end.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')), delay);
  return end.signal;
};

// Node's version holds its signals weakly, so the garbage collector could change a run.
AbortSignal.any = (signals) => {
  const end = new AbortController();
  for (const signal of signals) {
    if (signal.aborted) end.abort(signal.reason);
    else signal.addEventListener('abort', () => end.abort(signal.reason), { once: true });
  }
  return end.signal;
};
setMaxListeners(0);

// A real tick could run in the step of another process.
process.nextTick = (run: Callback, ...rest: unknown[]): void =>
  current.process === undefined ? real.nextTick(run, ...rest) : queueMicrotask(() => run(...rest));

performance.now = () => current.process?.clock.now() ?? real.now();
Date.now = () => current.process?.date() ?? real.date();
Math.random = () => current.process?.clock.random() ?? real.random();

function getRandomValues<T extends ArrayBufferView>(view: T): T {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i++) bytes[i] = Math.random() * 256;
  return view;
}

const randomBytes = (length: number): Buffer => getRandomValues(Buffer.alloc(length));
const randomUUID = (): UUID =>
  randomBytes(16)
    .toString('hex')
    .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') as UUID;

Object.assign(crypto, { randomBytes, randomUUID });
Object.assign(globalThis.crypto, { getRandomValues, randomUUID });
