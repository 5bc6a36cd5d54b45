import { openBucket } from '@lolraft/cli/backup/internal';
import {
  openArchive,
  readArchivedWrites,
  readArchiveLocation,
  storesOf,
  type SurvivorIdentity,
} from '@lolraft/node/internal';
import { ARCHIVE_TIMEOUT, type ArchiveReading, checkArchivedWrites } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '@lolraft/sharding';
import { shownGroup } from '../replicas.js';
import type { SurvivingGroup } from './survivor.js';

export interface ArchiveOptions {
  /** Where the archive is. Default: the archive that the directory names. */
  readonly location: string | undefined;
  readonly dropArchived: boolean | undefined;
  readonly warn: (text: string) => void;
}

export function identityOf(cluster: string, replicas: readonly SurvivingGroup[], hasShards: boolean): SurvivorIdentity {
  const group = hasShards ? DIRECTORY : (replicas[0]?.group ?? DEFAULT_GROUP);
  const term = replicas.find((each) => shownGroup(each.group).group === group)?.lastTerm;
  return {
    cluster,
    group,
    term,
    stores: [...new Set(replicas.flatMap(({ configuration }) => storesOf(configuration)))],
  };
}

/** @throws {AppError} if the archive may have writes that the directory lacks, unless `dropArchived` is set. */
export async function checkArchive(
  directory: string,
  identity: SurvivorIdentity,
  replicas: readonly SurvivingGroup[],
  options: ArchiveOptions,
): Promise<void> {
  const archived = await read(directory, identity, options);
  const survivors = replicas.map((each) => ({ ...each, group: shownGroup(each.group).group }));
  const positions = archived !== null && 'positions' in archived ? archived.positions : undefined;
  const lacking = (positions ?? []).flatMap(({ group }) =>
    survivors.some((each) => each.group === group) ? [] : group,
  );
  // Only a shard that the directory lacks is served empty. Another group is then missing, and its calls fail.
  const servesEmpty = identity.group === DIRECTORY && lacking.length > 0;
  if (!servesEmpty && lacking.length > 0)
    options.warn(
      `the archive has backups of groups that ${directory} lacks: ${lacking.sort().join(', ')}. ` +
        'Unless they were deleted, restore them under other names (docs/reference/groups.md)',
    );
  for (const text of checkArchivedWrites(archived, { survivors, servesEmpty, dropArchived: options.dropArchived }))
    options.warn(text);
}

async function read(directory: string, identity: SurvivorIdentity, options: ArchiveOptions): Promise<ArchiveReading> {
  try {
    const { location = await readArchiveLocation(directory) } = options;
    if (location === undefined) return { unknown: `${directory} names none. If the cluster had one, give --archive` };
    using opened = await openArchive(location, openBucket);
    return await readArchivedWrites(opened.archive, identity, ARCHIVE_TIMEOUT);
  } catch (error) {
    // A mistyped flag can be corrected. A damaged directory can still be recovered, with `dropArchived`.
    if (options.location !== undefined) throw error;
    return { failure: errorMessage(error) };
  }
}
