import { type Timer, UnavailableError } from '@lolraft/raft-core';
import type { ClockSettings, Kernel, SimClock } from '@lolraft/raft-testkit';
import { clockOf, SimProcess } from '@lolraft/raft-testkit/internal';
import { current, processAs, type Runtime } from './current.js';

/** The true date at which each seed begins. */
export const EPOCH = Date.UTC(2030, 0);

/** Milliseconds of a turn of the event loop. Without them, a loop that polls the clock would never end. */
const TURN = 0.02;

export interface Timing extends ClockSettings {
  /** The most milliseconds for which each turn blocks the event loop. */
  readonly turnMax?: number;
}

export const EXACT_TIMING: Timing = { rate: 1, origin: 0, slack: 0 };

export class KilledError extends UnavailableError {
  constructor() {
    super('the simulated process was killed', 'unknown');
  }
}

/** A process in which the globals are its own. Other processes call its objects only through `run` and `peek`. */
export class Process extends SimProcess implements Runtime {
  readonly clock: SimClock;
  /** Called when the process ends. */
  readonly cleanups = new Set<() => void>();
  readonly #turnMax: number;

  constructor(kernel: Kernel, timing: Timing) {
    super(kernel, { turnMin: 0, turnMax: 0 });
    this.clock = clockOf(this, timing);
    this.#turnMax = timing.turnMax ?? 0;
    this.inspect = () => (current.process = undefined);
  }

  date(): number {
    return EPOCH + Math.floor(this.kernel.now);
  }

  setImmediate(run: () => void): Timer {
    let isCancelled = false;
    const turn = (): void => {
      if (!isCancelled) run();
      if (this.#turnMax > 0) this.block(this.kernel.random.between(0, this.#turnMax));
    };
    this.kernel.quietly(TURN, () => this.input(turn));
    return { cancel: () => void (isCancelled = true) };
  }

  forbid(what: string): Error {
    const error = new Error(what);
    this.kernel.escaped(error);
    return error;
  }

  override input(run: () => void): void {
    if ((current.process ?? this) !== this) this.kernel.quietly(0, () => this.input(run));
    else
      super.input(() => {
        current.process = this;
        run();
      });
  }

  /** Does the work in this process, and settles in that of the caller. @throws {KilledError} */
  run<T>(work: () => T | Promise<T>): Promise<T> {
    const caller = processAs(Process);
    return new Promise((resolve, reject) => {
      const settle = (end: () => void): void => {
        this.cleanups.delete(killed);
        caller.input(end);
      };
      const killed = (): void => settle(() => reject(new KilledError()));
      if (this.alive) this.cleanups.add(killed);
      else killed();
      this.input(() => {
        const result = (async () => work())();
        const end = (): void => settle(() => resolve(result));
        result.then(end, end);
      });
    });
  }

  /** Reads a state that depends on the clocks of this process. `read` must start nothing. */
  peek<T>(read: () => T): T {
    const caller = current.process;
    current.process = this;
    try {
      return read();
    } finally {
      current.process = caller;
    }
  }

  override kill(): void {
    if (!this.alive) return;
    super.kill();
    this.clock.freeze();
    for (const cleanup of [...this.cleanups]) cleanup();
  }
}
