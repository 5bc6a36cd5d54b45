import { setImmediate } from 'node:timers/promises';
import { TimeSlicer, type Stepwise } from '@lolraft/app/parts';

/** There is one event loop, so there is one queue for it. */
let lastTurn: Promise<void> = Promise.resolve();

/** Slices the work of one request. One request works in each turn: the slices of many would add up to a long block. */
export class Turns {
  #slicer: TimeSlicer | undefined;

  /** Waits for the next turn of the event loop that no other request has. */
  async next(): Promise<void> {
    lastTurn = lastTurn.then(() => setImmediate());
    await lastTurn;
    this.#slicer = new TimeSlicer();
  }

  /** Lets other work run, unless this request is within its slice. */
  async pause(): Promise<void> {
    if (this.#slicer?.areOver() !== false) await this.next();
  }

  /** Does all steps, in slices. */
  async complete<T>(work: Stepwise<T>): Promise<T> {
    for (;;) {
      await this.pause();
      const step = work.next();
      if (step.done === true) return step.value;
    }
  }
}
