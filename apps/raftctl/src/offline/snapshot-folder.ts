import { stat } from 'node:fs/promises';
import path from 'node:path';
import { InvalidArgumentError, type SnapshotStore } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { bucketSnapshots } from './bucket-snapshots.js';

/**
 * The snapshot store of a data directory: the named folder or bucket, or else its `snapshots` subfolder if that exists.
 * @throws {InvalidArgumentError} if the named path is not a folder.
 */
export async function snapshotFolder(directory: string, named: string | undefined): Promise<SnapshotStore | undefined> {
  const bucket = await bucketSnapshots(named);
  if (bucket !== undefined) return bucket;
  const folder = named ?? path.join(directory, 'snapshots');
  const isFolder = await stat(folder).then(
    (found) => found.isDirectory(),
    () => false,
  );
  if (isFolder) return new FsSnapshots(folder, { reserveBytes: 0 });
  if (named === undefined) return undefined;
  throw new InvalidArgumentError(`${named} is not a snapshot folder`);
}
