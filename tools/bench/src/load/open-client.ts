import { AppBenchClient } from '../app/app-client.js';
import { EtcdClient } from '../etcd/etcd-client.js';
import { KvsBenchClient } from '../kvs/kvs-client.js';
import type { TargetName } from '../options.js';
import type { BenchClient } from './client.js';

/**
 * @param addresses The node addresses, leader first. The etcd client uses only the first.
 * @param retry The kvs client's retry delay in milliseconds. The etcd client does not retry.
 */
export async function openClient(
  target: TargetName,
  addresses: readonly string[],
  connections: number,
  retry?: number,
): Promise<BenchClient> {
  if (target === 'kvs' || target === 'baseline') return new KvsBenchClient(addresses, connections, retry);
  if (target === 'app' || target === 'sqlite') return new AppBenchClient(addresses);
  return EtcdClient.open(addresses[0] as string, connections);
}
