// Arguments: the name of the build, and the other options as JSON.
import { start } from '../../../src/index.js';
import { BUILDS } from './growing.js';

const [build, options = ''] = process.argv.slice(2);
const node = await start({ ...JSON.parse(options), app: BUILDS[build as keyof typeof BUILDS] });
await node.raft.tune({ 'compaction.trailingEntries': 0 });
console.log('has started');
