import { AnyClientTransport } from '@lolraft/cli-kit';
import { DEFAULT_GROUP, type RaftStorage, waitForInit } from '@lolraft/raft-core';
import type { Logger } from 'pino';
import { restoreSource } from './backup/restore-source.js';
import type { NodeApp } from './node-app.js';
import type { Secrets } from './security.js';
import type { Settings } from './settings.js';
import { openTransport } from './transport.js';

/** Whether the node finds its cluster by `initialize`. `join`, and `clusterId` without members, never bootstrap anyway. */
export function isManual({ bootstrap, members }: Settings): boolean {
  return bootstrap === 'manual' && members.length > 0;
}

/**
 * Waits until the node has a cluster: by `raftctl init`, from another member, or from its data directory.
 * @returns The settings with that cluster.
 * @throws {AbortedError} once `signal` fires.
 */
export async function initialize<Own extends object>(
  app: NodeApp<Own>,
  settings: Settings & Own,
  { storage, secrets }: { readonly storage: RaftStorage; readonly secrets: Secrets },
  log: Logger,
  signal: AbortSignal,
): Promise<Settings & Own> {
  const { id, members, groups, clusterId } = settings;
  const found = await waitForInit({
    ...{ id, members, storage, clusterId, signal },
    name: settings.clusterName.trim(),
    group: groups[0],
    // The transport of the host gives the same warnings.
    transport: () => openTransport(settings, secrets, (warning) => log.debug(warning)),
    clients: new AnyClientTransport(secrets.tls),
    restore: restoreSource(settings, app.backup),
    onWaiting: () => {
      const endpoint = members.find((member) => member.id === id)?.address ?? members[0]?.address;
      log.info(
        'no member has a cluster yet, or none responds. If this node has lost its data, read ' +
          `docs/runbooks/damaged-directory.md. Only for a new cluster, run once: raftctl init --endpoints ${endpoint}`,
      );
    },
  });
  const initial = (await getsDirectory(app, settings, storage)) ? 'new' : found.initial;
  return { ...settings, clusterId: found.cluster.id, initial, members: found.members };
}

/** Whether a store with data is started with shards for the first time. Its members then create the directory group. */
async function getsDirectory<Own extends object>(
  app: NodeApp<Own>,
  settings: Settings & Own,
  storage: RaftStorage,
): Promise<boolean> {
  if (app.directory?.(settings) === undefined || !settings.members.some(({ id }) => id === settings.id)) return false;
  const [only, ...others] = (await storage.load()).groups;
  return only?.group === DEFAULT_GROUP && only.lastIndex > 0 && others.length === 0;
}
