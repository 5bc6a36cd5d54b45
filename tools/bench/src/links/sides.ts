import { getKey } from '@lolraft/kvs-client';
import { decodeResponse, encodeQuery } from '@lolraft/kvs-client/internal';
import {
  type ClientTransport,
  DeadlineExceededError,
  DEFAULT_GROUP,
  type ServiceRequest,
  type ServiceResponse,
} from '@lolraft/raft-core';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { Cluster, ClusterLayout } from '../cluster/cluster.js';
import { EtcdClient } from '../etcd/etcd-client.js';
import { startEtcd } from '../etcd/etcd-cluster.js';
import { KvsBenchClient } from '../kvs/kvs-client.js';
import { startKvs } from '../kvs/kvs-cluster.js';
import type { BenchClient } from '../load/client.js';
import type { LinkSide } from '../options.js';

/** The timeout of a call, in milliseconds. It allows for a snapshot on a slow disk. */
const CALL_TIMEOUT = 60_000;

export type CatchUp = 'log' | 'snapshot';

/** What differs between the systems that run behind links. */
export interface Side {
  /** The flags with which a follower catches up in each way. */
  readonly flags: Readonly<Record<CatchUp, readonly string[]>>;
  start(data: string | undefined, layout: ClusterLayout): Promise<Cluster>;
  /** etcd's client uses only the first address. */
  connect(addresses: readonly string[]): Promise<BenchClient>;
  /** Makes the leader drop the log that it has so far. */
  compact(leader: string): Promise<void>;
  /** Whether this node has applied a put of the key. */
  hasKey(address: string, key: Uint8Array): Promise<boolean>;
  hasReceivedSnapshot(address: string): Promise<boolean>;
}

function kvs(scheme: string, transport: ClientTransport): Side {
  const group = DEFAULT_GROUP;
  const call = async (address: string, request: ServiceRequest): Promise<ServiceResponse> => {
    const connection = await transport.connect(address);
    return connection.call(request, { timeout: CALL_TIMEOUT }).finally(() => connection.close());
  };
  // No node takes a snapshot by itself, so a follower that has one has received it.
  const flags = ['--snapshot-bytes', String(2 ** 40), '--snapshot-trailing', '1'];
  return {
    flags: { log: flags, snapshot: flags },
    start: (data, layout) =>
      startKvs({ data, profile: undefined, storage: 'wal', signal: 'SIGKILL', scheme, layout }, transport),
    connect: (addresses) => Promise.resolve(new KvsBenchClient(addresses, 1, undefined, transport)),
    async compact(leader) {
      await call(leader, { type: 'takeSnapshot', group });
    },
    async hasKey(address, key) {
      const payload = encodeQuery(getKey(key));
      try {
        const response = await call(address, { type: 'query', group, level: { type: 'local', minIndex: 0 }, payload });
        const result = response.type === 'query' ? decodeResponse(response.value).result : undefined;
        return result?.type === 'range' && result.kvs.length > 0;
      } catch (error) {
        // A read waits while its node installs a snapshot, but only for `limits.readTimeout`.
        if (error instanceof DeadlineExceededError) return false;
        throw error;
      }
    },
    async hasReceivedSnapshot(address) {
      const response = await call(address, { type: 'status', group });
      return response.type === 'status' && response.status.snapshotIndex > 0;
    },
  };
}

async function withEtcd<T>(address: string, use: (client: EtcdClient) => Promise<T>): Promise<T> {
  const client = await EtcdClient.open(address, 1);
  return use(client).finally(() => client.close());
}

const etcd: Side = {
  flags: { log: [], snapshot: ['--snapshot-count', '500'] },
  // Pre-vote is the default since etcd 3.5.
  start: (data, layout) => startEtcd(data, { ...layout, flags: ['--pre-vote', ...(layout.flags ?? [])] }),
  connect: ([address = '']) => EtcdClient.open(address, 1),
  // etcd has no call that compacts its Raft log, and keeps the 5,000 entries before a snapshot.
  compact: (leader) =>
    withEtcd(leader, async (client) => {
      const filler = Buffer.from('x');
      for (let i = 0; i < 60; i++) await Promise.all(Array.from({ length: 100 }, () => client.put(filler, filler)));
    }),
  hasKey: (address, key) => withEtcd(address, async (client) => (await client.get(key, 'local')) !== undefined),
  async hasReceivedSnapshot(address) {
    const metrics = await fetch(`http://${address}/metrics`);
    return /^etcd_network_snapshot_receive_success\S* [1-9]/m.test(await metrics.text());
  },
};

export const SIDES: Readonly<Record<LinkSide, Side>> = {
  ws: kvs('ws', new WsClientTransport()),
  grpc: kvs('grpc', new GrpcClientTransport()),
  etcd,
};
