import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { parseLocation } from '@lolraft/node/internal';
import type { Settings } from './settings.js';

/** Where snapshots go: `none`, a folder, or a bucket with a prefix. */
export type SnapshotLocation =
  | { readonly type: 'none' }
  | { readonly type: 'dir'; readonly path: string }
  | { readonly type: 's3'; readonly bucket: string; readonly prefix: string };

/** Parses a snapshot location: `none`, `dir:PATH` or `s3://BUCKET/PREFIX`. @throws {InvalidArgumentError} */
export function parseSnapshotLocation(text: string): SnapshotLocation {
  if (text === 'none') return { type: 'none' };
  const expected = 'none, dir:PATH or s3://BUCKET/PREFIX';
  const location = parseLocation(text, 'snapshots', expected);
  if (location.type === 'dir') return { type: 'dir', path: location.path };
  if (location.type !== 's3')
    throw new InvalidArgumentError(`snapshots must be ${expected}, not ${JSON.stringify(text)}`);
  const { bucket, prefix, query } = location;
  // Stored by 0.4.0 and earlier: snapshots under a prefix that includes the query.
  return { type: 's3', bucket, prefix: query === undefined ? prefix : `${prefix}?${query}` };
}

/** The default location of snapshots: a folder in the data directory, or `none` with memory storage. */
export function defaultSnapshotLocation(storage: Settings['storage'], dataDir: string): string {
  return storage === 'memory' ? 'none' : `dir:${path.join(dataDir, 'snapshots')}`;
}
