// A node of `sqlApp(ROWS)`. Its argument is the JSON of the options of `start`.
// With `migrations` among them, it is a node of `changesApp`.
import { type NodeOptions, start } from 'lolraft';
import { changesApp, ROWS, sqlApp } from './app.js';

const { migrations, ...options } = JSON.parse(process.argv[2] ?? '') as NodeOptions & {
  readonly migrations?: Record<string, string>;
};
const node = await start({ ...options, app: migrations === undefined ? sqlApp(ROWS) : changesApp(migrations) });
console.log('started');
setInterval(() => {
  if (!node.health().live) console.log('not live');
}, 100).unref();
