// A server of an app, with the flags of `kvs serve` that the test uses.
import { start } from 'lolraft';
import { shardedTally, tally } from '../runbooks/app.js';
import { raftTally } from '../runbooks/raft-app.js';

const flag = (name: string): string => process.argv[process.argv.lastIndexOf(`--${name}`) + 1] as string;
const members = flag('members')
  .split(',')
  .map((each) => each.split('=') as [string, string]);

const options = {
  id: flag('id'),
  cluster: flag('cluster-name'),
  members: Object.fromEntries(members),
  folder: flag('data-dir'),
  http: flag('http-listen'),
  tlsCa: flag('tls-ca'),
  tlsCert: flag('tls-cert'),
  tlsKey: flag('tls-key'),
  ...(process.argv.includes('--access-file') && { accessFile: flag('access-file') }),
  ...(process.argv.includes('--credential') && { credential: flag('credential') }),
};
if (process.argv.includes('--raft-app')) await start({ ...options, app: raftTally });
else if (process.argv.includes('--shards')) await start({ ...options, app: shardedTally });
else await start({ ...options, app: tally });
