// One node of the app in SQLite, with the defaults of `start`. Arguments: the id, the folder, the members as JSON, and
// the binding.
import { start } from 'lolraft';
import { sqliteStore } from './sqlite-store.js';

const [id = '', folder = '', members = '', sqlite = ''] = process.argv.slice(2);
await start({ id, folder, members: JSON.parse(members) as Record<string, string>, app: sqliteStore, sqlite });
