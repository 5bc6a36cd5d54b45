import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Settings } from './settings.js';

/** Where snapshots go: `none`, a folder, or a bucket with a prefix. */
export type SnapshotLocation =
  | { readonly type: 'none' }
  | { readonly type: 'dir'; readonly path: string }
  | { readonly type: 's3'; readonly bucket: string; readonly prefix: string };

/** `none`, `dir:PATH` or `s3://BUCKET/PREFIX`. @throws {InvalidArgumentError} */
export function parseSnapshotLocation(text: string): SnapshotLocation {
  if (text === 'none') return { type: 'none' };
  if (text.startsWith('dir:') && text.length > 4) return { type: 'dir', path: text.slice(4) };
  const [, bucket, prefix = ''] = /^s3:\/\/([^/]+)(?:\/(.*))?$/.exec(text) ?? [];
  if (bucket !== undefined) return { type: 's3', bucket, prefix };
  throw new InvalidArgumentError(`snapshots must be none, dir:PATH or s3://BUCKET/PREFIX, not ${JSON.stringify(text)}`);
}

/** A folder in the data directory, or `none` with memory storage. */
export function defaultSnapshotLocation(storage: Settings['storage'], dataDir: string): string {
  return storage === 'memory' ? 'none' : `dir:${path.join(dataDir, 'snapshots')}`;
}
