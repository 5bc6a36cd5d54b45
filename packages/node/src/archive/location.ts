import { existsSync, statSync } from 'node:fs';
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { hasMethods } from '@lolraft/raft-core/internal';
import { type Location, parseLocation } from '../location.js';

interface BucketOptions {
  readonly bucket: string;
  readonly prefix: string;
  readonly client: { readonly endpoint?: string; readonly region?: string; readonly forcePathStyle?: boolean };
}

/** Makes an `S3Archive`. This package does not depend on the AWS SDK. */
export type OpenBucket = (options: BucketOptions) => Promise<Archive>;

/** Whether a location names an archive, and no file. @throws {InvalidArgumentError} */
export function isArchive(text: string, name: string): boolean {
  return parseLocation(text, name).type !== 'path' || (existsSync(text) && statSync(text).isDirectory());
}

/** Checks an option that names an archive, and returns it. @throws {InvalidArgumentError} */
export function checkArchive(value: unknown, name: string): string | Archive {
  if (hasMethods(value, 'list')) return value as Archive;
  if (typeof value !== 'string')
    throw new InvalidArgumentError(`${name} must be a folder, s3://BUCKET/PREFIX, or an S3Archive`);
  const location = parseLocation(value, name);
  if (location.type === 's3') bucketOf(location);
  return value;
}

/** Sends no request. Disposal closes an archive unless it is the caller's. @throws {InvalidArgumentError} */
export async function openArchive(
  source: string | Archive,
  openBucket: OpenBucket,
): Promise<{ readonly archive: Archive } & Disposable> {
  if (typeof source !== 'string') return { archive: source, [Symbol.dispose]: () => undefined };
  const location = parseLocation(source, 'an archive');
  const archive: Archive = location.type === 's3' ? await openBucket(bucketOf(location)) : new FsArchive(location.path);
  return { archive, [Symbol.dispose]: () => archive.close?.() };
}

/** @throws {InvalidArgumentError} */
export function bucketOf({ bucket, prefix, query }: Extract<Location, { type: 's3' }>): BucketOptions {
  const { endpoint, region, pathStyle, ...others } = Object.fromEntries(new URLSearchParams(query));
  // The message omits the URL, which may have credentials by mistake.
  if (Object.keys(others).length > 0 || !['true', 'false', undefined].includes(pathStyle))
    throw new InvalidArgumentError(
      'the URL of an archive is s3://BUCKET/PREFIX, and may end with ?endpoint=URL&region=NAME&pathStyle=true',
    );
  return {
    bucket,
    prefix,
    client: {
      ...(endpoint && { endpoint }),
      ...(region && { region }),
      ...(pathStyle && { forcePathStyle: pathStyle === 'true' }),
    },
  };
}
