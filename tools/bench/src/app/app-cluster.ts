import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import { Servers } from '../cluster/servers.js';
import { KvsCluster } from '../kvs/kvs-cluster.js';

const NODE = fileURLToPath(new URL('node.js', import.meta.url));

/** Three processes of a declared app under `start`. @param data the folder for their data, if not a temporary one. */
export async function startApp(data: string | undefined): Promise<KvsCluster> {
  const folder = makeDataFolder(data, 'app');
  const members = (await freePorts(3)).map((port, i) => ({ id: `n${i + 1}`, address: `ws://127.0.0.1:${port}` }));
  const addresses = JSON.stringify(Object.fromEntries(members.map(({ id, address }) => [id, address])));
  const launch = (id: string): Promise<ServerProcess> => {
    const own = path.join(folder.path, id);
    return ServerProcess.start(`app ${id}`, process.execPath, [NODE, id, own, addresses], `${own}.log`);
  };
  const servers = await Servers.start({ members, launch, signal: 'SIGTERM', onStopped: () => folder.remove() });
  return new KvsCluster(servers, 'app');
}
