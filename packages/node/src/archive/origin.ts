// A restored cluster may reach its archive much later, so the node that restored it keeps the parent in a file.
import { readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { errorCode } from '@lolraft/storage-kit';
import type { Log } from '../log/log.js';
import type { LogIdentity } from './own-history.js';

const FILE = 'origin.json';

/** The state with which a cluster began. */
export interface Origin extends LogIdentity {
  /** Known if the state comes from an archive. */
  readonly history?: string | undefined;
  /** When the cluster began, in milliseconds since 1970. */
  readonly date: number;
  /** The same by `performance.now`, if it was in this process. It is not stored. */
  readonly monotonicTime?: number | undefined;
}

/** When the cluster began, by the present clock, which may have been corrected since. */
export function dateOfOrigin({ date, monotonicTime }: Origin): number {
  return monotonicTime === undefined ? date : Math.round(Date.now() - (performance.now() - monotonicTime));
}

/** Without `origin`, it deletes the file of an earlier attempt to restore. */
export async function writeOrigin(dataDirectory: string, origin: Omit<Origin, 'date'> | undefined): Promise<void> {
  const file = path.join(dataDirectory, FILE);
  const json = JSON.stringify({ date: Date.now(), ...origin, monotonicTime: undefined });
  if (origin === undefined) await rm(file, { force: true });
  else await writeFile(file, `${json}\n`, { flush: true, mode: 0o600 });
}

/** Without an origin, a later restore only demands a choice. So a bad file does not stop the node. */
export async function readOrigin(dataDirectory: string, log: Log): Promise<Origin | undefined> {
  const file = path.join(dataDirectory, FILE);
  try {
    const origin = JSON.parse((await readFile(file, 'utf8')).trim()) as Origin;
    return { ...origin, stores: origin.stores.map(String) };
  } catch (err) {
    if (errorCode(err) !== 'ENOENT') log.warn({ err }, `${file} cannot be read, so it is ignored: delete it`);
    return undefined;
  }
}
