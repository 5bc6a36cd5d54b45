import { OutsideHost, outsideDisk } from '../outside-host.js';
import type { SimCluster } from '../sim-cluster.js';

/** Election timeouts for which the empty members run. No timeout may let them bootstrap, so this is generous. */
const RUN_TIMEOUTS = 25;

/**
 * Stops all nodes, and starts some initial members with their first command on empty disks, as after a mount that is
 * missing. The silent nodes have the data, so no group may campaign. At the end, all nodes run on their own disks.
 * @param count How many members start. At least one stays silent.
 */
export async function startOnEmptyDisks(cluster: SimCluster, initialMembers: number, count: number): Promise<void> {
  const { kernel, nodes, consensus } = cluster;
  const chosen = kernel.random.shuffled(nodes.slice(0, initialMembers)).slice(0, Math.min(count, initialMembers - 1));
  for (const node of nodes) {
    node.crash();
    node.isAddressTaken = true;
  }
  const hosts = chosen.map((node) => {
    kernel.trace.tell(kernel.now, node.id, '** starts with its first command and an empty disk');
    const host = new OutsideHost(cluster, node, { disk: outsideDisk(cluster), address: node.index, begins: 'founds' });
    host.process.inspect = () => {
      for (const { id, consensusState } of host.running)
        if (consensusState.role === 'candidate' || consensusState.role === 'leader')
          kernel.violate('second cluster', `${id}: ${node.id} campaigns on an empty disk, while a member is silent`);
    };
    return host;
  });
  await kernel.run(() => false, kernel.now + RUN_TIMEOUTS * consensus.electionTimeoutMax);
  for (const { host, startError } of hosts)
    if (host === undefined)
      kernel.violate('liveness', `a member does not start on an empty disk: ${String(startError)}`);
  for (const host of hosts) host.kill();
  for (const node of nodes) {
    node.isAddressTaken = false;
    node.start();
  }
}
