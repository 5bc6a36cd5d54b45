// What a transport does if two processes have the same node id. It finds out for itself whether a process responds.
import type { PeerIdentity, TransportHandlers } from './transport.js';

/** Whether two processes run on one store, or on copies of it. The connected one stays for as long as it responds. */
export function isDuplicate(connected: PeerIdentity, other: PeerIdentity): boolean {
  return (
    connected.node === other.node && connected.store === other.store && connected.incarnation !== other.incarnation
  );
}

/**
 * Whether a refused duplicate gets `onOriginalRunning`, which stops it permanently. It does not if it may be the
 * original, which a copy has replaced while it did not respond.
 * @param hasPrecedence Whether it was connected before `responder`, or it alone has the node's configured address.
 */
export function isRunningCopy(responder: PeerIdentity, refused: PeerIdentity, hasPrecedence: boolean): boolean {
  return isDuplicate(responder, refused) && !hasPrecedence && responder.history?.includes(refused.incarnation) !== true;
}

/** Whether the cluster knows the store of `peer` and not that of `other`, which must then not displace it. */
export function isOnlyKnown(peer: PeerIdentity, other: PeerIdentity, host: Pick<TransportHandlers, 'knows'>): boolean {
  return peer.store !== other.store && host.knows?.(peer) === true && !host.knows(other);
}
