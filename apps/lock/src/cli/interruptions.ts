import process from 'node:process';
import type { Child } from './child.js';
import { exitCodeOf } from './exit-codes.js';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
type Interruption = (typeof SIGNALS)[number];

/**
 * Handles signals to this process. They are forwarded to the child while it runs, and otherwise abort the current
 * wait.
 */
export class Interruptions implements Disposable {
  readonly #controller = new AbortController();
  #first: Interruption | undefined;
  #child: Child | undefined;
  readonly #listeners = new Map<Interruption, () => void>();

  constructor() {
    for (const signal of SIGNALS) {
      const listener = (): void => {
        this.#interrupt(signal);
      };
      this.#listeners.set(signal, listener);
      process.on(signal, listener);
    }
  }

  /** Aborts on the first signal that arrives while no child is running. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** The shell-style exit code for the first signal that arrived while no child was running, if any. */
  get exitCode(): number | undefined {
    return this.#first === undefined ? undefined : exitCodeOf(this.#first);
  }

  /** Starts forwarding signals to `child`, including one that arrived while it was starting. */
  forwardTo(child: Child): void {
    this.#child = child;
    if (this.#first !== undefined) child.signal(this.#first);
  }

  /** Stops forwarding. Later signals abort any remaining wait. */
  commandEnded(): void {
    this.#child = undefined;
  }

  #interrupt(signal: Interruption): void {
    if (this.#child === undefined) {
      this.#first ??= signal;
      this.#controller.abort();
      return;
    }
    this.#child.signal(signal, signal === 'SIGINT' || signal === 'SIGQUIT');
  }

  [Symbol.dispose](): void {
    for (const [signal, listener] of this.#listeners) process.off(signal, listener);
  }
}
