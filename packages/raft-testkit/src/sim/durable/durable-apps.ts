import { isCheckpoint, parseEnvelopeGroup } from '@lolraft/raft-core/internal';
import type { DurableSettings } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { ReplicaChecker } from './replica-checker.js';
import { StateDirectory } from './state-directory.js';

/** Makes every node keep its state in files, and checks its writes and messages. Call it before the nodes start. */
export function useDurableApps(cluster: SimCluster, settings: DurableSettings): readonly StateDirectory[] {
  const { nodes, network, ledgers } = cluster;
  const directories = nodes.map((node) => (node.files = new StateDirectory(cluster, node, settings)));
  const checkerOf = (id: string, name: string): ReplicaChecker | undefined =>
    directories.find(({ node }) => node.id === id)?.replica(ledgers.findIndex(({ group }) => group === name)).checker;
  for (const { id, disk } of nodes) {
    const { onApplied } = disk;
    disk.onApplied = (image, write) => {
      onApplied(image, write);
      if (write.snapshot !== undefined) checkerOf(id, image.group)?.stored(write.snapshot);
    };
  }
  const { onSend } = network;
  network.onSend = (station, to, envelope) => {
    onSend(station, to, envelope);
    const { message, group } = envelope;
    if (message.type === 'snapshotOffer' && isCheckpoint(message.record))
      checkerOf(station.identity.node, parseEnvelopeGroup(group).group)?.fail(`offers a checkpoint to ${to}`);
    if (message.type !== 'snapshotReply' || message.status !== 'needed') return;
    const checker = checkerOf(to, parseEnvelopeGroup(group).group);
    // The network may duplicate the request.
    if (checker !== undefined) checker.exportRequests += 2;
  };
  return directories;
}
