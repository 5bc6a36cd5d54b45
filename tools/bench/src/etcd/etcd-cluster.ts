import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster, ClusterLayout, ClusterNode, NodeView } from '../cluster/cluster.js';
import { ServerCluster } from '../cluster/server-cluster.js';
import { Servers } from '../cluster/servers.js';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import type { TargetName } from '../options.js';
import { EtcdClient } from './etcd-client.js';

const IDS = ['n1', 'n2', 'n3'];

/** The first line of `etcd --version`, or undefined if etcd is not installed. */
export function etcdVersion(): string | undefined {
  const { status, stdout } = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  return status === 0 ? stdout.split('\n')[0] : undefined;
}

/** Three members of etcd at its default settings. */
export async function startEtcd(data: string | undefined, layout: ClusterLayout = {}): Promise<Cluster> {
  const { ids = IDS, flags = [], advertise } = layout;
  const folder = makeDataFolder(data, 'etcd');
  const ports = await freePorts(ids.length * 2);
  const members = await Promise.all(
    ids.map(async (id, i) => {
      const client = `127.0.0.1:${String(ports[2 * i])}`;
      const peer = `http://127.0.0.1:${String(ports[2 * i + 1])}`;
      const [publicClient = client, publicPeer = peer] = [await advertise?.(client), await advertise?.(peer)];
      return { id, client, peer, publicClient, publicPeer };
    }),
  );
  const initial = members.map(({ id, publicPeer }) => `${id}=${publicPeer}`).join(',');
  const logOf = (id: string): string => path.join(folder.path, `${id}.log`);
  const launch = (id: string): Promise<ServerProcess> => {
    const {
      client = '',
      peer = '',
      publicClient = '',
      publicPeer = '',
    } = members.find((member) => member.id === id) ?? {};
    const args = [
      ['--name', id],
      ['--data-dir', path.join(folder.path, id)],
      ['--listen-client-urls', `http://${client}`],
      ['--advertise-client-urls', `http://${publicClient}`],
      ['--listen-peer-urls', peer],
      ['--initial-advertise-peer-urls', publicPeer],
      ['--initial-cluster', initial],
      // Ignored if the member has data.
      ['--initial-cluster-state', 'new'],
      flags,
    ].flat();
    return ServerProcess.start(`etcd ${id}`, 'etcd', args, logOf(id));
  };
  const servers = await Servers.start({
    members: members.map(({ id, client }) => ({ id, address: client })),
    launch,
    // On SIGTERM, the leader would spend seconds transferring leadership to members that are also stopping.
    signal: 'SIGKILL',
    onStopped: () => folder.remove(),
  });
  const saved = (id: string): number => readFileSync(logOf(id), 'latin1').match(/saved snapshot/g)?.length ?? 0;
  // etcd's state is already in its database, so its snapshots are brief and need no grace period.
  return new EtcdCluster(servers, 'etcd', async ({ id, duration }) => {
    const before = saved(id);
    await pause(duration);
    return saved(id) - before;
  });
}

/** Three nodes of any server that implements etcd's API. */
export class EtcdCluster extends ServerCluster<EtcdClient> {
  readonly target: TargetName;
  readonly countSnapshots: Cluster['countSnapshots'];
  readonly #ids = new Map<bigint, string>();

  constructor(servers: Servers, target: TargetName, countSnapshots: Cluster['countSnapshots']) {
    super(servers);
    this.target = target;
    this.countSnapshots = countSnapshots;
  }

  protected connect(address: string): Promise<EtcdClient> {
    return EtcdClient.open(address, 1);
  }

  async views(): Promise<readonly (NodeView | undefined)[]> {
    const all = await this.queryAll((client) => client.status());
    all.forEach((status, i) => {
      if (status !== undefined) this.#ids.set(status.member, (this.nodes[i] as ClusterNode).id);
    });
    return all.map((status) => status && { leader: this.#ids.get(status.leader), term: status.term });
  }
}
