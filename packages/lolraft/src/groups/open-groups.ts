import { openBackup, renumber, StagedGroups, textLog } from '@lolraft/node/internal';
import { DEFAULT_GROUP, type GroupId, type RaftHost, type RestoreSource } from '@lolraft/raft-core';
import type { AppFolders } from '../node/app-folders.js';
import type { CheckedOptions } from '../node/options.js';
import { Groups } from './groups.js';
import { type OpenApp, Replicas } from './replicas.js';
import { mainMembership } from './report.js';
import { Reservations } from './reservations.js';

/** Lets a separate instance of the app read the backup of a group. @throws {RaftError} */
function openGroupBackup(folders: AppFolders, openApp: OpenApp, id: GroupId, file: string): Promise<RestoreSource> {
  return openBackup(file, (backup) => folders.tryBackup(backup, (folder) => openApp(id, folder)));
}

/** Where a restore keeps the groups of a backup, also before the host exists. */
export function openStagedGroups(folders: AppFolders, openApp: OpenApp): StagedGroups {
  return new StagedGroups(folders.groups, (id, file) => openGroupBackup(folders, openApp, id, file));
}

/** Composes the groups of a node from the options of `start`. */
export function openGroups(
  host: RaftHost,
  options: CheckedOptions & { readonly groups?: readonly string[] | undefined },
  folders: AppFolders,
  openApp: OpenApp,
): Groups {
  const log = textLog(options.log);
  host.useNodesGroup(DEFAULT_GROUP);
  return new Groups({
    host,
    replicas: new Replicas(host, folders.groups, openApp, log),
    reservations: new Reservations(folders.groups, mainMembership(host).index === 0),
    staged: openStagedGroups(folders, openApp),
    named: options.groups ?? [],
    timeout: options.timeout,
    async openBackup(id, file, signal) {
      const source = await openGroupBackup(folders, openApp, id, file);
      return await renumber(source, undefined, log, signal);
    },
    log,
  });
}
