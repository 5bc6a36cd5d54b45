/** Abort callbacks by signal. They share one event listener, because adding one costs more than most steps. */
const told = new WeakMap<AbortSignal, Set<() => void>>();

function toldBy(signal: AbortSignal): Set<() => void> {
  let all = told.get(signal);
  if (all === undefined) {
    const added = new Set<() => void>();
    signal.addEventListener(
      'abort',
      () => {
        for (const fire of added) fire();
      },
      { once: true },
    );
    told.set(signal, (all = added));
  }
  return all;
}

/** Interrupts a wait when the signal aborts, or when the owner of `waiting` runs the callbacks in that set. */
export class Interruption {
  readonly #waiting: Set<() => void>;
  readonly #told: Set<() => void> | undefined;
  #isOver = false;
  /** Ends the current wait. */
  #leave: (() => void) | undefined;
  readonly #fire = (): void => {
    this.#isOver = true;
    this.#leave?.();
  };

  constructor(waiting: Set<() => void>, signal: AbortSignal | undefined) {
    this.#waiting = waiting;
    waiting.add(this.#fire);
    if (signal === undefined) return;
    this.#told = toldBy(signal);
    this.#told.add(this.#fire);
  }

  /** Settles like `promise`, but resolves early if interrupted. */
  race(promise: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#leave = resolve;
      if (this.#isOver) resolve();
      promise.then(resolve, reject);
    });
  }

  end(): void {
    this.#waiting.delete(this.#fire);
    this.#told?.delete(this.#fire);
  }
}
