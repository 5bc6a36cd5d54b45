import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { DEFAULT_GROUP, type ClientConnection, type ClientTransport } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { ClusterLayout, NodeView, SnapshotWindow } from '../cluster/cluster.js';
import { ServerCluster } from '../cluster/server-cluster.js';
import { Servers, type ServersOptions } from '../cluster/servers.js';
import { EtcdCluster } from '../etcd/etcd-cluster.js';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import type { StorageName } from '../options.js';
import { profilingFlags } from '../profile/flags.js';
import { countSnapshots } from './count-snapshots.js';

const IDS = ['n1', 'n2', 'n3'];
/** The command, as npm links it. */
export const KVS = fileURLToPath(new URL('../../bin/kvs.cjs', import.meta.resolve('@lolraft/kvs')));
const LOCK = fileURLToPath(new URL('../../bin/lock.cjs', import.meta.resolve('@lolraft/lock')));
const LONG_TURNS = new URL('../outage/long-turns.js', import.meta.url).href;

export interface KvsClusterOptions {
  /** The data folder. Undefined means a temporary folder. */
  readonly data: string | undefined;
  /** The folder in which each node writes a CPU profile on exit. Undefined disables profiling. */
  readonly profile: string | undefined;
  readonly storage: StorageName;
  /** Each node repeatedly blocks its event loop for up to this many milliseconds. */
  readonly longTurns?: number | undefined;
  /** Continuous backup to a folder beside the data directories. */
  readonly archive?: boolean;
  /** The scheme of the members' addresses. Default: `ws`. */
  readonly scheme?: string;
  /** What stops the nodes at the end. Default: SIGTERM. */
  readonly signal?: 'SIGTERM' | 'SIGKILL';
  readonly layout?: ClusterLayout;
  /** The path of another build's command. */
  readonly kvs?: string;
}

export function profileFile(folder: string, id: string): string {
  return path.join(folder, `kvs-${id}.cpuprofile`);
}

/** Three processes of `kvs serve` at its default settings. */
export async function startKvs(options: KvsClusterOptions, transport?: ClientTransport): Promise<KvsCluster> {
  return new KvsCluster((await startServers(options)).servers, 'kvs', transport);
}

/** Three processes of `lock serve`, which has the flags of `kvs serve`. */
export async function startLock(options: KvsClusterOptions): Promise<KvsCluster> {
  return new KvsCluster((await startServers({ ...options, kvs: LOCK })).servers, 'lock');
}

/** Like `startKvs`, but clients use etcd's API. */
export async function startKvsApi(options: KvsClusterOptions): Promise<EtcdCluster> {
  const { servers, members } = await startServers(options, await freePorts(IDS.length));
  return new EtcdCluster(servers, 'kvs-api', (window) => countSnapshots(new WsClientTransport(), members, window));
}

/** @param etcdPorts The etcd API port of each node. If set, clients use these ports. */
async function startServers(
  {
    data,
    profile,
    storage,
    longTurns,
    archive,
    scheme = 'ws',
    signal = 'SIGTERM',
    layout = {},
    kvs = KVS,
  }: KvsClusterOptions,
  etcdPorts?: readonly number[],
): Promise<{ servers: Servers; members: ServersOptions['members'] }> {
  const folder = makeDataFolder(data, 'kvs');
  const { ids = IDS, flags = [], advertise } = layout;
  const ports = await freePorts(ids.length);
  const members = ids.map((id, i) => ({ id, address: `${scheme}://127.0.0.1:${String(ports[i])}` }));
  const advertised = await Promise.all(
    members.map(async ({ id, address }) => `${id}=${(await advertise?.(address)) ?? address}`),
  );
  const etcd = ids.map((id, i) => ({ id, address: `127.0.0.1:${String(etcdPorts?.[i])}` }));
  const launch = (id: string): Promise<ServerProcess> => {
    const args = [
      ...(profile === undefined ? [] : profilingFlags(profileFile(profile, id))),
      ...(longTurns === undefined ? [] : ['--import', `${LONG_TURNS}?ms=${longTurns}`]),
      ...[kvs, 'serve', '--id', id],
      ...['--members', advertised.join(','), '--listen', `127.0.0.1:${String(ports[ids.indexOf(id)])}`],
      ...['--data-dir', path.join(folder.path, id)],
      ...['--storage', storage, ...flags],
      ...(archive === true ? ['--backup-to', path.join(folder.path, 'archive')] : []),
      ...(etcdPorts === undefined ? [] : ['--etcd-listen', etcd.find((node) => node.id === id)?.address ?? '']),
    ];
    return ServerProcess.start(`kvs ${id}`, process.execPath, args, path.join(folder.path, `${id}.log`));
  };
  const clientEndpoints = etcdPorts === undefined ? members : etcd;
  const servers = await Servers.start({ members: clientEndpoints, launch, signal, onStopped: () => folder.remove() });
  return { servers, members };
}

/** Nodes of lol: of kvs, of the lock service, of a declared app, or of the baseline. */
export class KvsCluster extends ServerCluster<ClientConnection> {
  readonly target: 'kvs' | 'app' | 'sqlite' | 'baseline' | 'lock';
  readonly #transport: ClientTransport;

  constructor(
    servers: Servers,
    target: KvsCluster['target'] = 'kvs',
    transport: ClientTransport = new WsClientTransport(),
  ) {
    super(servers);
    this.target = target;
    this.#transport = transport;
  }

  protected connect(address: string): Promise<ClientConnection> {
    return this.#transport.connect(address);
  }

  countSnapshots(window: SnapshotWindow): Promise<number> {
    return countSnapshots(this.#transport, this.nodes, window);
  }

  views(): Promise<readonly (NodeView | undefined)[]> {
    return this.queryAll(async (connection) => {
      const response = await connection.call({ type: 'status', group: DEFAULT_GROUP });
      return response.type === 'status' ? { leader: response.status.leader, term: response.status.term } : undefined;
    });
  }
}
