import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { RemovedError } from '@lolraft/raft-core';
import type { Settings } from '../settings/settings.js';

/**
 * A file in the data directory of a removed node, so that a restart reports the removal even if no peer is running.
 */
const MARK = 'REMOVED';

type DataDirSettings = Pick<Settings, 'id' | 'dataDir' | 'storage'>;

/** @throws {RemovedError} if the directory is that of a node that was removed. */
export function checkNotRemoved({ id, dataDir, storage }: DataDirSettings): void {
  const mark = path.join(dataDir, MARK);
  if (storage === 'memory' || !existsSync(mark)) return;
  const byRecovery = new RemovedError(id, true);
  throw readFileSync(mark, 'utf8').startsWith(byRecovery.message) ? byRecovery : new RemovedError(id);
}

/** Records that the node was permanently removed. @throws {Error} from the file system. */
export function markRemoved({ dataDir, storage }: DataDirSettings, error: RemovedError): void {
  if (storage !== 'memory') writeFileSync(path.join(dataDir, MARK), `${error.message}\n`);
}
