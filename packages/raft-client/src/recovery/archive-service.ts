import { MethodNotFoundError, type MountedService } from '@lolraft/raft-core';
import { isRemoteFailure } from '../calls/remote-failure.js';
import type { RaftClient } from '../raft-client.js';
import { adminCaller, adminMethod } from './admin-methods.js';
import type { ArchivedWrites, ArchiveReading } from './archived-writes.js';
import { INSPECT_TIMEOUT } from './find-hosts.js';
import type { InspectedHost } from './host-state.js';

const SERVICE = 'lol.recovery.v1.Archive';
/** @limit Milliseconds for which a recovery waits for the archive, unless it has a timeout of its own. */
export const ARCHIVE_TIMEOUT = 20_000;

interface Methods {
  Read(timeout: number): ArchiveReading;
}

const callArchive = adminCaller<Methods>(SERVICE, []);

/** A survivor reads its own archive, because the operator's machine may have no access. */
export function archiveService(read: (timeout: number) => Promise<ArchiveReading>): MountedService {
  return { name: SERVICE, methods: { Read: adminMethod(read) } };
}

/** The newest reading of any host. Some may lack access, or the option. */
export async function fetchArchivedWrites(
  client: Pick<RaftClient, 'call'>,
  hosts: readonly InspectedHost[],
  timeout = ARCHIVE_TIMEOUT,
): Promise<ArchiveReading> {
  const readAt = async ({ id, address }: InspectedHost): Promise<ArchiveReading> => {
    try {
      return await callArchive(client, address, 'Read', timeout, timeout + INSPECT_TIMEOUT);
    } catch (error) {
      if (error instanceof MethodNotFoundError) return { unknown: `${id} does not report whether it has one` };
      if (!isRemoteFailure(error)) throw error;
      return { failure: `${id}: ${error.message}` };
    }
  };
  const readings = (await Promise.all(hosts.map(readAt))).filter((each) => each !== null);
  // Among equally new readings, one by a build that reports the groups other than `main` comes first.
  const reportsGroups = ({ hasGroups }: ArchivedWrites): number => (hasGroups === undefined ? 0 : 1);
  const [newest] = readings
    .filter((each) => 'date' in each)
    .sort((a, b) => b.date - a.date || reportsGroups(b) - reportsGroups(a));
  return newest ?? readings.find((each) => 'failure' in each) ?? readings[0] ?? null;
}
