import type { Kernel } from './kernel.js';

export interface ProcessSettings {
  /** The range of milliseconds for which each turn blocks the event loop. Inputs wait meanwhile. */
  readonly turnMin: number;
  readonly turnMax: number;
}

/**
 * One incarnation of a host's process: its event loop and pending inputs. A paused or busy process handles nothing.
 * When it resumes, it runs due timers before other inputs, as a real event loop does.
 */
export class SimProcess {
  readonly kernel: Kernel;
  readonly #settings: ProcessSettings;
  #alive = true;
  #blockedUntil = 0;
  #lastTurnAt = 0;
  #timers: (() => void)[] = [];
  #inbox: (() => void)[] = [];
  #deferred: (() => void)[] = [];
  #turnDue = false;
  /** Called in every step that touched the process, once its microtasks have run. */
  inspect: () => void = () => undefined;

  constructor(kernel: Kernel, settings: ProcessSettings) {
    this.kernel = kernel;
    this.#settings = settings;
  }

  get alive(): boolean {
    return this.#alive;
  }

  get blocked(): boolean {
    return this.kernel.now < this.#blockedUntil;
  }

  /** @internal Whether it is blocked for longer than a busy turn takes. */
  get paused(): boolean {
    return this.kernel.now + this.#settings.turnMax < this.#blockedUntil;
  }

  /** When the event loop last finished a turn, and so sent its queued messages. */
  get lastTurnAt(): number {
    return this.#lastTurnAt;
  }

  /** Delivers an input: a message, a completed write or a client call. */
  input(run: () => void): void {
    if (!this.#alive) return;
    if (this.blocked) {
      this.#inbox.push(run);
      return;
    }
    this.kernel.inputs++;
    this.kernel.touch(this);
    run();
  }

  timer(run: () => void): void {
    if (!this.#alive) return;
    if (this.blocked) this.#timers.push(run);
    else this.input(run);
  }

  /** Calls `run` at the end of this event loop turn. */
  defer(run: () => void): void {
    if (!this.#alive) return;
    this.#deferred.push(run);
    this.#requestTurn();
  }

  #requestTurn(): void {
    if (this.#turnDue || this.blocked) return;
    this.#turnDue = true;
    this.kernel.turn(this);
  }

  runTurn(): void {
    this.#turnDue = false;
    if (!this.#alive || this.blocked) return;
    this.#lastTurnAt = this.kernel.now;
    const deferred = this.#deferred;
    this.#deferred = [];
    this.kernel.touch(this);
    for (const run of deferred) run();
    const { turnMin, turnMax } = this.#settings;
    if (turnMax > 0) this.block(this.kernel.random.between(turnMin, turnMax));
  }

  /** Blocks the event loop for `milliseconds`. */
  block(milliseconds: number): void {
    const until = this.kernel.now + milliseconds;
    if (until <= this.#blockedUntil) return;
    this.#blockedUntil = until;
    this.#wakeAt(until);
  }

  /** Ends a pause early. */
  resume(): void {
    if (!this.blocked) return;
    this.#blockedUntil = this.kernel.now;
    this.#wakeAt(this.kernel.now);
  }

  #wakeAt(at: number): void {
    this.kernel.queue.add(at, () => {
      if (!this.#alive || at < this.#blockedUntil) return;
      const waiting = [...this.#timers, ...this.#inbox];
      this.#timers = [];
      this.#inbox = [];
      // One event each, so that each is followed by its own microtasks; they all come before the next turn.
      for (const run of waiting) {
        this.kernel.queue.add(at, () => {
          this.input(run);
        });
      }
      if (this.#deferred.length > 0) this.#requestTurn();
    });
  }

  /** Kills the process. It gets no more inputs, timers or turns, but its pending microtasks still run. */
  kill(): void {
    this.#alive = false;
    this.#timers = [];
    this.#inbox = [];
    this.#deferred = [];
  }
}

/**
 * Makes `effect` do nothing once the process has died. Nothing can cancel the microtasks of a killed process, so each
 * way in which they could change something that outlives it, such as a file, a checker or the trace, needs this.
 */
export function whileAlive<Args extends unknown[]>(
  process: SimProcess,
  effect: (...args: Args) => void,
): (...args: Args) => void {
  return (...args) => {
    if (process.alive) effect(...args);
  };
}
