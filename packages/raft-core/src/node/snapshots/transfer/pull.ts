import { crc32c } from '../../../model/crc32c.js';
import { AbortedError, CorruptionError, UnavailableError } from '../../../model/errors.js';
import type { NodeId } from '../../../model/ids.js';
import { MAX_CHUNK_BYTES, type SnapshotChunk, type TransferMessage } from '../../../model/messages.js';
import type { SnapshotTag } from '../../../model/state.js';
import type { Clock, Timer } from '../../../ports/clock.js';
import type { SnapshotWriter } from '../../../ports/snapshots.js';

/** Chunks that may be requested but not yet written, at first and after a loss. Each released build serves as many. */
const MIN_WINDOW = 8;
/** @limit Chunks of a snapshot that a follower requests at once, however large `maxInflightBytes` is. */
export const MAX_WINDOW = 128;
/** After a loss, the window stays small for this many retransmission timeouts. An older build drops further pulls. */
const GROWTH_PAUSE = 30;
/** A chunk that takes longer shrinks the window. */
const LATE_MS = 2_000;
/** A chunk is requested again after this long without any chunk arriving. */
const RETRANSMIT_MS = 1_000;
/** The retransmission timeout doubles up to this limit, so that a slow link is not flooded with duplicates. */
const MAX_RETRANSMIT_MS = 8_000;

export interface PullSource {
  readonly from: NodeId;
  readonly tag: SnapshotTag;
  readonly size: number;
}

export interface PullDeps {
  readonly clock: Clock;
  /** The pull fails if requests get no response for this many milliseconds. */
  readonly idleTimeout: number;
  /** The log's window, which also bounds the memory of a fetch. */
  readonly maxInflightBytes: number;
  send(to: NodeId, message: TransferMessage): void;
  onProgress(received: number): void;
}

interface ChunkRequest {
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
  readonly #deps: PullDeps;
  readonly #writer: SnapshotWriter;
  readonly #rate: number;
  readonly #requests: ChunkRequest[] = [];
  #window = MIN_WINDOW;
  /** See `#probe`. */
  #overdue: readonly ChunkRequest[] = [];
  #growsFrom = -Infinity;
  #next: number;
  #written: number;
  /** Rate limit: no new chunk is requested before this time. */
  #notBefore: number;
  #retransmitTimeout = RETRANSMIT_MS;
  /** When the last valid chunk arrived. */
  #lastChunkAt = -Infinity;
  #timer: Timer | undefined;
  #writing = false;
  /** The result, once known. `error` is undefined on success. */
  #ended: { readonly error: Error | undefined } | undefined;
  #settle: (() => void) | undefined;

