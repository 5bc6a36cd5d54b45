// A server of the declared app. It reads the settings of the runbooks, with APP_ in place of KVS_.
import { createReadStream, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { RaftClient } from '@lolraft/raft-client';
import { ShardHost } from '@lolraft/sharding';
import { hostShardedApp } from '@lolraft/sharding/declared';
import { FsSnapshots, type NodeOptions, openStorage, start, WsClientTransport, WsTransport } from 'lolraft';
import { shardedTally, tally } from './app.js';
import { sqliteTally } from './sqlite-app.js';

const setting = (name: string): string | undefined => process.env[`APP_${name}`];
const [id = '', listen = '', http = '', folder = ''] = ['ID', 'LISTEN', 'HTTP_LISTEN', 'DATA_DIR'].map(setting);
const hasTls = setting('TLS_CA') !== undefined;
const address = `${hasTls ? 'wss' : 'ws'}://${listen}`;
const pem = (name: string): string => readFileSync(setting(`TLS_${name}`) ?? '', 'utf8');
const security = () => (hasTls ? { tls: { ca: pem('CA'), cert: pem('CERT'), key: pem('KEY') } } : {});
const clients = new WsClientTransport(security());

/** The node listens on the first one. The manual bootstrap makes another, for its wait. */
let firstTransport: WsTransport | undefined;
function newTransport(): WsTransport {
  const transport = new WsTransport({ listen, ...security() });
  firstTransport ??= transport;
  return transport;
}
process.on('SIGHUP', () => firstTransport?.reload(security()));

interface Cluster {
  readonly clusterId?: string | undefined;
  readonly members: Record<string, string>;
}

/** An app has no `--join`. Its operator keeps the cluster's id and members in a configuration, such as this file. */
const CONFIGURATION = `${folder}.json`;

async function findCluster(): Promise<Cluster> {
  const known = existsSync(CONFIGURATION) ? (JSON.parse(readFileSync(CONFIGURATION, 'utf8')) as Cluster) : undefined;
  const clusterId = setting('CLUSTER_ID') ?? known?.clusterId;
  const listed = setting('MEMBERS')?.split(',');
  if (listed !== undefined)
    return { clusterId, members: Object.fromEntries(listed.map((each) => each.split('=') as [string, string])) };
  const endpoints = setting('JOIN')?.split(',');
  if (known !== undefined || endpoints === undefined)
    return { clusterId, members: known?.members ?? { [id]: address } };
  await using client = new RaftClient({ transport: new WsClientTransport(security()), endpoints });
  const status = await client.status();
  const members = (status.membership?.members ?? []).map((member) => [member.id.replace(/\W.*/, ''), member.address]);
  return {
    clusterId: status.clusterId,
    members: { ...Object.fromEntries(members), [id]: address } as Cluster['members'],
  };
}

async function serveUnsharded({ members }: Cluster): Promise<void> {
  const restore = setting('RESTORE');
  const sqlite = setting('SQLITE');
  const options: Omit<NodeOptions, 'cluster'> = {
    ...{ id, members, folder, http, bootstrap: 'manual', endOnSignals: false },
    ...(restore === undefined ? {} : { restore }),
    ...(hasTls ? { transport: newTransport, clientTransport: clients } : {}),
  };
  const node = await (sqlite === undefined
    ? start({ ...options, app: tally })
    : start({ ...options, app: sqliteTally, sqlite }));
  writeFileSync(CONFIGURATION, JSON.stringify({ members }));
  // The runbooks expect exit code 0, as of a server.
  process.once('SIGTERM', () => void node.close());
  node.raft.events.on('stopped', ({ error }) => {
    if (error.code === 'REMOVED') void node.close();
  });
}

async function serveShards({ clusterId, members }: Cluster): Promise<void> {
  const backup = setting('RESTORE');
  const host = await ShardHost.start({
    id,
    members: Object.entries(members).map(([member, at]) => ({ id: member, address: at })),
    ...(clusterId === undefined
      ? { initial: 'new', cluster: { name: 'tally', token: 'runbooks' } }
      : { initial: 'existing', cluster: { id: clusterId } }),
    app: hostShardedApp(shardedTally),
    restore: backup === undefined ? undefined : () => createReadStream(backup),
    cuts: () => ['9', 'i', 'r'],
    transport: newTransport(),
    storage: await openStorage(folder),
    snapshots: new FsSnapshots(`${folder}/snapshots`),
    clients,
    ...(setting('FORWARD') === 'true' ? { forward: { transport: new WsClientTransport(security()) } } : {}),
  });
  writeFileSync(CONFIGURATION, JSON.stringify({ clusterId: host.host.clusterId, members }));
  const { hostname, port } = new URL(`http://${http}`);
  const readiness = createServer((_, response) => response.end()).listen(Number(port), hostname);
  process.once('SIGTERM', () => {
    readiness.close();
    void host.close();
  });
}

await (setting('SHARDS') === undefined ? serveUnsharded : serveShards)(await findCluster());
