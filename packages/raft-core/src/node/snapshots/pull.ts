import { crc32c } from '../../model/crc32c.js';
import { AbortedError, CorruptionError, UnavailableError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import { MAX_CHUNK_BYTES, type SnapshotChunk, type TransferMessage } from '../../model/messages.js';
import type { SnapshotTag } from '../../model/state.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { SnapshotWriter } from '../../ports/snapshots.js';

/** The limit on chunks that are requested but not yet written. It bounds the memory of a fetch. */
const WINDOW = 8;
/** A chunk is requested again after this long without any chunk arriving. */
const PATIENCE_MS = 1_000;
/** That timeout doubles up to this limit, so that a slow link is not flooded with duplicates. */
const MAX_PATIENCE_MS = 8_000;

export interface PullSource {
  readonly from: NodeId;
  readonly tag: SnapshotTag;
  readonly size: number;
}

export interface PullSite {
  readonly clock: Clock;
  /** The pull fails if requests get no response for this many milliseconds. */
  readonly silenceLimit: number;
  send(to: NodeId, message: TransferMessage): void;
  onProgress(received: number): void;
}

interface Asked {
  readonly offset: number;
  readonly length: number;
  /** When the chunk was first requested. `at` is the time of the latest request. */
  readonly since: number;
  at: number;
  bytes: Uint8Array | undefined;
}

/**
 * Pulls a resource from a peer into a writer, in order, starting at the writer's offset. Requests a window of chunks,
 * verifies each, and requests lost ones again. The window bounds the memory, and `rate` the bytes per second.
 */
export class Pull {
  readonly #source: PullSource;
  readonly #site: PullSite;
  readonly #writer: SnapshotWriter;
  readonly #rate: number;
  readonly #asked: Asked[] = [];
  #next: number;
  #written: number;
  /** Rate limit: no new chunk is requested before this time. */
  #notBefore: number;
  #patience = PATIENCE_MS;
  /** When the last valid chunk arrived. */
  #heardAt = -Infinity;
  #timer: Timer | undefined;
  #writing = false;
  /** The result, once known. `error` is undefined on success. */
  #ended: { readonly error: Error | undefined } | undefined;
  #settle: (() => void) | undefined;

  constructor(source: PullSource, writer: SnapshotWriter, rate: number, site: PullSite) {
    this.#source = source;
    this.#writer = writer;
    this.#rate = rate;
    this.#site = site;
    this.#next = writer.offset;
    this.#written = writer.offset;
    this.#notBefore = site.clock.now();
  }

  /**
   * Resolves when all bytes are written. Rejects if a write fails, the signal aborts, the peer times out, or the
   * resource is gone or shorter than announced. The writer is idle by then.
   */
  run(signal: AbortSignal): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      const onAbort = (): void => {
        this.#end(new AbortedError('not_applied', signal.reason));
      };
      this.#settle = () => {
        signal.removeEventListener('abort', onAbort);
        const error = this.#ended?.error;
        if (error === undefined) resolve();
        else reject(error);
      };
      signal.addEventListener('abort', onAbort, { once: true });
      if (signal.aborted) onAbort();
      else this.#go();
    });
  }

  /** Settles only after the write in flight, because a writer accepts one call at a time. */
  #end(error: Error | undefined): void {
    if (this.#ended !== undefined) return;
    this.#ended = { error };
    this.#timer?.cancel();
    if (!this.#writing) this.#settle?.();
  }

  /** Fails the pull because the peer no longer has the resource. */
  gone(error: Error): void {
    this.#end(error);
  }

  /** Handles a chunk. An unrequested or corrupt chunk is ignored, as if lost. */
  received(chunk: SnapshotChunk): void {
    if (this.#ended !== undefined) return;
    const asked = this.#asked.find(({ offset, bytes }) => offset === chunk.offset && bytes === undefined);
    if (asked === undefined || crc32c(chunk.bytes) !== chunk.checksum || chunk.bytes.length > asked.length) return;
    if (chunk.bytes.length < asked.length) {
      this.#end(new CorruptionError(`a snapshot ends before the ${this.#source.size} bytes that it is said to have`));
      return;
    }
    asked.bytes = chunk.bytes;
    this.#heardAt = this.#site.clock.now();
    this.#write();
    this.#go();
  }

  #go(): void {
    if (this.#ended !== undefined) return;
    if (this.#written === this.#source.size) {
      this.#end(undefined);
      return;
    }
    const now = this.#site.clock.now();
    if (now >= this.#hopelessAt) {
      this.#end(new UnavailableError(`${this.#source.from} does not send the snapshot that it offered`, 'not_applied'));
      return;
    }
    const lost = this.#asked.filter((asked) => asked.bytes === undefined && now >= this.#lostAt(asked));
    for (const asked of lost) this.#ask(asked, now);
    if (lost.length > 0) this.#patience = Math.min(this.#patience * 2, MAX_PATIENCE_MS);
    while (this.#asked.length < WINDOW && this.#next < this.#source.size && now >= this.#notBefore) {
      const length = Math.min(MAX_CHUNK_BYTES, this.#source.size - this.#next);
      const asked = { offset: this.#next, length, since: now, at: now, bytes: undefined };
      this.#next += length;
      this.#notBefore = Math.max(this.#notBefore, now - PATIENCE_MS) + (length / this.#rate) * 1000;
      this.#asked.push(asked);
      this.#ask(asked, now);
    }
    this.#arm(now);
  }

  /**
   * When a chunk counts as lost. Chunks arrive in request order, so it may be in transit while others still arrive.
   */
  #lostAt(asked: Asked): number {
    return Math.max(asked.at, this.#heardAt) + this.#patience;
  }

  /** When the pull times out, unless a chunk arrives first. */
  get #hopelessAt(): number {
    const since = this.#asked.reduce(
      (at, asked) => (asked.bytes === undefined ? Math.min(at, asked.since) : at),
      Infinity,
    );
    return Math.max(since, this.#heardAt) + this.#site.silenceLimit;
  }

  #ask(asked: Asked, now: number): void {
    asked.at = now;
    const { offset, length } = asked;
    this.#site.send(this.#source.from, { type: 'snapshotPull', tag: this.#source.tag, offset, length });
  }

  /** Sets the timer for the next retransmission, timeout or rate-limited request. */
  #arm(now: number): void {
    let at = this.#hopelessAt;
    for (const asked of this.#asked) if (asked.bytes === undefined) at = Math.min(at, this.#lostAt(asked));
    if (this.#asked.length < WINDOW && this.#next < this.#source.size) at = Math.min(at, this.#notBefore);
    this.#timer?.cancel();
    this.#timer = undefined;
    if (at === Infinity) return;
    this.#timer = this.#site.clock.setTimer(Math.max(0, at - now), () => {
      this.#timer = undefined;
      this.#go();
    });
  }

  /** Writes the received chunks in order, one at a time. */
  #write(): void {
    const [first] = this.#asked;
    if (this.#writing || first?.bytes === undefined || this.#ended !== undefined) return;
    this.#writing = true;
    this.#writer.write(first.bytes).then(
      () => {
        this.#writing = false;
        if (this.#ended !== undefined) {
          this.#settle?.();
          return;
        }
        this.#asked.shift();
        this.#written += first.length;
        this.#site.onProgress(this.#written);
        this.#write();
        this.#go();
      },
      (error: unknown) => {
        this.#writing = false;
        if (this.#ended === undefined) this.#end(error instanceof Error ? error : new Error(String(error)));
        else this.#settle?.();
      },
    );
  }
}
