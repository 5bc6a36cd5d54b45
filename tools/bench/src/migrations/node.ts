// One node of an app with migrations. It has the arguments of `sqlite-node.ts`, whose options also have the build.
import { start } from 'lolraft';
import { type Build, inMemory, onSqlite } from './apps.js';

const [id = '', folder = '', members = '', sqlite = '', more = '{}'] = process.argv.slice(2);
const { build, ...rest } = JSON.parse(more) as { readonly build: Build };
const options = { id, folder, members: JSON.parse(members) as Record<string, string>, ...rest };
if (typeof build === 'number') await start({ ...options, app: inMemory(build) });
else await start({ ...options, app: onSqlite(build), sqlite });
