import type { proto } from '@lolraft/lock-client';
import { AsyncQueue } from '@lolraft/raft-core/internal';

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
  readonly #events = new AsyncQueue<Event>({ onWait: () => this.#deliver() });
  #needsState = true;
  #isFinishing = false;

  constructor(deps: WatcherDeps, onEnd: () => void) {
    this.#deps = deps;
    this.#onEnd = onEnd;
  }

  /** The number of buffered events. */
  get waiting(): number {
    return this.#events.size;
  }

  push(event: Event): void {
    if (this.#events.hasEnded || this.#isFinishing) return;
    if (this.#needsState) return;
    if (this.#events.size >= this.#deps.maxEvents) {
      this.skip();
      return;
    }
    this.#events.push(event);
  }

  /** Replaces the buffered events with the current state, after a gap or an overflow. */
  skip(): void {
    if (this.#events.hasEnded || this.#isFinishing) return;
    if (!this.#needsState) this.#deps.onSkipped();
    this.#events.clear();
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
    if (this.#events.hasEnded) return;
    this.#events.clear();
    if (error === undefined) this.#events.end();
    else this.#events.fail(error);
    this.#onEnd();
  }

  next(): Promise<IteratorResult<Event, undefined>> {
    return this.#events.next();
  }

  return(): Promise<IteratorResult<Event, undefined>> {
    this.stop();
    return Promise.resolve({ done: true, value: undefined });
  }

  /** Gives a waiting reader the state or the end, if one is due. */
  #deliver(): void {
    if (!this.#events.hasWaitingReader) return;
    if (this.#needsState) {
      this.#needsState = false;
      this.#events.push(this.#deps.state());
    } else if (this.#isFinishing) this.stop();
  }
}
