// The program of an app's image, as in docs/kubernetes.md, with the credential that version 0.2.0 needs.
import { readFileSync } from 'node:fs';
import { type NodeOptions, start } from 'lolraft';
import { shardedTally, tally } from '../runbooks/app.js';

const options = {
  ...(JSON.parse(process.env['LOL_OPTIONS'] ?? '') as Omit<NodeOptions, 'services'>),
  credential: readFileSync(process.env['LOL_TOKEN_FILE'] ?? '', 'utf8'),
};
const node = process.argv.includes('--shards')
  ? await start({ ...options, app: shardedTally, shards: { splitAt: ['9', 'i', 'r'] } })
  : await start({ ...options, app: tally });
// Lets the test see that a node may write.
process.on('SIGUSR2', () => void node.commands.add('own').then(() => console.log('has written')));
