import { AnyClientTransport } from '../client/client-transport.js';
import { type RaftStorage, waitForInit } from '@lolraft/raft-core';
import type { Logger } from 'pino';
import { restoreSource } from '../backup/restore-source.js';
import type { NodeApp } from '../serve/node-app.js';
import type { Secrets } from '../serve/security.js';
import type { Settings } from '../settings/settings.js';
import { openTransport } from '../serve/transport.js';

/** Whether `initialize` finds the node's cluster. `join`, and `clusterId` without members, never bootstrap anyway. */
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
    id,
    members,
    storage,
    clusterId,
    signal,
    name: settings.clusterName.trim(),
    group: groups[0],
    // The transport of the host gives the same warnings.
    transport: () => openTransport(settings, secrets, (warning) => log.debug(warning)),
    clients: new AnyClientTransport(secrets.tls),
    restore: restoreSource(settings, app.backup, (warning) => log.warn(warning)),
    onConflict: ({ code, message }) => log.error({ code }, message),
    onWaiting: () => {
      const endpoint = members.find((member) => member.id === id)?.address ?? members[0]?.address;
      log.info(
        'no member has a cluster yet, or none responds. If this node has lost its data, read ' +
          `docs/runbooks/damaged-directory.md. Only for a new cluster, run once: raftctl init --endpoints ${endpoint}`,
      );
    },
  });
  // Members have an `initialStore` only if they come from a bootstrap record.
  const isAdded = found.members.every(({ initialStore }) => initialStore === undefined);
  if (settings.restore !== undefined && isAdded && (await storage.load()).groups.length === 0)
    log.warn(
      `${settings.restore} is not used: this node joins a cluster that exists, and gets its state from the leader`,
    );
  // A node with data cannot tell whether a group that it lacks exists elsewhere. So only `initial: 'new'` creates one.
  const mayAddGroups =
    settings.initial === 'new' && (await storage.load()).groups.some(({ lastIndex }) => lastIndex > 0);
  return {
    ...settings,
    clusterId: found.cluster.id,
    initial: mayAddGroups ? 'new' : found.initial,
    members: found.members,
  };
}
