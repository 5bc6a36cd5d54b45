/** One turn of the event loop resumes watches until their pending output totals this many bytes. */
const TURN_BYTES = 64 * 1024;

interface Resumable {
  resume(): void;
}

/**
 * The watches of one stream that wait because of backpressure. They are resumed in order, a few in each turn, while
 * the stream can take more. If all were resumed at once, nearly all would block again, after each drain.
 */
export class BlockedWatches {
  readonly #canSend: () => boolean;
  /** Each watch, with the approximate bytes that it waits to send. */
  readonly #watches = new Map<Resumable, number>();
  #nextTurn: NodeJS.Immediate | undefined;

  constructor(canSend: () => boolean) {
    this.#canSend = canSend;
  }

  add(watch: Resumable, bytes: number): void {
    this.#watches.set(watch, bytes);
  }

  delete(watch: Resumable): void {
    this.#watches.delete(watch);
  }

  clear(): void {
    this.#watches.clear();
  }

  /** To be called when the stream has drained. */
  resume(): void {
    if (this.#nextTurn !== undefined || this.#watches.size === 0 || !this.#canSend()) return;
    let total = 0;
    for (const [watch, bytes] of this.#watches) {
      this.#watches.delete(watch);
      watch.resume();
      total += bytes;
      if (total >= TURN_BYTES) break;
    }
    if (this.#watches.size === 0) return;
    // The hub has scheduled its work by now, so the resumed watches send first.
    this.#nextTurn = setImmediate(() => {
      this.#nextTurn = undefined;
      this.resume();
    });
  }
}
