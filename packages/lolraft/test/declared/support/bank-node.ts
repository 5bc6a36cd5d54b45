// One node of the bank, with a log of calls.
// Arguments: the id, the folder, the members as JSON, and the version.
import { asReleased } from '@lolraft/app/internal';
import { start } from '../../../src/index.js';
import { v1, v2 } from './bank.js';

const [id = '', folder = '', members = '', version] = process.argv.slice(2);
const node = await start({ id, folder, members: JSON.parse(members), app: asReleased(version === '2' ? v2 : v1) });
// Few entries, so that nodes restart from snapshots and fetch them from each other.
await node.raft.tune({ 'compaction.entries': 200, 'compaction.trailingEntries': 20 });
