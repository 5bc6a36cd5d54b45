import { existsSync, statSync } from 'node:fs';
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';

interface BucketOptions {
  readonly bucket: string;
  readonly prefix: string;
  readonly client: { readonly endpoint?: string; readonly region?: string; readonly forcePathStyle?: boolean };
}

/** Makes an `S3Archive`. This package does not depend on the AWS SDK. */
export type OpenBucket = (options: BucketOptions) => Promise<Archive>;

/** Whether a location names an archive, and no file. */
export function isArchive(location: string): boolean {
  return /^(s3:\/\/|dir:)/.test(location) || (existsSync(location) && statSync(location).isDirectory());
}

/** Sends no request. Disposal closes an archive unless it is the caller's. @throws {InvalidArgumentError} */
export async function openArchive(
  location: string | Archive,
  openBucket: OpenBucket,
): Promise<{ readonly archive: Archive } & Disposable> {
  if (typeof location !== 'string' && typeof (location as Partial<Archive> | null)?.list !== 'function')
    throw new InvalidArgumentError('an archive is a folder, s3://BUCKET/PREFIX, or an S3Archive');
  if (typeof location !== 'string') return { archive: location, [Symbol.dispose]: () => undefined };
  const archive: Archive = /^\w+:\/\//.test(location)
    ? await openBucket(bucketOf(location))
    : new FsArchive(location.replace(/^dir:/, ''));
  return { archive, [Symbol.dispose]: () => archive.close?.() };
}

function bucketOf(url: string): BucketOptions {
  const [, bucket, prefix = '', query] = /^s3:\/\/([^/?@]+)(?:\/([^?]*))?(?:\?(.*))?$/.exec(url) ?? [];
  const { endpoint, region, pathStyle, ...others } = Object.fromEntries(new URLSearchParams(query));
  // The message omits the URL, which may have credentials by mistake.
  if (bucket === undefined || Object.keys(others).length > 0 || !['true', 'false', undefined].includes(pathStyle))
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
