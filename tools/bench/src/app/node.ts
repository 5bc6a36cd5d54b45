// One node of the declared app, with the defaults of `start`. Arguments: the id, the folder, the members as JSON.
import { start } from 'lolraft';
import { store } from './store.js';

const [id = '', folder = '', members = ''] = process.argv.slice(2);
await start({ id, folder, members: JSON.parse(members) as Record<string, string>, app: store });
