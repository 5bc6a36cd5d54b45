// One node of an app. Arguments: its kind, the version of its data, and options of `start` as JSON.
import { type DeclaredApp, type NodeOptions, start } from 'lolraft';
import { APPS } from './apps.js';

const [kind, version, options = ''] = process.argv.slice(2);
const app: DeclaredApp = APPS[kind as keyof typeof APPS][version === '2' ? 1 : 0];
await start({ ...(JSON.parse(options) as NodeOptions), app });
console.log('{"msg":"ready"}');
