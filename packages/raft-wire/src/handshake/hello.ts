import type { LocalIdentity, NodeId } from '@lolraft/raft-core';
import type { Grounds } from '@lolraft/raft-core/client/internal';

/** The inclusive range of protocol versions that this build supports. */
export const PROTOCOL_MIN = 1;
export const PROTOCOL_MAX = 1;

/** The dialler's first message. */
export type Hello = PeerHello | ClientHello;

/** The hello of a node, which supports the protocol versions from `protocolMin` to `protocolMax`, inclusive. */
export interface PeerHello {
  readonly type: 'peer';
  readonly protocolMin: number;
  readonly protocolMax: number;
  readonly identity: LocalIdentity;
  /** The intended receiver. Undefined accepts any node. */
  readonly target: NodeId | undefined;
  /** Proof of membership, if the cluster requires it. 1 to 4,096 bytes. Never logged. */
  readonly token: Uint8Array | undefined;
  /** The sender's advertised address. It is not sent if longer than 512 characters. */
  readonly address?: string;
  /** The address that was dialled, if the receiver did not respond at its configured one. */
  readonly dialledAddress?: string;
  /** The sender knows the close code that says that its store is a copy. Older builds leave it out. */
  readonly knowsCopies?: true;
}

/** The hello of a client. Credentials come with the client's calls. */
export interface ClientHello {
  readonly type: 'client';
  readonly protocolMin: number;
  readonly protocolMax: number;
}

/** The response to a `Hello`. After a refusal, the responder closes the connection. */
export type HelloReply = PeerAccepted | ClientAccepted | HelloRefused;

/** The responder's identity and the negotiated protocol version. */
export interface PeerAccepted {
  readonly type: 'peer';
  readonly protocol: number;
  readonly identity: LocalIdentity;
  /** See `PeerHello.address`. */
  readonly address?: string;
}

export interface ClientAccepted {
  readonly type: 'client';
  readonly protocol: number;
  /** The node supports bidirectional streaming calls. Older builds omit it. */
  readonly duplex?: true;
}

export interface HelloRefused {
  readonly type: 'refused';
  readonly reason: RefusalReason;
  /** The reason as text for people. It is truncated to 1,024 bytes of UTF-8 when encoded. */
  readonly message: string;
  /** With `wrong_node`: the node that refuses. */
  readonly node?: NodeId;
  /** Narrows `wrong_cluster` and `unauthenticated`. Older builds leave it out. */
  readonly grounds?: Grounds;
}

/**
 * - `protocol_version`: there is no common protocol version.
 * - `cluster_version`: the dialler's build lacks the responder's floor of cluster versions.
 * - `wrong_cluster`, `wrong_node`: the dialler meant to reach another one.
 * - `same_node`: the dialler has the responder's id.
 * - `store_refused`: the dialler's node id is bound to another store (rule 19).
 * - `duplicate`: another connection between the two is kept instead. Not an error.
 * - `overloaded`, `closing`: retry later or elsewhere.
 * - `unspecified`: a reason that this build does not know.
 */
export type RefusalReason =
  | 'unspecified'
  | 'protocol_version'
  | 'cluster_version'
  | 'wrong_cluster'
  | 'wrong_node'
  | 'same_node'
  | 'store_refused'
  | 'unauthenticated'
  | 'duplicate'
  | 'overloaded'
  | 'closing';

/** The highest protocol version that both sides support, if any. */
export function chooseProtocol(hello: {
  readonly protocolMin: number;
  readonly protocolMax: number;
}): number | undefined {
  const highest = Math.min(hello.protocolMax, PROTOCOL_MAX);
  return highest >= hello.protocolMin && highest >= PROTOCOL_MIN ? highest : undefined;
}
