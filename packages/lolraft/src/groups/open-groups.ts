import { openBackup, renumber, textLog } from '@lolraft/node/internal';
import { DEFAULT_GROUP, type RaftHost } from '@lolraft/raft-core';
import type { AppFolders } from '../node/app-folders.js';
import type { CheckedOptions } from '../node/options.js';
import { Groups } from './groups.js';
import { type OpenApp, Replicas } from './replicas.js';
import { mainMembership } from './report.js';
import { Reservations } from './reservations.js';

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
    named: options.groups ?? [],
    timeout: options.timeout,
    async openBackup(id, file, signal) {
      const source = await openBackup(file, (backup) => folders.tryBackup(backup, (folder) => openApp(id, folder)));
      return await renumber(source, undefined, log, signal);
    },
    log,
  });
}
