import { runIsolated } from '../run-isolated.js';

/** The time in each event loop turn that is available for starting client calls. */
const TIME_SLICE_MS = 10;

/** Work that runs in small steps. */
export interface IncrementalTask {
  /**
   * Runs the next step.
   * @returns whether more work remains.
   */
  work(): boolean;
}

/**
 * Limits the event loop time that a transport's clients get, so that they cannot delay a leader's heartbeats. Calls
 * can arrive in bursts: after a leader change, all waiting clients retry at once. So calls start in small steps,
 * round-robin over the connections, until the time slice is used up. The rest waits for the next turn, after peer
 * messages, timers and disk I/O.
 *
 * Microtasks run between steps. So the work that handlers do right after a call counts towards the slice, and the
 * output of one turn is still batched.
 */
export class ClientScheduler {
  readonly #now: () => number;
  readonly #waiting: IncrementalTask[] = [];
  /** When this turn's time slice ends; undefined until it is first used. */
  #sliceEnd: number | undefined;
  #isWorking = false;

  /** @param now Milliseconds. */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Runs at once if the queue is empty and time remains. A task must not be added again before it has finished. */
  add(client: IncrementalTask): void {
    this.#waiting.push(client);
    if (!this.#isWorking) this.#work();
  }

  readonly #work = (): void => {
    this.#isWorking = false;
    if (this.#sliceEnd === undefined) {
      this.#sliceEnd = this.#now() + TIME_SLICE_MS;
      setImmediate(this.#nextTurn);
    } else if (this.#now() >= this.#sliceEnd) return;
    const client = this.#waiting.shift();
    if (client === undefined) return;
    this.#isWorking = true;
    runIsolated(() => {
      if (client.work()) this.#waiting.push(client);
    });
    if (this.#waiting.length > 0) queueMicrotask(this.#work);
    else this.#isWorking = false;
  };

  readonly #nextTurn = (): void => {
    this.#sliceEnd = undefined;
    if (this.#waiting.length > 0) this.#work();
  };
}
