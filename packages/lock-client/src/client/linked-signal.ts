import type { EndSignal } from './end-signal.js';

/**
 * The callbacks of each signal, which share one listener. A program may pass one signal to thousands of calls, and
 * `addEventListener` scans all listeners each time.
 */
const shared = new WeakMap<AbortSignal, Set<() => void>>();

function notify(this: AbortSignal): void {
  for (const listener of shared.get(this) ?? []) listener();
}

/** A signal that aborts with either an `AbortSignal` or an `EndSignal`. It detaches from both on abort or disposal. */
export class LinkedSignal implements Disposable {
  readonly #controller = new AbortController();
  readonly #source: AbortSignal | undefined;
  readonly #end: EndSignal | undefined;
  readonly #onAbort = (): void => this.abort(this.#source?.reason);
  readonly #onEnd = (): void => this.abort(this.#end?.reason);

  constructor(source: AbortSignal | undefined, end?: EndSignal) {
    this.#source = source;
    this.#end = end;
    if (source?.aborted === true) this.#onAbort();
    else if (end?.isOver === true) this.#onEnd();
    else {
      // An event target ignores a listener that it has.
      source?.addEventListener('abort', notify);
      if (source !== undefined) shared.set(source, (shared.get(source) ?? new Set<() => void>()).add(this.#onAbort));
      end?.add(this.#onEnd);
    }
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  abort(reason: unknown): void {
    this[Symbol.dispose]();
    this.#controller.abort(reason);
  }

  [Symbol.dispose](): void {
    const listeners = this.#source && shared.get(this.#source);
    if (listeners?.delete(this.#onAbort) === true && listeners.size === 0)
      this.#source?.removeEventListener('abort', notify);
    this.#end?.remove(this.#onEnd);
  }
}
