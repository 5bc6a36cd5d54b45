// The shop's command as one transaction of etcd. A transaction cannot compute, so the client supplies the total and the
// counter. A real client would have to read them first, and to retry after a conflict.
import { EtcdClient } from '../etcd/etcd-client.js';
import { BenchError } from '../errors.js';
import { type Side, startCluster } from '../load/pairs.js';
import { CONNECTIONS } from '../measure.js';
import { CUSTOMERS, customerOf, orderOf, totalOf } from './apps/orders.js';

const json = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value));
const customerKey = (id: number): Uint8Array => Buffer.from(`customers/${id}`);
const COUNTER = Buffer.from('ordersPlaced');

/** Checks that the customer exists, and puts the order, its entry in an index, and the counter. */
export const etcdShopSide: Side = async (options, defer) => {
  const { cluster, addresses } = await startCluster('etcd', options, defer);
  const client = await EtcdClient.open(addresses[0] as string, CONNECTIONS.etcd);
  defer(() => client.close());
  await Promise.all(Array.from({ length: CUSTOMERS }, (_, id) => client.put(customerKey(id), json(customerOf(id)))));
  let next = 0;
  const call = async (): Promise<void> => {
    const order = orderOf(next++);
    const { name, city, discount } = customerOf(order.customer);
    const indexed = { total: totalOf(order, discount), placedAt: Date.now() };
    const isPlaced = await client.putIfExists(customerKey(order.customer), [
      [Buffer.from(`orders/${order.id}`), json({ ...order, status: 'open', shipTo: `${name}, ${city}`, ...indexed })],
      [Buffer.from(`ordersByCustomer/${order.customer}/${order.id}`), json(indexed)],
      [COUNTER, json(next)],
    ]);
    if (!isPlaced) throw new BenchError('LOAD_FAILED', `etcd has no customer ${order.customer}`);
  };
  return { name: 'etcd', call, cluster, needsWarmup: false };
};
