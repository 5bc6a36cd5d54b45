// One node of the sharded orders app. Arguments: the id, the folder, and the members as JSON.
import { start } from '../../../src/index.js';
import { orders } from './orders.js';

const [id = '', folder = '', members = ''] = process.argv.slice(2);
await start({ id, folder, members: JSON.parse(members), app: orders, shards: { splitAt: ['m'] } });
