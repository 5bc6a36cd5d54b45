import type { GetObjectCommandOutput } from '@aws-sdk/client-s3';
import {
  CorruptionError,
  InvalidArgumentError,
  SnapshotNotFoundError,
  SnapshotStoreError,
  type OpenOptions,
} from '@lolraft/raft-core';
import { backoff } from '@lolraft/raft-core/internal';
import type { S3Bucket } from './bucket.js';
import { failure, isNotFound, statusOf } from './failures.js';
import type { Interruptible } from './interruptible.js';
import { newTimeSlicer } from './time-slicer.js';

const MAX_CHUNK_BYTES = 1024 * 1024;
const BACKOFF = { min: 200, max: 5_000 };

/** The response to one GET: its body, the object's ETag, and the offset at which the body ends. */
interface Download {
  readonly body: { next(): Promise<IteratorResult<Uint8Array>>; destroy(): void };
  readonly etag: string | undefined;
  readonly end: number;
}

/** Reads a range. If a response is cut off, requests the remainder of the same object. */
export async function* readObject(
  bucket: S3Bucket,
  key: string,
  { from = 0, length }: OpenOptions,
  work: Interruptible,
): AsyncGenerator<Uint8Array> {
  const location = bucket.location(key);
  if (!isCount(from) || (length !== undefined && !isCount(length))) {
    throw new InvalidArgumentError(`invalid range from byte ${from} of ${location}`);
  }
  const { maxResumes, idleTimeoutMs } = bucket.settings;
  const slicer = newTimeSlicer();
  let offset = from;
  let end: number | undefined;
  let etag: string | undefined;
  for (let failures = 0; end === undefined || offset < end; ) {
    work.check();
    let download: Download | undefined;
    try {
      download = await startDownload(bucket, key, offset, end ?? endOf(from, length), etag, work);
      if (download === undefined) break;
      etag ??= download.etag;
      end = download.end;
      while (offset < end) {
        const next = await work.within(download.body.next(), idleTimeoutMs, `GetObject of ${location}`);
        if (next.done === true)
          throw new SnapshotStoreError(`${location} was cut after ${offset} bytes`, { retryable: true });
        if (offset + next.value.length > end)
          throw new CorruptionError(`${location}: received more bytes than requested`);
        for (let chunkStart = 0; chunkStart < next.value.length; chunkStart += MAX_CHUNK_BYTES) {
          const chunk = next.value.subarray(chunkStart, chunkStart + MAX_CHUNK_BYTES);
          offset += chunk.length;
          failures = 0;
          yield chunk;
          // One event loop iteration may read and process up to 2 MiB from a socket that is not paused.
          await slicer.yieldIfDue();
          work.check();
        }
      }
    } catch (error) {
      work.check();
      const described = describe(error, location, etag);
      const isRetryable = described instanceof SnapshotStoreError && described.retryable;
      if (!isRetryable || failures === maxResumes) throw described;
      failures++;
      await work.sleep(backoff(BACKOFF, failures + 1, Math.random));
    } finally {
      download?.body.destroy();
    }
  }
  work.check();
}

/** Starts a download. Undefined if the range is empty or the object ends at `offset`. */
async function startDownload(
  bucket: S3Bucket,
  key: string,
  offset: number,
  end: number | undefined,
  etag: string | undefined,
  work: Interruptible,
): Promise<Download | undefined> {
  const location = bucket.location(key);
  if (end === offset) {
    await expectWithin(bucket, key, offset, work);
    return undefined;
  }
  const range = offset === 0 && end === undefined ? undefined : `bytes=${offset}-${end === undefined ? '' : end - 1}`;
  let response: GetObjectCommandOutput;
  try {
    response = await bucket.get(key, range, etag, work);
  } catch (error) {
    if (statusOf(error) !== 416) throw error;
    if (etag !== undefined) throw new CorruptionError(`${location} has become shorter while it was read`);
    // No such byte: an empty object, or a range that begins at its end.
    await expectWithin(bucket, key, offset, work);
    return undefined;
  }
  const body = bodyOf(response, location);
  const { ContentLength: length = Number.NaN, ETag } = response;
  const { first, total } = rangeOf(response.ContentRange, length);
  if (first !== offset || offset + length !== Math.min(end ?? total, total)) {
    body.destroy();
    throw new SnapshotStoreError(
      `GetObject of ${location}: requested ${range ?? 'everything'}, the response has ` +
        `${response.ContentRange ?? 'no range'} and ${length} bytes: does the server support ranges?`,
      { retryable: false },
    );
  }
  // Servers may ignore `If-Match`.
  if (etag !== undefined && ETag !== etag) {
    body.destroy();
    throw new CorruptionError(`${location} was replaced while it was read`);
  }
  return { body, etag: ETag, end: offset + length };
}

/** @throws {SnapshotNotFoundError | InvalidArgumentError} */
async function expectWithin(bucket: S3Bucket, key: string, offset: number, work: Interruptible): Promise<void> {
  const found = await bucket.head(key, { signal: work.signal });
  if (found === undefined) throw new SnapshotNotFoundError(`there is no snapshot ${bucket.location(key)}`);
  if (offset > found.size) {
    throw new InvalidArgumentError(`no offset ${offset} in ${bucket.location(key)}, which has ${found.size} bytes`);
  }
}

function describe(error: unknown, location: string, etag: string | undefined): Error {
  if (isNotFound(error)) return new SnapshotNotFoundError(`there is no snapshot ${location}`);
  if (etag !== undefined && statusOf(error) === 412) {
    return new CorruptionError(`${location} was replaced while it was read`);
  }
  return failure(error, 'GetObject', location);
}

function bodyOf({ Body }: GetObjectCommandOutput, location: string): Download['body'] {
  // In Node the SDK gives a Readable, whatever its types say.
  const body: unknown = Body;
  if (isReadable(body)) {
    const iterator = body[Symbol.asyncIterator]();
    return {
      next: () => iterator.next(),
      destroy: () => {
        // Errors no longer matter.
        body.on('error', () => undefined);
        body.destroy();
      },
    };
  }
  throw new SnapshotStoreError(`GetObject of ${location}: the response has no body that can be read`, {
    retryable: false,
  });
}

/** The part of Node's `Readable` that is used here. */
interface ByteStream extends AsyncIterable<Uint8Array> {
  on(event: 'error', listener: () => void): unknown;
  destroy(): void;
}

function isReadable(value: unknown): value is ByteStream {
  return typeof value === 'object' && value !== null && Symbol.asyncIterator in value && 'destroy' in value;
}

/** Undefined for "to the end". */
function endOf(from: number, length: number | undefined): number | undefined {
  return length === undefined || !Number.isSafeInteger(from + length) ? undefined : from + length;
}

/**
 * The response's first offset and the object's size, from `bytes first-last/total`. No header means the entire object.
 */
function rangeOf(contentRange: string | undefined, length: number): { readonly first: number; readonly total: number } {
  if (contentRange === undefined) return { first: 0, total: length };
  const match = /^bytes (\d+)-\d+\/(\d+)$/.exec(contentRange);
  return { first: Number(match?.[1]), total: Number(match?.[2]) };
}

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
