// A server of the app. It reads the settings of the runbooks, with APP_ in place of KVS_.
import { readFileSync } from 'node:fs';
import { start } from 'lolraft';
import { shardedTally, tally } from './app.js';
import { raftTally } from './raft-app.js';
import { sqliteTally } from './sqlite-app.js';

const setting = (name: string): string | undefined => process.env[`APP_${name}`];
const [id = '', http = '', folder = '', list = ''] = ['ID', 'HTTP_LISTEN', 'DATA_DIR', 'MEMBERS'].map(setting);
const members = Object.fromEntries(list.split(',').map((each) => each.split('=') as [string, string]));

const [restore, to, sqlite, tokenFile] = ['RESTORE', 'BACKUP_TO', 'SQLITE', 'SHARD_TOKEN_FILE'].map(setting);
const [tlsCa, tlsCert, tlsKey, accessFile] = ['TLS_CA', 'TLS_CERT', 'TLS_KEY', 'ACCESS_FILE'].map(setting);
const options = {
  ...({ id, members, folder, http, bootstrap: 'manual', tlsCa, tlsCert, tlsKey, accessFile } as const),
  ...(restore === undefined ? {} : { restore }),
  statusPage: setting('STATUS_PAGE') === 'true',
  backup: to === undefined ? undefined : { to },
  ...(setting('AUTO_RENEW') === 'false' ? { autoRenew: false } : {}),
  ...(tokenFile === undefined ? {} : { credential: readFileSync(tokenFile, 'utf8').trim() }),
};

function startApp() {
  if (setting('RAFT_APP') !== undefined) return start({ ...options, cluster: tally.name, app: raftTally });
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
