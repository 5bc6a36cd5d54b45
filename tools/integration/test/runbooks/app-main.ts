// A server of the declared app. It reads the settings of the runbooks, with APP_ in place of KVS_.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { type NodeOptions, RaftClient, start, WsClientTransport, WsTransport } from 'lolraft';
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

/** An app has no `--join`. Its operator keeps the members in a configuration, such as this file. */
const CONFIGURATION = `${folder}.json`;

async function findMembers(): Promise<NodeOptions['members']> {
  const listed = setting('MEMBERS')?.split(',');
  if (listed !== undefined) return Object.fromEntries(listed.map((each) => each.split('=') as [string, string]));
  if (existsSync(CONFIGURATION)) return JSON.parse(readFileSync(CONFIGURATION, 'utf8')) as NodeOptions['members'];
  const endpoints = setting('JOIN')?.split(',');
  if (endpoints === undefined) return { [id]: address };
  await using client = new RaftClient({ transport: new WsClientTransport(security()), endpoints });
  const { membership } = await client.status();
  const members = membership.members.map((member) => [member.id.replace(/\W.*/, ''), member.address] as const);
  return { ...Object.fromEntries(members), [id]: address };
}

const [restore, sqlite] = ['RESTORE', 'SQLITE'].map(setting);
const options = {
  ...({ id, members: await findMembers(), folder, http, bootstrap: 'manual', endOnSignals: false } as const),
  ...(restore === undefined ? {} : { restore }),
  ...(hasTls ? { transport: newTransport, clientTransport: clients } : {}),
};

function startApp() {
  if (setting('SHARDS') !== undefined)
    return start({ ...options, app: shardedTally, shards: { splitAt: ['9', 'i', 'r'] } });
  return sqlite === undefined ? start({ ...options, app: tally }) : start({ ...options, app: sqliteTally, sqlite });
}

const node = await startApp();
writeFileSync(CONFIGURATION, JSON.stringify(options.members));
// The runbooks expect exit code 0, as of a server.
process.once('SIGTERM', () => void node.close());
if ('raft' in node)
  node.raft.events.on('stopped', ({ error }) => {
    if (error.code === 'REMOVED') void node.close();
  });
