import { scalars } from '@lolraft/proto-kit/internal';
import type { LocalIdentity } from '@lolraft/raft-core';
import { clusterId, nodeId, storeId } from '@lolraft/raft-core/client/internal';
import { checkInteger } from '../arguments.js';
import { checkRange } from './version-range.js';
import { inRange, MAX_INT32, present } from '../protobuf/check.js';
import { type proto } from '../protobuf/generated.js';

const MAX_HISTORY = 16;

/** @throws {InvalidArgumentError} on a number out of its range. */
export function identityToProto(identity: LocalIdentity): proto.PeerIdentity.$Properties {
  const { cluster, node, store, incarnation, clusterVersionMin, clusterVersionMax, maxMessageBytes, rests } = identity;
  checkInteger('clusterVersionMin', clusterVersionMin, 1, clusterVersionMax);
  checkInteger('clusterVersionMax', clusterVersionMax, 1, MAX_INT32);
  const { history } = identity;
  checkInteger('the length of the history', history?.length ?? 0, 0, MAX_HISTORY);
  return {
    clusterId: cluster,
    nodeId: node,
    storeId: store,
    incarnation,
    clusterVersionMin,
    clusterVersionMax,
    ...(maxMessageBytes === undefined ? undefined : { maxMessageBytes }),
    ...(rests === true ? { rests } : undefined),
    ...(identity.responds === true ? { responds: true } : undefined),
    ...(history === undefined ? undefined : { history: { starts: [...history] } }),
  };
}

/** Throws `InvalidArgumentError` on an invalid id, and `ProtocolError` on other invalid input. */
export function identityFromProto(message: proto.PeerIdentity.$Properties | null | undefined): LocalIdentity {
  const m = scalars(present('the identity', message));
  const { clusterVersionMin, clusterVersionMax } = m;
  checkRange('cluster versions', clusterVersionMin, clusterVersionMax);
  const history = message?.history ? (message.history.starts ?? []) : undefined;
  inRange('the length of the history', history?.length ?? 0, 0, MAX_HISTORY);
  return {
    cluster: clusterId(m.clusterId),
    node: nodeId(m.nodeId),
    store: storeId(m.storeId),
    incarnation: m.incarnation,
    clusterVersionMin,
    clusterVersionMax,
    ...(m.maxMessageBytes === 0 ? undefined : { maxMessageBytes: m.maxMessageBytes }),
    ...(m.rests ? { rests: true } : undefined),
    ...(m.responds ? { responds: true } : undefined),
    ...(history === undefined ? undefined : { history }),
  };
}
