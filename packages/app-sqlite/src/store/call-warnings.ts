import { errorMessage } from '@lolraft/app/internal';
import { PROMISE_ADVICE } from './dropped-promises.js';

/** Milliseconds from which a call is logged as slow. */
const SLOW_CALL = 100;
/** Milliseconds between two lines of one kind for one function. */
const LOG_INTERVAL = 10_000;

/** Logs faults of the app's functions that their callers do not see. */
export class CallWarnings {
  readonly #log: (line: string) => void;
  readonly #loggedAt = new Map<string, number>();

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /** @param index undefined for a query. */
  ended(name: string, index: number | undefined, milliseconds: number): void {
    if (milliseconds < SLOW_CALL || !this.#isDue(`slow ${name}`)) return;
    const blocked = `has blocked this node for ${Math.round(milliseconds)} ms: add an index`;
    this.#log(
      index === undefined
        ? `the query ${name} ${blocked}, or use allInWorker`
        : `the command ${name} at index ${index} ${blocked}, or split its work`,
    );
  }

  rejected(what: string, error: unknown): void {
    if (this.#isDue(what)) this.#log(`a promise of ${what} has failed (${errorMessage(error)}): ${PROMISE_ADVICE}`);
  }

  #isDue(key: string): boolean {
    const now = performance.now();
    if (now - (this.#loggedAt.get(key) ?? -Infinity) < LOG_INTERVAL) return false;
    this.#loggedAt.set(key, now);
    return true;
  }
}
