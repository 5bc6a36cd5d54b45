import { setImmediate } from 'node:timers/promises';
import { Slices } from '@lolraft/app-kit';

/** There is one event loop, so there is one queue for it. */
let lastTurn: Promise<void> = Promise.resolve();

/** Slices the work of one request. One request works in each turn: the slices of many would add up to a long block. */
export class Turns {
  #slices: Slices | undefined;

  /** Waits for the next turn of the event loop that no other request has. */
  async next(): Promise<void> {
    lastTurn = lastTurn.then(() => setImmediate());
    await lastTurn;
    this.#slices = new Slices();
  }

  /** Lets other work run, unless this request is within its slice. */
  async pause(): Promise<void> {
    if (this.#slices?.areOver() !== false) await this.next();
  }
}
