import { setImmediate } from 'node:timers/promises';
import { DeadlineHeap } from '@lolraft/raft-core/internal';

/** Milliseconds that pass at once. The intervals of the archive's requests are multiples of it. */
const STEP = 1_000;
/** Turns of the event loop after each step, in which messages on loopback arrive. */
const TURNS = 16;

/** Replaces members of a global object until the disposal. */
export function replaced(target: object, members: object): Disposable {
  const before = Object.fromEntries(
    Object.keys(members).map((name): [string, unknown] => [name, Reflect.get(target, name)]),
  );
  Object.assign(target, members);
  return { [Symbol.dispose]: () => void Object.assign(target, before) };
}

interface Timer {
  at: number;
  slot: number;
  fire(): void;
  refresh(): Timer;
  ref(): Timer;
  unref(): Timer;
}

/** Runs `work` while the clocks and global timers of this process advance as fast as it can follow. */
export async function inVirtualTime<T>(work: () => Promise<T>): Promise<T> {
  let now = Math.ceil(performance.now());
  const origin = Date.now() - now;
  const timers = new DeadlineHeap<Timer>();
  const set =
    (repeats: boolean) =>
    (callback: (...args: unknown[]) => void, delay = 1, ...args: unknown[]): Timer => {
      const timer: Timer = {
        at: 0,
        slot: -1,
        fire() {
          if (repeats) timer.refresh();
          else timers.remove(timer);
          callback(...args);
        },
        refresh() {
          timers.put(timer, now + Math.max(1, delay));
          return timer;
        },
        ref: () => timer,
        unref: () => timer,
      };
      return timer.refresh();
    };
  const clearReal = clearTimeout;
  const clear = (timer?: Timer | NodeJS.Timeout): void =>
    timer && 'slot' in timer ? timers.remove(timer) : clearReal(timer);
  using _timers = replaced(globalThis, {
    setTimeout: set(false),
    setInterval: set(true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  using _date = replaced(Date, { now: () => origin + now });
  using _clock = replaced(performance, { now: () => now });
  const ended = new AbortController();
  const advance = async (): Promise<void> => {
    for (; !ended.signal.aborted; now += STEP) {
      while (timers.first !== undefined && timers.first.at <= now) timers.first.fire();
      for (let turn = 0; turn < TURNS; turn++) await setImmediate();
    }
  };
  const [result] = await Promise.all([work().finally(() => ended.abort()), advance()]);
  return result;
}
