import type { LocalIdentity, NodeId, PeerIdentity } from '@lolraft/raft-core';
import { NO_CLUSTER, because, type Failure, groundsOf, refusalOfBuild } from '@lolraft/raft-core/internal';
import type { Hello, HelloRefused, PeerAccepted, PeerHello, RefusalReason } from '@lolraft/raft-wire';
import { chooseProtocol } from '@lolraft/raft-wire/internal';

export function refusal(reason: RefusalReason, why: string | Failure): HelloRefused {
  const failure = asFailure(why);
  const grounds = groundsOf(failure);
  return { type: 'refused', reason, message: failure.message, ...(grounds && { grounds }) };
}

export function asFailure(why: string | Failure): Failure {
  return typeof why === 'string' ? { message: why } : why;
}

/** A peer's identity for handlers. Omits the cluster, which equals the local one. */
export function identityOf(peer: LocalIdentity): PeerIdentity {
  const { cluster: _, ...identity } = peer;
  return identity;
}

/** The protocol version to use with the sender of `hello`, or a refusal if no version is shared. */
export function agreeOnProtocol(hello: Hello): number | HelloRefused {
  return (
    chooseProtocol(hello) ??
    refusal(
      'protocol_version',
      `no common protocol version: the other side speaks ${String(hello.protocolMin)} to ${String(hello.protocolMax)}`,
    )
  );
}

/**
 * The refusal for an incoming peer, if any. Checks only cluster, identity and build, never membership: a voter
 * responds to any node (rule 8), and the logs determine membership.
 */
export function checkHello(hello: PeerHello, local: LocalIdentity): HelloRefused | undefined {
  const { identity, target } = hello;
  if (identity.cluster !== local.cluster) {
    if (local.cluster === NO_CLUSTER)
      return refusal('wrong_cluster', because('NO_CLUSTER', { message: `${local.node} has no cluster yet` }));
    // Released builds read the cluster from the end of this message.
    const message = `${identity.node} belongs to cluster ${identity.cluster}, ${local.node} to cluster ${local.cluster}`;
    return refusal('wrong_cluster', because('OTHER_CLUSTER', { message }, { cluster: local.cluster }));
  }
  if (identity.node === local.node) return refusal('same_node', sameNode(identity, local));
  if (target !== undefined && target !== local.node) {
    const intent = target === identity.node ? 'asked which node has this address' : `meant to reach ${target}`;
    return { ...refusal('wrong_node', `${identity.node} ${intent}, and reached ${local.node}`), node: local.node };
  }
  const outdated = checkBuild(identity, local);
  return outdated === undefined ? undefined : refusal('cluster_version', outdated);
}

/** Checks that a dial has reached `target`. Returns the reason if it has not. */
export function checkHelloReply(
  reply: PeerAccepted,
  target: NodeId,
  local: LocalIdentity,
): string | Failure | undefined {
  const { identity } = reply;
  if (identity.cluster !== local.cluster) {
    return `${identity.node} belongs to cluster ${identity.cluster}, ${local.node} to cluster ${local.cluster}`;
  }
  if (identity.node === local.node) return sameNode(identity, local);
  if (identity.node !== target) return `${local.node} meant to reach ${target}, and reached ${identity.node}`;
  return checkBuild(identity, local);
}

function checkBuild(peer: LocalIdentity, local: LocalIdentity): Failure | undefined {
  const message = refusalOfBuild(peer.node, peer.clusterVersionMax, local.clusterVersionMax);
  return message === undefined ? undefined : because('OUTDATED_BUILD', { message }, { node: peer.node });
}

function sameNode(other: LocalIdentity, local: LocalIdentity): string {
  return other.store === local.store && other.incarnation === local.incarnation
    ? `a connection of ${local.node} to itself`
    : `two nodes run under the id ${local.node}`;
}
