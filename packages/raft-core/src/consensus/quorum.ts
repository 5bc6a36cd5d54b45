import { memberIn, type Configuration } from '../model/configuration.js';
import type { NodeId } from '../model/ids.js';

/**
 * The algebra of majorities (Raft §5.2, §6). A configuration decides by a majority of each of its halves; learners
 * never count. All functions are pure and tested against a brute-force model.
 */

/** The smallest size at which any two subsets of the members overlap. */
export function majority(size: number): number {
  return Math.floor(size / 2) + 1;
}

function majorityValue(members: readonly { readonly id: NodeId }[], value: (id: NodeId) => number): number {
  if (members.length === 0) return Infinity;
  // Each step of a leader sorts these values. For a few members, an insertion sort is several times as fast as `sort`.
  const descending: number[] = [];
  for (const { id } of members) {
    const next = value(id);
    let at = descending.length;
    for (; at > 0 && (descending[at - 1] as number) < next; at--) descending[at] = descending[at - 1] as number;
    descending[at] = next;
  }
  return descending[majority(members.length) - 1] as number;
}

/**
 * The largest x such that a majority of every active half has a value of at least x. For match indexes this is the
 * commit candidate, for contact times the last quorum contact, and for rounds the last confirmed one.
 */
export function quorumValue(configuration: Configuration, value: (id: NodeId) => number): number {
  return Math.min(majorityValue(configuration.voters, value), majorityValue(configuration.outgoing, value));
}

export type Tally = 'won' | 'lost' | 'open';

function tallyHalf(members: readonly { readonly id: NodeId }[], votes: ReadonlyMap<NodeId, boolean>): Tally {
  if (members.length === 0) return 'won';
  let granted = 0;
  let refused = 0;
  for (const member of members) {
    const vote = votes.get(member.id);
    if (vote === true) granted++;
    else if (vote === false) refused++;
  }
  const needed = majority(members.length);
  if (granted >= needed) return 'won';
  return members.length - refused < needed ? 'lost' : 'open';
}

/** The result of an election so far. `votes` holds at most one response per voter. */
export function tally(configuration: Configuration, votes: ReadonlyMap<NodeId, boolean>): Tally {
  const incoming = tallyHalf(configuration.voters, votes);
  const outgoing = tallyHalf(configuration.outgoing, votes);
  if (incoming === 'lost' || outgoing === 'lost') return 'lost';
  return incoming === 'won' && outgoing === 'won' ? 'won' : 'open';
}

export function isVoter(configuration: Configuration, id: NodeId): boolean {
  return memberIn(configuration.voters, id) !== undefined || memberIn(configuration.outgoing, id) !== undefined;
}
