import { setFreeSpace } from '../actors/disk-filler.js';
import type { SimCluster } from '../sim-cluster.js';
import { checkLiveness, type Probe, readProbe, recoveryTime, serve, writeProbe } from './liveness.js';

/** Too large for the reserve. */
const LARGE_PADDING = 2_000;
/** Milliseconds for several retries of a full disk. */
const RETRIES_MS = 2_000;

/** Rule 17, for a cluster that has converged: what works at each level of free space, and after space has returned. */
export async function checkReserve(cluster: SimCluster): Promise<void> {
  const { kernel, nodes, consensus } = cluster;
  const group = kernel.random.int(cluster.ledgers.length);
  const [read, small] = [readProbe(cluster, group), writeProbe(cluster, group)];
  const large = writeProbe(cluster, group, LARGE_PADDING);
  const settleTime = RETRIES_MS + 2 * consensus.electionTimeoutMax;
  const settle = (): Promise<boolean> => kernel.run(() => false, cluster.now + settleTime);
  const fail = (what: string): void => cluster.ledger(group).violate('reserve', what);
  const mustServe = async (probe: Probe, what: string): Promise<void> => {
    if (!(await serve(cluster, group, cluster.now + recoveryTime(cluster), [probe]))) fail(`does not serve ${what}`);
  };
  const mustRefuse = async (probe: Probe, what: string): Promise<void> => {
    await settle();
    if (await serve(cluster, group, cluster.now + settleTime, [probe])) fail(`commits ${what}`);
  };

  await mustServe(large, 'a large command after the faults');
  const leader = cluster.leader(group);
  const hasPeers = (leader?.group(group)?.consensusState.configuration.voters.length ?? 0) > 1;
  setFreeSpace(cluster, hasPeers && kernel.random.chance(0.5) ? nodes.filter((node) => node !== leader) : nodes, 1);
  await mustServe(small, 'a small command from the reserve');
  await mustRefuse(large, 'a large command from the reserve');
  await mustServe(small, 'a small command after large ones');

  if (kernel.random.chance(0.5)) {
    setFreeSpace(cluster, nodes, 0.4);
    for (const node of nodes) node.crash();
    cluster.startAll();
    await mustServe(read, 'a read after a restart with less than half of the reserve');
  }

  setFreeSpace(cluster, nodes, Infinity);
  await settle();
  const full = nodes.find(({ host }) => host?.diskFull === true);
  if (full !== undefined) fail(`${full.id} reports a full disk after space has returned`);
  await mustServe(large, 'a large command after space has returned');
  await checkLiveness(cluster);
}
