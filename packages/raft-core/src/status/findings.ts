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
