import type { proto } from '@lolraft/lock-client';

type Event = proto.WatchEvent.$Properties;

export interface WatcherDeps {
  /** The maximum number of buffered events. */
  readonly maxEvents: number;
  /** Returns the current state. It is sent as the first event, and in place of dropped events. */
  state(): Event;
  onSkipped(): void;
}

/** One stream of events. A reader that falls too far behind gets the current state instead of the backlog. */
export class Watcher implements AsyncIterator<Event, undefined> {
  readonly #deps: WatcherDeps;
  readonly #onEnd: () => void;
  #events: Event[] = [];
  #needsState = true;
  #isFinishing = false;
  #end: { readonly error: Error | undefined } | undefined;
  #reader: { resolve: (result: IteratorResult<Event, undefined>) => void; reject: (error: Error) => void } | undefined;

  constructor(deps: WatcherDeps, onEnd: () => void) {
    this.#deps = deps;
    this.#onEnd = onEnd;
  }

  /** The number of buffered events. */
  get waiting(): number {
    return this.#events.length;
  }

  push(event: Event): void {
    if (this.#end !== undefined || this.#isFinishing) return;
    if (this.#needsState) return;
    if (this.#events.length >= this.#deps.maxEvents) {
      this.skip();
      return;
    }
    this.#events.push(event);
    this.#deliver();
  }

  /** Replaces the buffered events with the current state, after a gap or an overflow. */
  skip(): void {
    if (this.#end !== undefined || this.#isFinishing) return;
    if (!this.#needsState) this.#deps.onSkipped();
    this.#events = [];
    this.#needsState = true;
    this.#deliver();
  }

  /** Accepts no more events, and ends the stream once the buffer is drained. */
  finish(): void {
    this.#isFinishing = true;
    this.#deliver();
  }

  /** Ends the stream immediately, optionally with an error. */
  stop(error?: Error): void {
    if (this.#end !== undefined) return;
    this.#end = { error };
    this.#events = [];
    this.#onEnd();
    this.#deliver();
  }

  next(): Promise<IteratorResult<Event, undefined>> {
    return new Promise((resolve, reject) => {
      this.#reader = { resolve, reject };
      this.#deliver();
    });
  }

  return(): Promise<IteratorResult<Event, undefined>> {
    this.stop();
    return Promise.resolve({ done: true, value: undefined });
  }

  #deliver(): void {
    const reader = this.#reader;
    if (reader === undefined) return;
    const next = this.#next();
    if (next === undefined) return;
    this.#reader = undefined;
    if (next instanceof Error) reader.reject(next);
    else reader.resolve(next);
  }

  #next(): IteratorResult<Event, undefined> | Error | undefined {
    if (this.#end !== undefined) return this.#end.error ?? { done: true, value: undefined };
    if (this.#needsState) {
      this.#needsState = false;
      return { done: false, value: this.#deps.state() };
    }
    const event = this.#events.shift();
    if (event !== undefined) return { done: false, value: event };
    if (!this.#isFinishing) return undefined;
    this.stop();
    return { done: true, value: undefined };
  }
}
