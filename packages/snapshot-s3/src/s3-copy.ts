import { SnapshotNotFoundError, SnapshotStoreError } from '@lolraft/raft-core';
import type { CompletedPart } from '@aws-sdk/client-s3';
import { linkSignal } from '@lolraft/raft-core/internal';
import type { S3Bucket, ObjectInfo, Upload } from './bucket.js';
import { failure, isNotFound } from './failures.js';

const MAX_PARTS = 10_000;
const PARALLEL_COPIES = 4;
/** The largest object that S3 copies in one request. */
const MAX_SINGLE_COPY_BYTES = 5 * 1024 ** 3;

/** Copies an object within the bucket, on the server. `source` is the result of `head` for it. */
export async function copyObject(
  bucket: S3Bucket,
  from: string,
  source: ObjectInfo,
  to: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  try {
    if (source.size > bucket.settings.copyPartBytes) {
      try {
        await copyInParts(bucket, from, source, to, signal);
        return;
      } catch (error) {
        if (source.size > MAX_SINGLE_COPY_BYTES || !isRefused(error)) throw error;
        // Some servers cannot copy parts, but can copy entire objects.
      }
    }
    await bucket.copy(from, source.etag, to, { signal });
  } catch (error) {
    if (isNotFound(error)) throw new SnapshotNotFoundError(`there is no snapshot ${bucket.location(from)} any more`);
    throw failure(error, 'copying', `${bucket.location(from)} to ${bucket.location(to)}`);
  }
}

/** Whether the server rejected the request, so that a retry would fail too. */
function isRefused(error: unknown): boolean {
  const failed = failure(error, 'copying', '');
  return failed instanceof SnapshotStoreError && !failed.retryable && !isNotFound(error);
}

async function copyInParts(
  bucket: S3Bucket,
  from: string,
  { size, etag }: ObjectInfo,
  to: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  const partBytes = Math.max(bucket.settings.copyPartBytes, Math.ceil(size / MAX_PARTS));
  const upload = await bucket.begin(to, undefined, { signal });
  const controller = new AbortController();
  const unlink = linkSignal(signal, controller);
  const parts: CompletedPart[] = [];
  let next = 0;
  const copySome = async (): Promise<void> => {
    while (next * partBytes < size) {
      const number = next++;
      const range = { key: from, etag, from: number * partBytes, end: Math.min(size, (number + 1) * partBytes) };
      parts[number] = await bucket.copyPart(upload, number + 1, range, { signal: controller.signal });
    }
  };
  const workers = Array.from({ length: PARALLEL_COPIES }, copySome);
  try {
    await Promise.all(workers);
    await bucket.complete(upload, parts, { signal });
  } catch (error) {
    controller.abort();
    await Promise.allSettled(workers);
    await abortQuietly(bucket, upload);
    throw error;
  } finally {
    unlink();
  }
}

/**
 * Ignores errors, so that the caller sees the original failure. A leftover upload is listed as partial and deleted
 * later.
 */
async function abortQuietly(bucket: S3Bucket, upload: Upload): Promise<void> {
  await bucket.abortUpload(upload, { afterClose: true }).catch(() => undefined);
}
