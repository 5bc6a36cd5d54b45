/** Abort callbacks by signal. They share one event listener, because adding one costs more than most steps. */
const callbacksBySignal = new WeakMap<AbortSignal, Set<() => void>>();

function abortCallbacksOf(signal: AbortSignal): Set<() => void> {
  let all = callbacksBySignal.get(signal);
  if (all === undefined) {
    const added = new Set<() => void>();
    signal.addEventListener(
      'abort',
      () => {
        for (const fire of added) fire();
      },
      { once: true },
    );
    callbacksBySignal.set(signal, (all = added));
  }
  return all;
}

/** Interrupts a wait when the signal aborts, or when the owner of `waiting` runs the callbacks in that set. */
export class Interruption {
  readonly #waiting: Set<() => void>;
  readonly #abortCallbacks: Set<() => void> | undefined;
  #isInterrupted = false;
  /** Ends the current wait. */
  #wake: (() => void) | undefined;
  readonly #fire = (): void => {
    this.#isInterrupted = true;
    this.#wake?.();
  };

  constructor(waiting: Set<() => void>, signal: AbortSignal | undefined) {
    this.#waiting = waiting;
    waiting.add(this.#fire);
    if (signal === undefined) return;
    this.#abortCallbacks = abortCallbacksOf(signal);
    this.#abortCallbacks.add(this.#fire);
  }

  /** Settles like `promise`, but resolves early if interrupted. */
  race(promise: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#wake = resolve;
      if (this.#isInterrupted) resolve();
      promise.then(resolve, reject);
    });
  }

  end(): void {
    this.#waiting.delete(this.#fire);
    this.#abortCallbacks?.delete(this.#fire);
  }
}
