import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import { Servers } from '../cluster/servers.js';
import { KvsCluster, type KvsClusterOptions, profileFile } from '../kvs/kvs-cluster.js';
import { profilingFlags } from '../profile/flags.js';

const NODE = fileURLToPath(new URL('node.js', import.meta.url));

/** Three processes of a declared app under `start`. */
export async function startApp({ data, profile }: Omit<KvsClusterOptions, 'storage'>): Promise<KvsCluster> {
  const folder = makeDataFolder(data, 'app');
  const members = (await freePorts(3)).map((port, i) => ({ id: `n${i + 1}`, address: `ws://127.0.0.1:${port}` }));
  const addresses = JSON.stringify(Object.fromEntries(members.map(({ id, address }) => [id, address])));
  const launch = (id: string): Promise<ServerProcess> => {
    const own = path.join(folder.path, id);
    const flags = profile === undefined ? [] : profilingFlags(profileFile(profile, id));
    return ServerProcess.start(`app ${id}`, process.execPath, [...flags, NODE, id, own, addresses], `${own}.log`);
  };
  const servers = await Servers.start({ members, launch, signal: 'SIGTERM', onStopped: () => folder.remove() });
  return new KvsCluster(servers, 'app');
}
