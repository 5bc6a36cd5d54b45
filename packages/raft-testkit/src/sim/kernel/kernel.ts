import { eventLoop } from './event-loop.js';
import { EventQueue, type SimEvent } from './event-queue.js';
import { SimRandom } from './random.js';
import { Trace } from './trace.js';

/** The broken invariant or guarantee that failed a run. */
export interface Violation {
  readonly rule: string;
  readonly what: string;
  /** Simulated milliseconds. */
  readonly at: number;
}

/** A process with deferred callbacks to run at the end of its event loop turn. */
export interface Turn {
  runTurn(): void;
}

/** An object that is checked after each step that touched it. */
export interface Inspectable {
  inspect(): void;
}

/** Steps between yields to the real event loop, which runs progress output, signal handlers and test timeouts. */
const YIELD_EVERY_STEPS = 20_000;

const READY = Promise.resolve();

/**
 * The discrete-event scheduler. It runs one event at a time, together with all microtasks that the event causes. A
 * host's end-of-turn callbacks run after all events of the same simulated time.
 *
 * Each step runs in a microtask. After a step that ran host code, the kernel waits until no microtask is left,
 * however long the promise chains are. Other steps are followed by the next one at once.
 */
export class Kernel {
  readonly random: SimRandom;
  readonly trace: Trace;
  readonly queue = new EventQueue();
  readonly #turns: Turn[] = [];
  /** Has no duplicates, and seldom more than one element. */
  readonly #touched: Inspectable[] = [];
  readonly #violations: Violation[] = [];
  #now = 0;
  #steps = 0;
  #hasMicrotasks = false;
  /** Messages, timers, completed writes and client calls that reached a host. */
  inputs = 0;
  /**
   * @internal Called between steps, and must not change the run. `isSettled`: nothing more happens at this simulated
   * time. If it throws, `run` rejects.
   */
  observer: ((isSettled: boolean) => void) | undefined;

  constructor(seed: number, listener?: (line: string) => void) {
    this.random = new SimRandom(seed);
    this.trace = new Trace(listener);
  }

  /** Simulated milliseconds since the beginning. */
  get now(): number {
    return this.#now;
  }

  get steps(): number {
    return this.#steps;
  }

  /** The first broken rule; the run ends there. */
  get violation(): Violation | undefined {
    return this.#violations[0];
  }

  violate(rule: string, what: string): void {
    this.#violations.push({ rule, what, at: this.#now });
    this.trace.tell(this.#now, '!!', `${rule}: ${what}`);
  }

  /** Schedules `run` after `delay` milliseconds. The next step waits for its microtasks. */
  after(delay: number, run: () => void): SimEvent {
    return this.queue.add(this.#now + Math.max(0, delay), () => {
      this.stir();
      run();
    });
  }

  /**
   * Like `after`, but does not wait for microtasks. `run` may settle promises or run host code only through a
   * process's `input`, or with `stir` or `touch`.
   */
  quietly(delay: number, run: () => void): SimEvent {
    return this.queue.add(this.#now + Math.max(0, delay), run);
  }

  turn(owner: Turn): void {
    this.#turns.push(owner);
  }

  /** Makes the kernel wait for the microtasks of the current step. */
  stir(): void {
    this.#hasMicrotasks = true;
  }

  touch(target: Inspectable): void {
    this.#hasMicrotasks = true;
    if (!this.#touched.includes(target)) this.#touched.push(target);
  }

  /**
   * Runs until `done` is true after a step, the simulated time reaches `limit` milliseconds, or a rule is violated.
   * Returns whether `done` became true.
   */
  run(done: () => boolean, limit: number): Promise<boolean> {
    const loop = eventLoop();
    return new Promise((resolve, reject) => {
      const resume = (): void => {
        try {
          this.#inspectTouched();
          const end = this.#advance(done, limit);
          if (end !== undefined) resolve(end);
          else if (this.#steps % YIELD_EVERY_STEPS === 0) loop.afterTasks(tick);
          else loop.afterMicrotasks(tick);
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      };
      // Ticks run before microtasks. Running the step in a microtask makes the next tick wait for the step's own
      // microtasks.
      const tick = (): void => {
        void READY.then(resume);
      };
      loop.afterMicrotasks(tick);
    });
  }

  /**
   * Runs steps until one has microtasks to wait for, and returns undefined. Returns the result if the run ends first.
   */
  #advance(done: () => boolean, limit: number): boolean | undefined {
    while (this.#violations.length === 0) {
      if (done()) return true;
      const next = this.queue.next;
      const turn = next > this.#now ? this.#turns.shift() : undefined;
      this.observer?.(turn === undefined && next > this.#now);
      if (turn === undefined && next > limit) {
        this.#now = Math.max(this.#now, limit);
        return done();
      }
      this.#step(turn, next);
      if (++this.#steps % YIELD_EVERY_STEPS === 0 || this.#hasMicrotasks) return undefined;
    }
    return false;
  }

  /** Runs one step. An uncaught error would crash a real host, so it is a violation under any fault. */
  #step(turn: Turn | undefined, next: number): void {
    this.#hasMicrotasks = false;
    try {
      if (turn !== undefined) {
        turn.runTurn();
      } else {
        if (next > this.#now) this.#now = next;
        this.queue.take()?.run?.();
      }
    } catch (error) {
      this.escaped(error);
    }
  }

  /** Reports an uncaught error as a violation. */
  escaped(error: unknown): void {
    this.violate('escaped error', error instanceof Error ? (error.stack ?? error.message) : String(error));
  }

  #inspectTouched(): void {
    for (const target of this.#touched) target.inspect();
    this.#touched.length = 0;
  }
}
