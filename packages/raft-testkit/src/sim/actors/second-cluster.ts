import type { ReceivedEnvelope } from '@lolraft/raft-core';
import { OutsideHost, outsideDisk } from '../outside-host.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** Milliseconds in which a process on a quick disk records that it must stop. */
const STOP_MS = 50;

/** Only a member of a group that has had a leader sends these to a sole initial member. */
const OF_OLDER_CLUSTER: ReadonlySet<ReceivedEnvelope['message']['type']> = new Set([
  'append',
  'heartbeat',
  'storeRefused',
  'preVoteRequest',
  'voteRequest',
]);

/**
 * Starts the sole initial member of a cluster with its usual options, after it has lost its disk.
 *
 * With a bootstrap record it never leads. With automatic bootstrap it first listens for the older cluster. It may lead
 * if it has heard nothing by then, and must stop as soon as it does hear the older cluster.
 */
export function startWithoutDisk(cluster: SimCluster, node: SimNode): OutsideHost {
  const { kernel } = cluster;
  const startedAt = kernel.now;
  const metAt = new Map<string, number>();
  kernel.trace.tell(kernel.now, node.id, '** starts with its usual options and an empty disk');
  const host = new OutsideHost(cluster, node, {
    disk: outsideDisk(cluster),
    address: node.index,
    observe: (handlers) => ({
      ...handlers,
      onMessages: (from, envelopes) => {
        for (const { group, message } of envelopes)
          if (OF_OLDER_CLUSTER.has(message.type) && !metAt.has(group)) metAt.set(group, kernel.now);
        handlers.onMessages(from, envelopes);
      },
    }),
  });
  host.process.inspect = () => {
    for (const { id, consensusState } of host.running) {
      if (consensusState.role !== 'leader') continue;
      const fail = (what: string): void => {
        kernel.violate('second cluster', `${id}: ${node.id} leads on an empty disk, ${what}`);
      };
      if (node.bootstrapRecord !== undefined) fail('though its bootstrap record names another store');
      else if (kernel.now < startedAt + (host.transport.capabilities.redialTime ?? 0))
        fail('before the older cluster had the time to connect');
      else if (kernel.now > (metAt.get(id) ?? Infinity) + STOP_MS) fail('after it has met the older cluster');
    }
  };
  return host;
}
