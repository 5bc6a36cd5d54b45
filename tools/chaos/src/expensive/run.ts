import { setTimeout as sleep } from 'node:timers/promises';
import { KvsClient } from '@lolraft/kvs-client';
import { freePorts, Random } from '@lolraft/tool-process-kit';
import { checkAgreement } from '../cluster/agreement.js';
import { ChaosCluster } from '../cluster/chaos-cluster.js';
import { runNemesis } from '../faults/nemesis.js';
import { loopbackNetwork } from '../links/network.js';
import { type Api, RequestFailure, TIMEOUT } from './api.js';
import { EtcdApi } from './etcd-api.js';
import { EtcdConnection, grpcEncoding, JSON_ENCODING } from './etcd-connection.js';
import { NativeApi, request } from './native-api.js';
import { type RoundSize, runRound } from './round.js';
import { V1Api } from './v1-api.js';

export interface ExpensiveOptions {
  readonly seed: number;
  /** The duration of the fault phase, which follows one fault-free round of each API. */
  readonly seconds: number;
  readonly nodes: number;
  /** Of the native API, and between the nodes. */
  readonly scheme: 'ws' | 'grpc';
  readonly size: RoundSize;
  /** More arguments for `kvs serve`. */
  readonly serve: readonly string[];
  /** Default: all. */
  readonly apis?: readonly ApiName[];
}

const APIS = ['native', 'etcd gRPC', '/v3 JSON', '/v1 JSON'] as const;
type ApiName = (typeof APIS)[number];

/** By API. */
export type ExpensiveResult = Record<string, { complete: number; failed: number }>;

const HEAP_MIB = 192;
const PREFIX = 'expensive/';
/** Without faults a round can still fail, because a busy machine causes elections. */
const ATTEMPTS = 4;
/** Milliseconds after a failed round. */
const PAUSE = 250;

/**
 * Sends the most expensive legal requests of each API to nodes with a small heap: first without faults, then with them.
 * @throws if a node ends by itself, if a response is wrong or incomplete, or if an API fails without faults.
 */
export async function runExpensive(options: ExpensiveOptions, log: (line: string) => void): Promise<ExpensiveResult> {
  const { seed, seconds, nodes, scheme, size, serve, apis = APIS } = options;
  const ports = await freePorts(2 * nodes);
  const etcdAddress = (node: number): string => `127.0.0.1:${String(ports[node])}`;
  const httpAddress = (node: number): string => `127.0.0.1:${String(ports[nodes + node])}`;
  const httpMembers = Array.from({ length: nodes }, (_, i) => `n${i + 1}=http://${httpAddress(i)}`).join();
  await using cluster = await ChaosCluster.start({
    nodes,
    network: loopbackNetwork(scheme),
    heapMib: HEAP_MIB,
    serve: [...serve, '--http-api', 'true', '--http-members', httpMembers],
    serveAt: (node) => ['--etcd-listen', etcdAddress(node), '--http-listen', httpAddress(node)],
  });
  await using client = new KvsClient({ transport: cluster.transport, endpoints: cluster.addresses, timeout: TIMEOUT });
  const grpc = grpcEncoding();
  const open: Record<ApiName, (node: number) => Api> = {
    native: () => new NativeApi(cluster),
    'etcd gRPC': (node) => new EtcdApi(() => new EtcdConnection(`http://${etcdAddress(node)}`, grpc)),
    '/v3 JSON': (node) => new EtcdApi(() => new EtcdConnection(`http://${etcdAddress(node)}`, JSON_ENCODING)),
    '/v1 JSON': (node) => new V1Api(`http://${httpAddress(node)}`),
  };
  const random = new Random(seed + 1);
  const result: ExpensiveResult = {};
  let rounds = 0;
  const round = async (name: ApiName): Promise<boolean> => {
    const prefix = `${PREFIX}${String(rounds++).padStart(8, '0')}/`;
    const counts = (result[name] ??= { complete: 0, failed: 0 });
    const node = random.below(nodes);
    try {
      // Delete only the keys of earlier rounds, because a delete with an unknown outcome may be applied late.
      await request(() => client.deleteRange({ from: PREFIX, to: prefix }));
      await using api = open[name](node);
      await runRound(api, prefix, size);
      log(`${name} at n${node + 1}: complete`);
      counts.complete++;
      return true;
    } catch (error) {
      log(`${name} at n${node + 1}: ${String(error)}`);
      if (!(error instanceof RequestFailure)) throw error;
      counts.failed++;
      await sleep(PAUSE);
      return false;
    } finally {
      cluster.check();
    }
  };

  for (const name of apis)
    for (let attempt = 1; !(await round(name)); attempt++)
      if (attempt === ATTEMPTS) throw new Error(`${name} has failed ${ATTEMPTS} rounds without any fault`);

  if (seconds > 0) {
    const failed = new AbortController();
    const over = AbortSignal.timeout(seconds * 1_000);
    const isRunning = (): boolean => !over.aborted && !failed.signal.aborted;
    const load = async (): Promise<void> => {
      while (isRunning()) await round(random.pick(apis));
    };
    const faults = runNemesis(cluster, new Random(seed), () => [], AbortSignal.any([over, failed.signal]), log);
    await Promise.allSettled([load(), faults].map((part) => part.catch((error: unknown) => failed.abort(error))));
    failed.signal.throwIfAborted();
    await cluster.heal();
  }
  await checkAgreement(cluster, TIMEOUT);
  cluster.check();
  cluster.checkNoDivergence();
  return result;
}
