// What the command lines and the status page both read from a survey.
import type { NodeId } from '../model/ids.js';
import type { NodeStatus } from '../model/service.js';
import type { NodeResponse } from './survey.js';

/** A node that is refused runs on only if it refuses the others too. Either side may have the originals. */
export const REFUSED_BUT_RUNNING =
  'another node considers its data directory an old copy: remove nothing, and read docs/runbooks/damaged-directory.md';

/** The nodes that have responded, by their cluster. */
export function clustersOf(responses: readonly NodeResponse[]): Map<string, NodeId[]> {
  const clusters = new Map<string, NodeId[]>();
  for (const { id, clusterId } of responses.flatMap((response) => ('status' in response ? response.status : [])))
    clusters.set(clusterId, [...(clusters.get(clusterId) ?? []), id]);
  return clusters;
}

/** Members whose data directory a peer refuses. Most of them stop at once, so only their peers can report why. */
export function oldCopies(responses: readonly NodeResponse[]): ReadonlySet<NodeId> {
  const peers = responses.flatMap((response) => ('status' in response ? response.status.peers : []));
  return new Set(peers.flatMap(({ id, oldCopy }) => (oldCopy === true ? id : [])));
}

export function oldCopyNote(id: NodeId | undefined, best: NodeStatus | undefined): string {
  // `replace` needs a leader.
  const advice = best?.role !== 'leader' ? 'read docs/runbooks/damaged-directory.md' : `run "raftctl renew ${id}"`;
  return `its data directory is an old copy: ${advice}`;
}

/** What to do about `findOriginal`. */
export const SECOND_HISTORY_ADVICE =
  'remove nothing, and read "More than one" in docs/runbooks/damaged-directory.md. ' +
  'The new directories lack the original data, even if their term is higher';

/**
 * Finds a node with its original data, if half or more of its voters have lost theirs and have bootstrapped again.
 * Both histories have the same cluster id, so only the stores of their members tell them apart.
 */
export function findOriginal(responses: readonly NodeResponse[]): NodeStatus | undefined {
  const statuses = responses.flatMap((response) => ('status' in response ? response.status : []));
  // With a leader, such a node has only missed the renewal of its peers. A leader of a second history stops.
  if (statuses.some(({ role, failure }) => role === 'leader' && failure === undefined)) return undefined;
  return statuses.find((original) => statuses.some((other) => hasReplacedVoters(original, other)));
}

function hasReplacedVoters(original: NodeStatus, other: NodeStatus): boolean {
  const stores = new Map(other.membership.members.map(({ id, store }) => [id, store]));
  const voters = original.membership.members.filter(({ role }) => role !== 'learner');
  const replaced = voters.filter(({ id, store }) => store !== undefined && (stores.get(id) ?? store) !== store);
  const isOtherReplaced = other.clusterId === original.clusterId && replaced.some(({ id }) => id === other.id);
  return isOtherReplaced && 2 * replaced.length >= voters.length;
}

export function secondHistoryText({ id }: NodeStatus): string {
  return `${id} has its original data, and other voters have started anew with other data directories`;
}

/** A server's warnings about its certificates, access file and app. */
export function serverNotes({ settings }: NodeStatus): string[] {
  return settings.filter(({ name }) => name === 'files' || name === 'notes').map(({ value }) => String(value));
}

/** A member's replication state. `match` and `lag` are known only from a leader's status. */
interface Replication {
  readonly match: number | undefined;
  readonly lag: number | undefined;
  readonly connected: boolean | undefined;
}

export function replicationOf({ id: self, role, lastIndex, peers }: NodeStatus, id: string): Replication {
  if (id === self)
    return {
      match: role === 'leader' ? lastIndex : undefined,
      lag: role === 'leader' ? 0 : undefined,
      connected: true,
    };
  const peer = peers.find((each) => each.id === id);
  const match = peer?.replication?.matchIndex;
  return { match, lag: match === undefined ? undefined : Math.max(0, lastIndex - match), connected: peer?.connected };
}
