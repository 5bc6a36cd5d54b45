// A node may respond to a survey, and still be unable to act as the member. It must not count towards a majority.
import type { MemberStatus, NodeStatus } from '@lolraft/raft-core';
import { type Problem, replicationOf } from '@lolraft/raft-core/internal';

export type Obstacle = 'otherNode' | 'otherCluster' | 'otherDirectory' | 'oldCopy' | 'disconnected';

/** @param best The most authoritative status of the cluster. */
export function identityObstacle(
  { id, store }: MemberStatus,
  status: NodeStatus,
  best: NodeStatus,
): Obstacle | undefined {
  if (status.id !== id) return 'otherNode';
  if (status.clusterId !== best.clusterId) return 'otherCluster';
  if ((store ?? status.storeId) !== status.storeId) return 'otherDirectory';
  return best.peers.some((peer) => peer.id === id && peer.oldCopy === true) ? 'oldCopy' : undefined;
}

/**
 * Whether a node has no connection, although some of its peers run. Peers need no connection while they follow.
 * Both ends must report a connection: a node counts one from its handshake until the peer rejects its certificate.
 * @param running The members that run, each with its status if it has given it.
 */
export function isDisconnected(status: NodeStatus, running: ReadonlyMap<string, NodeStatus | undefined>): boolean {
  const { peers, leader, failure } = status;
  if (leader !== undefined || failure !== undefined) return false;
  const isDeniedBy = (id: string): boolean => {
    const other = running.get(id);
    return other !== undefined && replicationOf(other, status.id).connected === false;
  };
  return peers.some(({ id }) => running.has(id)) && !peers.some(({ id, connected }) => connected && !isDeniedBy(id));
}

export const CONNECTION_ADVICE =
  'if this lasts, look for refused connections in the logs. With TLS, each node needs a certificate for its own id ' +
  '(docs/security.md). Otherwise check the network between the nodes';

/** @param renew The command that renews the member. Undefined without a leader, which it needs. */
export function obstacleProblem(id: string, obstacle: Obstacle, renew: string | undefined): Problem {
  const error = (text: string, advice: string): Problem => ({ severity: 'error', text: `${id} ${text}`, advice });
  switch (obstacle) {
    case 'otherNode':
      return error('has another node at its address', 'check the id and the address with which each node was started');
    case 'otherCluster':
      return error(
        'belongs to another cluster',
        'compare the cluster name, --cluster-token and --members of the nodes. A data directory keeps those of its ' +
          'first start. If the node with the wrong ones has no data, correct them, and start it with an empty ' +
          'directory. If it has data, remove nothing, and read "A second cluster" in docs/runbooks/damaged-directory.md',
      );
    case 'disconnected':
      return error('responds, but is connected to no member', CONNECTION_ADVICE);
    case 'oldCopy':
    case 'otherDirectory':
      return error(
        'has another data directory',
        `start it with its original directory. If that is lost, ${
          renew === undefined
            ? 'remove nothing, and read "More than one" in'
            : `run "${renew}". While that waits, start the node with an empty directory: see`
        } docs/runbooks/damaged-directory.md`,
      );
  }
}
