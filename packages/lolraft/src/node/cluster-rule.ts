import { type ClusterRule, defaultBootstrap, initializesItself, type Membership } from '@lolraft/node/internal';
import type { MemberOption } from '@lolraft/raft-core';
import { clusterIdOf } from '@lolraft/raft-core/internal';
import { DIRECTORY } from './check-stored.js';
import { hasPortZero, type Network } from './network.js';
import type { CheckedOptions } from './options.js';
import type { Stores } from './stores.js';

/** Milliseconds for which a node that joins shards waits for a host to respond. */
const JOIN_TIMEOUT = 60_000;

export function bootstrapOf(options: CheckedOptions, { address, peers, dataPorts }: Network): 'auto' | 'manual' {
  return options.bootstrap ?? defaultBootstrap([address, ...peers], dataPorts);
}

/** What the options of `start` say about the cluster. @param group The group that all initial members run. */
export function clusterRule(options: CheckedOptions, network: Network, stores: Stores, group: string): ClusterRule {
  const { cluster: name, clusterId, join = false } = options;
  const { id, members } = network;
  const hasShards = group === DIRECTORY;
  const addresses = tokenOf(members);
  const repeatsBootstrap = !hasShards && options.bootstrap !== 'manual' && clusterId === undefined && !join;
  const isManual = bootstrapOf(options, network) === 'manual' || initializesItself(options.backup, options.restore);
  const isDevelopment = 'dev' in options && options.dev === true;
  const noInit = whyNoInit(options, network);
  // A node with `join` that can wait for its members does so, because they may not have the id that it would derive.
  const onlyJoins = clusterId !== undefined || (join && (!isManual || noInit !== undefined));
  return {
    id,
    name,
    members,
    clusterId,
    bootstrap: onlyJoins ? 'never' : isManual ? 'manual' : 'auto',
    // A node with shards must not take part in the cluster of the same app without them.
    derivedFrom: { name, token: hasShards ? `${addresses} shards` : addresses },
    idsOf: repeatsBootstrap ? (first) => [clusterIdOf({ name, token: tokenOf(first) }, first)] : undefined,
    needsPeerToJoin: hasShards,
    whyNoInit: noInit,
    storeText: stores.name,
    folder: stores.folder,
    joinTimeout: JOIN_TIMEOUT,
    fixed: isDevelopment ? (store) => developmentCluster(name, network, store) : undefined,
  };
}

/** The token for the cluster id. Addresses tell apart two clusters of one name, such as a test's and the real one. */
function tokenOf(members: readonly MemberOption[]): string {
  return JSON.stringify(members.map(({ address }) => address).sort());
}

function whyNoInit(options: CheckedOptions, network: Network): string | undefined {
  const { address } = network;
  // With `restoreIfEmpty` alone, the node sends itself the request, and needs no port for that.
  if (hasPortZero(address) && bootstrapOf(options, network) === 'manual')
    return `"raftctl init" cannot reach ${address}: the manual bootstrap needs a fixed port`;
  if (typeof options.transport !== 'object') return undefined;
  return (
    'this node is empty and must wait for its cluster. It then listens twice, so transport must be a function, ' +
    'such as () => new GrpcTransport(options)'
  );
}

/** The cluster of `dev`. Its id must not depend on the state that each start restores, or clients would refuse it. */
function developmentCluster(name: string, network: Network, store: string): Membership {
  const members = network.members.map((member) => ({ ...member, initialStore: store }));
  return { cluster: { id: clusterIdOf({ name, token: 'development' }, members) }, initial: 'new', members };
}
