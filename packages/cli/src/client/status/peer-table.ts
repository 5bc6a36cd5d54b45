import type { NodeId, NodeStatus, PeerStatus } from '@lolraft/raft-core';
import { table } from '../table.js';

const HEADER = ['LINK', 'STATE', 'MATCH', 'NEXT', 'INFLIGHT', 'CONTACT', 'ROUNDTRIP', 'PHI'];

/**
 * A leader's replication progress, one row per follower. Empty for other nodes, and for a leader without followers. No
 * row begins with a bare node id, so a script that searches for a node finds only its row in the status table.
 */
export function peerLines({ id: leader, peers }: NodeStatus): string[] {
  const rows = peers.flatMap((peer) => row(leader, peer));
  return rows.length === 0 ? [] : [table([HEADER, ...rows])];
}

const ms = (value: number | undefined): string => (value === undefined ? '-' : `${value.toFixed(1)} ms`);

function row(leader: NodeId, { id, connected, replication }: PeerStatus): string[][] {
  if (replication === undefined) return [];
  const { state, matchIndex, nextIndex, inflightMessages, lastContact, roundTrip, phi } = replication;
  return [
    [
      `${leader}->${id}`,
      connected ? state : `${state}, not connected`,
      String(matchIndex),
      String(nextIndex),
      String(inflightMessages),
      ms(lastContact),
      ms(roundTrip),
      phi === undefined ? '-' : phi.toFixed(1),
    ],
  ];
}
