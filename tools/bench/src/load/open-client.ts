import { AppBenchClient } from '../app/app-client.js';
import { EtcdClient } from '../etcd/etcd-client.js';
import { KvsBenchClient } from '../kvs/kvs-client.js';
import type { TargetName } from '../options.js';
import type { BenchClient } from './client.js';

/**
 * @param addresses Of the nodes, the leader first: a client of etcd knows that one only.
 * @param retry Milliseconds between two tries of a client of kvs. That of etcd leaves them to its caller.
 */
export async function openClient(
  target: TargetName,
  addresses: readonly string[],
  connections: number,
  retry?: number,
): Promise<BenchClient> {
  if (target === 'kvs') return new KvsBenchClient(addresses, connections, retry);
  if (target === 'app') return new AppBenchClient(addresses);
  return EtcdClient.open(addresses[0] as string, connections);
}
