import type { ClusterRule } from '@lolraft/node/internal';
import { clusterIdOf } from '@lolraft/raft-core/internal';
import type { Settings } from '../settings/settings.js';

/**
 * What the settings of `serve` say about the cluster.
 * @param restoresIfEmpty Whether empty members wait, as with the manual bootstrap, until one restores their archive.
 */
export function clusterRule(settings: Settings, hasShards: boolean, restoresIfEmpty: boolean): ClusterRule {
  const { id, members, initial, join, joinTimeout, clusterId, dataDir, storage } = settings;
  // A stray space in one file must not create another cluster.
  const [name, token] = [settings.clusterName.trim(), settings.clusterToken.trim()];
  // A node without members need not be given the name of its cluster.
  const hasMembers = members.length > 0;
  const isManual = hasMembers && (settings.bootstrap === 'manual' || restoresIfEmpty);
  const repeatsBootstrap = hasMembers && !hasShards && !settings.choosesManual && (clusterId ?? join) === undefined;
  // Stored by 885903f: an id from a name or token with spaces around it.
  const written = { name: settings.clusterName, token: settings.clusterToken };
  return {
    id,
    members,
    join,
    joinTimeout,
    clusterId,
    bootstrap: isManual ? 'manual' : initial === 'new' ? 'auto' : 'never',
    ...(hasMembers && { name, derivedFrom: { name, token } }),
    idsOf: repeatsBootstrap ? (first) => [{ name, token }, written].map((each) => clusterIdOf(each, first)) : undefined,
    token: token === '' ? undefined : token,
    allowsUnnamedPeers: true,
    // A node with data cannot tell whether a group that it lacks exists elsewhere. So only `initial` creates one.
    addsGroups: initial === 'new' && (isManual || !hasShards),
    storeText: `the data directory ${dataDir}`,
    folder: storage === 'memory' ? undefined : dataDir,
  };
}
