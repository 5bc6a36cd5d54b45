import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import type { CompletedPart } from '@aws-sdk/client-s3';
import {
  InvalidArgumentError,
  RaftError,
  SnapshotExistsError,
  SnapshotStoreError,
  type SavedSnapshot,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import type { S3Bucket, Upload } from './bucket.js';
import { failure, isNoSuchUpload, statusOf } from './failures.js';
import { PartBuffer } from './part-buffer.js';
import { newTimeSlicer } from './time-slicer.js';

/** S3's limit on the parts of an upload. */
const MAX_PARTS = 10_000;
/** Parts grow only near `MAX_PARTS`, because some servers demand parts of one size. */
const EQUAL_PARTS = 9_000;
const FIRST_GROWTH = 32;
const PARTS_PER_DOUBLING = 250;
const MAX_GROWN_BYTES = 1024 * 1024 * 1024;

/** The size of the part that follows `count` others. */
export function partSize(count: number, partBytes: number): number {
  if (count < EQUAL_PARTS) return partBytes;
  const grown = partBytes * FIRST_GROWTH * 2 ** Math.floor((count - EQUAL_PARTS) / PARTS_PER_DOUBLING);
  return Math.max(partBytes, Math.min(MAX_GROWN_BYTES, grown));
}

export interface S3WriterDeps {
  readonly bucket: S3Bucket;
  readonly key: string;
  readonly tag: SnapshotTag;
  readonly signal: AbortSignal | undefined;
  /** Skips the HEAD after a single PUT that the server has confirmed. That HEAD would double an archive's requests. */
  readonly trustsPut?: boolean;
  /** Throws if the store is closed or the signal is aborted. */
  check(): void;
  ended(): void;
}

/**
 * Uploads a snapshot with one PUT if it fits in one part, and otherwise in parallel parts. The object is invisible
 * until the last request. An interrupted upload cannot resume, because its parts cannot be read back, so `suspend`
 * aborts it. It does not use `@aws-sdk/lib-storage`, which cannot verify each part by its MD5.
 */
export class S3Writer implements SnapshotWriter {
  readonly offset = 0;
  readonly #deps: S3WriterDeps;
  readonly #slicer = newTimeSlicer();
  /** Aborts the requests in flight. */
  readonly #controller = new AbortController();
  readonly #onAbort = (): void => this.#controller.abort(this.#deps.signal?.reason);
  /** Distinguishes this writer's object from another with the same key, if a response was lost. */
  readonly #id = randomBytes(16).toString('hex');
  #part: PartBuffer;
  readonly #free: PartBuffer[] = [];
  #upload: Upload | undefined;
  readonly #parts: Promise<CompletedPart>[] = [];
  readonly #uploading = new Set<Promise<unknown>>();
  #uploadFailure: Error | undefined;
  #size = 0;
  #checksum = 0;
  #state: 'open' | 'busy' | 'failed' | 'committed' | 'ending' = 'open';
  #current: Promise<unknown> = Promise.resolve();
  #ending: Promise<void> | undefined;

  constructor(deps: S3WriterDeps) {
    this.#deps = deps;
    this.#part = this.#nextPart();
    // Each part in flight adds a listener.
    setMaxListeners(0, this.#controller.signal);
    deps.signal?.addEventListener('abort', this.#onAbort, { once: true });
  }

  write(chunk: Uint8Array): Promise<void> {
    return this.#exclusively(async () => {
      for (let at = 0; at < chunk.length; ) {
        // Send a full part only when more data follows. Otherwise a single PUT is enough.
        if (this.#part.isFull) await this.#send();
        const before = at;
        ({ at, checksum: this.#checksum } = await this.#part.fill(chunk, at, this.#checksum, this.#slicer));
        this.#size += at - before;
        this.#check();
      }
    });
  }

  commit(): Promise<SavedSnapshot> {
    return this.#exclusively(async () => {
      const isConfirmed = await this.#finish();
      if (!isConfirmed || this.#deps.trustsPut !== true) await this.#verify();
      this.#state = 'committed';
      this.#end();
      return { tag: copyBytes(this.#deps.tag), size: this.#size, checksum: this.#checksum };
    });
  }

  suspend(): Promise<void> {
    return this.abort();
  }

  abort(): Promise<void> {
    if (this.#is('committed')) return Promise.resolve();
    this.#controller.abort();
    this.#ending ??= this.#abortUpload();
    return this.#ending;
  }

  async #abortUpload(): Promise<void> {
    await this.#current;
    if (this.#is('committed')) return;
    this.#state = 'ending';
    try {
      // A part that arrived after the upload was aborted would never be deleted.
      await Promise.allSettled(this.#uploading);
      if (this.#upload !== undefined) await this.#deps.bucket.abortUpload(this.#upload, { afterClose: true });
    } finally {
      this.#end();
    }
  }

  #end(): void {
    this.#deps.signal?.removeEventListener('abort', this.#onAbort);
    this.#deps.ended();
  }

  /** Starts uploading the current part, once fewer than `parallelParts` are in flight. */
  async #send(): Promise<void> {
    const { bucket, key } = this.#deps;
    // Parts that have grown are sent one at a time, to save memory.
    const parallelParts = this.#part.size > bucket.settings.partBytes ? 1 : bucket.settings.parallelParts;
    if (this.#parts.length === MAX_PARTS) {
      throw new SnapshotStoreError(
        `${bucket.location(key)} needs more than ${MAX_PARTS} parts: use a folder, or raise partBytes in code`,
        { retryable: false },
      );
    }
    const context = { signal: this.#controller.signal };
    this.#upload ??= await bucket.begin(key, this.#id, context);
    while (this.#uploading.size >= parallelParts) {
      await Promise.race(this.#uploading);
      this.#check();
    }
    const part = this.#part;
    const sent = bucket.uploadPart(this.#upload, this.#parts.length + 1, part.body(), context);
    this.#parts.push(sent);
    const done = sent.then(
      () => {
        part.clear();
        this.#free.push(part);
      },
      (error: unknown) => {
        this.#uploadFailure ??= failure(error, 'UploadPart', bucket.location(key));
      },
    );
    this.#uploading.add(done);
    void done.then(() => this.#uploading.delete(done));
    this.#part = this.#nextPart();
  }

  /** @returns Whether the server has confirmed a single PUT. */
  async #finish(): Promise<boolean> {
    const { bucket, key } = this.#deps;
    const context = { signal: this.#controller.signal };
    const isSinglePart = this.#parts.length === 0;
    if (!isSinglePart && this.#part.filled > 0) await this.#send();
    await Promise.all(this.#uploading);
    this.#check();
    try {
      if (this.#upload === undefined) return await bucket.put(key, this.#part.body(), this.#id, context);
      await bucket.complete(this.#upload, await Promise.all(this.#parts), context);
      return false;
    } catch (error) {
      // The first attempt may have succeeded and its response been lost. This error would then be from the SDK's
      // retry.
      const isTaken = statusOf(error) === 412;
      // The server completes a request even if the client has timed out.
      const isTimedOut = error instanceof SnapshotStoreError && error.retryable;
      if (!isTaken && !(this.#upload !== undefined && (isTimedOut || isNoSuchUpload(error)))) throw error;
      const found = await bucket.head(key, context);
      if (found?.writer === this.#id) return false;
      if (isTaken) throw new SnapshotExistsError(`snapshot ${bucket.location(key)} already exists`);
      throw error;
    }
  }

  async #verify(): Promise<void> {
    const { bucket, key } = this.#deps;
    const found = await bucket.head(key, { signal: this.#controller.signal });
    if (found?.size === this.#size) return;
    const what = found === undefined ? 'is not there' : `has ${found.size} bytes`;
    throw new SnapshotStoreError(`${bucket.location(key)} was written with ${this.#size} bytes, and ${what} now`, {
      retryable: true,
    });
  }

  #nextPart(): PartBuffer {
    const { partBytes, contentMd5 } = this.#deps.bucket.settings;
    const size = partSize(this.#parts.length, partBytes);
    for (let part = this.#free.pop(); part !== undefined; part = this.#free.pop()) if (part.size === size) return part;
    return new PartBuffer(size, contentMd5);
  }

  #check(): void {
    this.#deps.check();
    if (this.#uploadFailure !== undefined) throw this.#uploadFailure;
  }

  #exclusively<T>(body: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      this.#deps.check();
      if (this.#state !== 'open') throw new InvalidArgumentError(`a writer that is ${this.#state} takes no more calls`);
      this.#state = 'busy';
      try {
        const result = await body();
        if (this.#is('busy')) this.#state = 'open';
        return result;
      } catch (error) {
        if (this.#is('busy')) this.#state = 'failed';
        // A caller that aborted gets that error, not the failures of the requests.
        if (!(error instanceof RaftError && error.code === 'SNAPSHOT_EXISTS')) this.#deps.check();
        throw failure(error, 'upload', this.#deps.bucket.location(this.#deps.key));
      }
    };
    // A call that is refused must not replace the one in progress, for which `abort` waits.
    const isBusy = this.#is('busy');
    const running = run();
    if (!isBusy) this.#current = running.catch(() => undefined);
    return running;
  }

  /** Reads the state without type narrowing, because another call may have changed it. */
  #is(state: string): boolean {
    return this.#state === state;
  }
}
