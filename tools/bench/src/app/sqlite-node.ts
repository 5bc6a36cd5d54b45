// One node of the app in SQLite, with the defaults of `start`. Arguments: the id, the folder, the members as JSON, the
// binding, and more options as JSON.
import { start } from 'lolraft';
import { sqliteStore } from './sqlite-store.js';

const [id = '', folder = '', members = '', sqlite = '', more = '{}'] = process.argv.slice(2);
const options = { id, folder, members: JSON.parse(members) as Record<string, string>, ...(JSON.parse(more) as object) };
await start({ ...options, app: sqliteStore, sqlite });
