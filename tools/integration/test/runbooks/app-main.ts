// A server of the declared app. It reads the settings of the runbooks, with APP_ in place of KVS_.
import { readFileSync } from 'node:fs';
import { parseAccessFile } from '@lolraft/transport-ws';
import { start, WsClientTransport, WsTransport } from 'lolraft';
import { shardedTally, tally } from './app.js';
import { sqliteTally } from './sqlite-app.js';

const setting = (name: string): string | undefined => process.env[`APP_${name}`];
const file = (name: string): string => readFileSync(setting(name) ?? '', 'utf8');
const [id = '', http = '', folder = '', list = ''] = ['ID', 'HTTP_LISTEN', 'DATA_DIR', 'MEMBERS'].map(setting);
const members = Object.fromEntries(list.split(',').map((each) => each.split('=') as [string, string]));

function secureTransports() {
  const tls = () => ({ ca: file('TLS_CA'), cert: file('TLS_CERT'), key: file('TLS_KEY') });
  const access = parseAccessFile(file('ACCESS_FILE'));
  const clientTransport = new WsClientTransport({ tls: tls() });
  // The node listens on the first one. The manual bootstrap makes another, for its wait.
  let first: WsTransport | undefined;
  function transport(): WsTransport {
    const made = new WsTransport({ listen: new URL(members[id] ?? '').host, tls: tls(), access });
    first ??= made;
    return made;
  }
  process.on('SIGHUP', () => {
    first?.reload({ tls: tls(), access });
    clientTransport.reload(tls());
  });
  return { transport, clientTransport };
}

const [restore, sqlite] = ['RESTORE', 'SQLITE'].map(setting);
const options = {
  ...({ id, members, folder, http, bootstrap: 'manual', endOnSignals: false } as const),
  ...(restore === undefined ? {} : { restore }),
  ...(setting('AUTO_RENEW') === 'false' ? { autoRenew: false } : {}),
  ...(setting('SHARD_TOKEN_FILE') === undefined ? {} : { credential: file('SHARD_TOKEN_FILE').trim() }),
  ...(setting('TLS_CA') === undefined ? {} : secureTransports()),
};

function startApp() {
  if (setting('SHARDS') !== undefined)
    return start({ ...options, app: shardedTally, shards: { splitAt: ['9', 'i', 'r'] } });
  return sqlite === undefined ? start({ ...options, app: tally }) : start({ ...options, app: sqliteTally, sqlite });
}

const node = await startApp();
// The runbooks expect exit code 0, as of a server.
process.once('SIGTERM', () => void node.close());
if ('raft' in node)
  node.raft.events.on('stopped', ({ error }) => {
    if (error.code === 'REMOVED') void node.close();
  });
