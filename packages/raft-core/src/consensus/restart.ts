import type { NodeId } from '../model/ids.js';
import { isForeignStore } from './identity.js';
import { shortenElectionTimer } from './patience.js';
import { isVoter, tally } from './quorum.js';
import { VOTES, type ConsensusState } from './state.js';

/**
 * A cluster that is started as a whole, again or for the first time, elects a leader as soon as a majority is connected. It needs not
 * wait for a leader that nobody has: who asks for a pre-vote knows of none, so a majority that asks proves that none can decide
 * anything. If leases are on, a lease may rest on a promise that was forgotten by the restart, and that is waited for.
 */

/** `from` looks for a leader. */
export function noteSeeker(s: ConsensusState, from: NodeId): void {
  const store = s.peerStores.get(from);
  // A store that the cluster does not know says nothing of what the member with this id sees.
  if (s.leaderContact === undefined && store !== undefined && !isForeignStore(s, from, store))
    s.seekers = VOTES.with(s.seekers, from, true);
}

/** Whether a majority, this node among it, has found no leader since this node was started. */
export function isLeaderless(s: ConsensusState): boolean {
  return !s.settings.leases && hasMajority(s, s.seekers.keys());
}

/**
 * Somebody is connected. A leader among them says so at once, and gets half a heartbeat interval for it. Then the voters ask one after
 * the other, in the order of the configuration, so that they do not split their votes.
 */
export function lookForLeader(s: ConsensusState, delay = 0): void {
  const isNew = s.leaderContact === undefined && (s.role === 'follower' || s.role === 'preCandidate');
  if (!isNew || !s.isElectable() || !hasMajority(s, s.peerStores.keys())) return;
  const { heartbeatInterval, closedConnectionSpread } = s.options;
  shortenElectionTimer(s, delay + heartbeatInterval / 2 + closedConnectionSpread * votersBefore(s));
}

/**
 * How many voters come before this one. One that is not connected may be about to be, and counts for half: who waits for nobody goes first, and who is needed only
 * if another one stays away, next.
 */
function votersBefore(s: ConsensusState): number {
  const { voters } = s.configuration;
  const { node, precedence = 0 } = s.identity;
  let before = 0;
  for (let i = 0; i < voters.length; i++) {
    const id = voters[(precedence + i) % voters.length]?.id;
    if (id === node) return before;
    before += id !== undefined && s.peerStores.has(id) ? 1 : 0.5;
  }
  return before;
}

/**
 * Whether this node looks for a leader before all others that are connected, so that hosts share the groups that have lost theirs. Of the groups that have the
 * same first voter, half go on forwards from there and half backwards: if it dies, the others have as many each.
 */
export function goesFirst(s: Readonly<ConsensusState>): boolean {
  const { node } = s.identity;
  return firstVoter(s, (id) => id === node || s.peerStores.has(id)) === node;
}

/** Whether `peer` comes before this node in the order of `goesFirst`. Nodes with equal logs agree on that. */
export function comesFirst(s: ConsensusState, peer: NodeId): boolean {
  return firstVoter(s, (id) => id === peer || id === s.identity.node) === peer;
}

function firstVoter(s: Readonly<ConsensusState>, matches: (id: NodeId) => boolean): NodeId | undefined {
  const { voters } = s.configuration;
  const { precedence = 0 } = s.identity;
  const step = Math.floor(precedence / voters.length) % 2 === 0 ? 1 : voters.length - 1;
  for (let i = 0; i < voters.length; i++) {
    const id = voters[(precedence + i * step) % voters.length]?.id;
    if (id !== undefined && matches(id)) return id;
  }
  return undefined;
}

function hasMajority(s: ConsensusState, others: Iterable<NodeId>): boolean {
  const { node } = s.identity;
  if (!isVoter(s.configuration, node)) return false;
  let votes = VOTES.with(VOTES.empty, node, true);
  for (const id of others) votes = VOTES.with(votes, id, true);
  return tally(s.configuration, votes) === 'won';
}
