import type { NodeId } from '../../model/ids.js';
import { isForeignStore } from '../identity/identity.js';
import { shortenElectionTimer } from './election-timer.js';
import { isVoter, tally } from '../quorum.js';
import { VOTES, type ConsensusState } from '../state.js';

/**
 * When all nodes start together, they elect a leader as soon as a majority is connected, without an election timeout.
 * A node that requests a pre-vote knows no leader, so requests from a majority prove that no leader has a quorum. If
 * leases are on, the nodes still wait, because a lease may depend on a promise lost in the restart.
 */

/** Records that `from` knows no leader. */
export function recordLeaderlessPeer(s: ConsensusState, from: NodeId): void {
  const store = s.peerStores.get(from);
  // A foreign store is no evidence about the member with this id.
  if (s.leaderContact === undefined && store !== undefined && !isForeignStore(s, from, store))
    s.seekers = VOTES.with(s.seekers, from, true);
}

/** Whether a majority that includes this node has found no leader since this node started. */
export function isLeaderless(s: ConsensusState): boolean {
  return !s.settings.leases && hasMajority(s, s.seekers.keys());
}

/**
 * Schedules the first election once a majority is connected. An existing leader gets half a heartbeat interval to
 * announce itself. Then the voters start in configuration order, to avoid a split vote.
 */
export function scheduleStartupElection(s: ConsensusState, delay = 0): void {
  const isNew = s.leaderContact === undefined && (s.role === 'follower' || s.role === 'preCandidate');
  if (!isNew || !s.isElectable() || !hasMajority(s, s.peerStores.keys())) return;
  const { heartbeatInterval, closedConnectionSpread } = s.options;
  shortenElectionTimer(s, delay + heartbeatInterval / 2 + closedConnectionSpread * votersBefore(s));
}

/**
 * The number of voters that precede this one. A disconnected voter counts as half: it may be about to connect, but
 * should not delay the others by a full turn.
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
 * Whether this node campaigns before all other connected voters. The order spreads leaders across hosts. Of the groups
 * with the same first voter, half continue forwards and half backwards, so that its groups are split evenly if it
 * fails.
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
