// Arguments: the id, the folder, the members as JSON, and the name of the build.
import { start } from '../../../src/index.js';
import { after, before } from './rows.js';

const [id = '', folder = '', members = '', build] = process.argv.slice(2);
await start({ id, folder, members: JSON.parse(members), app: build === 'after' ? after : before });