  constructor(source: PullSource, writer: SnapshotWriter, rate: number, deps: PullDeps) {
    this.#source = source;
    this.#writer = writer;
    this.#rate = rate;
    this.#deps = deps;
    this.#next = writer.offset;
    this.#written = writer.offset;
    this.#notBefore = deps.clock.now();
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
      else this.#advance();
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
    const request = this.#requests.find(({ offset, bytes }) => offset === chunk.offset && bytes === undefined);
    if (request === undefined || crc32c(chunk.bytes) !== chunk.checksum || chunk.bytes.length > request.length) return;
    if (chunk.bytes.length < request.length) {
      this.#end(new CorruptionError(`a snapshot is shorter than its declared ${this.#source.size} bytes`));
      return;
    }
    request.bytes = chunk.bytes;
    this.#lastChunkAt = this.#deps.clock.now();
    if (request === this.#overdue.at(-1)) this.#requestLost(this.#lastChunkAt);
    this.#resize(request, this.#lastChunkAt);
    this.#write();
    this.#advance();
  }

  /** The window doubles in each round trip. If chunks are late, they only wait at the peer, and delay other fetches. */
  #resize({ since }: ChunkRequest, now: number): void {
    const step = now - since < LATE_MS && now >= this.#growsFrom ? 1 : -1;
    const max = Math.min(MAX_WINDOW, Math.floor(this.#deps.maxInflightBytes / MAX_CHUNK_BYTES));
    this.#window = Math.max(MIN_WINDOW, Math.min(max, this.#window + step));
  }

  #advance(): void {
    if (this.#ended !== undefined) return;
    if (this.#written === this.#source.size) {
      this.#end(undefined);
      return;
    }
    const now = this.#deps.clock.now();
    if (now >= this.#timeoutAt) {
      this.#end(new UnavailableError(`${this.#source.from} does not send the snapshot that it offered`, 'not_applied'));
      return;
    }
    const lost = this.#requests.filter((request) => request.bytes === undefined && now >= this.#lostAt(request));
    if (lost.length > 0) this.#probe(lost, now);
    while (this.#requests.length < this.#window && this.#next < this.#source.size && now >= this.#notBefore) {
      const length = Math.min(MAX_CHUNK_BYTES, this.#source.size - this.#next);
      const request = { offset: this.#next, length, since: now, at: now, bytes: undefined };
      this.#next += length;
      this.#notBefore = Math.max(this.#notBefore, now - RETRANSMIT_MS) + (length / this.#rate) * 1000;
      this.#requests.push(request);
      this.#request(request, now);
    }
    this.#arm(now);
  }

  /**
   * Requests only the last of the overdue chunks again, because a slow link may still be carrying them. If it arrives
   * before the others, those are lost.
   */
  #probe(overdue: readonly ChunkRequest[], now: number): void {
    this.#overdue = overdue;
    for (const each of overdue) each.at = now;
    this.#request(overdue.at(-1) as ChunkRequest, now);
    if (this.#requests.length > MIN_WINDOW) this.#growsFrom = now + GROWTH_PAUSE * this.#retransmitTimeout;
    this.#window = MIN_WINDOW;
    this.#retransmitTimeout = Math.min(this.#retransmitTimeout * 2, MAX_RETRANSMIT_MS);
  }

  #requestLost(now: number): void {
    const lost = this.#overdue.filter(({ bytes }) => bytes === undefined);
    for (const each of lost) this.#request(each, now);
    // The timeout was not too short, so the next loss need not wait longer.
    if (lost.length > 0) this.#retransmitTimeout = RETRANSMIT_MS;
    this.#overdue = [];
  }

  /**
   * When a chunk counts as lost. Chunks share one connection, so it may be in transit while others still arrive.
   */
  #lostAt(request: ChunkRequest): number {
    return Math.max(request.at, this.#lastChunkAt) + this.#retransmitTimeout;
  }

  /** When the pull times out, unless a chunk arrives first. */
  get #timeoutAt(): number {
    const since = this.#requests.reduce(
      (at, request) => (request.bytes === undefined ? Math.min(at, request.since) : at),
      Infinity,
    );
    return Math.max(since, this.#lastChunkAt) + this.#deps.idleTimeout;
  }

  #request(request: ChunkRequest, now: number): void {
    request.at = now;
    const { offset, length } = request;
    this.#deps.send(this.#source.from, { type: 'snapshotPull', tag: this.#source.tag, offset, length });
  }

  /** Sets the timer for the next retransmission, timeout or rate-limited request. */
  #arm(now: number): void {
    let at = this.#timeoutAt;
    for (const request of this.#requests) if (request.bytes === undefined) at = Math.min(at, this.#lostAt(request));
    if (this.#requests.length < this.#window && this.#next < this.#source.size) at = Math.min(at, this.#notBefore);
    this.#timer?.cancel();
    this.#timer = undefined;
    if (at === Infinity) return;
    this.#timer = this.#deps.clock.setTimer(Math.max(0, at - now), () => {
      this.#timer = undefined;
      this.#advance();
    });
  }

  /** Writes the received chunks in order, one at a time. */
  #write(): void {
    const [first] = this.#requests;
    if (this.#writing || first?.bytes === undefined || this.#ended !== undefined) return;
    this.#writing = true;
    this.#writer.write(first.bytes).then(
      () => {
        this.#writing = false;
        if (this.#ended !== undefined) {
          this.#settle?.();
          return;
        }
        this.#requests.shift();
        this.#written += first.length;
        this.#deps.onProgress(this.#written);
        this.#write();
        this.#advance();
      },
      (error: unknown) => {
        this.#writing = false;
        if (this.#ended === undefined) this.#end(error instanceof Error ? error : new Error(String(error)));
        else this.#settle?.();
      },
    );
  }
}
