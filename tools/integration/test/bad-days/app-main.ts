// A server of a declared app, with the flags of `kvs serve` that the test uses.
import { readFileSync } from 'node:fs';
import { start } from 'lolraft';
import { shardedTally, tally } from '../runbooks/app.js';

const flag = (name: string): string => process.argv[process.argv.lastIndexOf(`--${name}`) + 1] as string;
const pem = (name: string): string => readFileSync(flag(`tls-${name}`), 'utf8');
const members = flag('members')
  .split(',')
  .map((each) => each.split('=') as [string, string]);

await start({
  app: (process.argv.includes('--shards') ? shardedTally : tally) as typeof tally,
  id: flag('id'),
  cluster: flag('cluster-name'),
  members: Object.fromEntries(members),
  folder: flag('data-dir'),
  http: flag('http-listen'),
  tls: { ca: pem('ca'), cert: pem('cert'), key: pem('key') },
});
