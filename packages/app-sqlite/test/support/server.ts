// A node of `sqlApp(ROWS)`. Its argument is the JSON of the options of `start`.
// With `migrations` among them, it is a node of `changesApp`. With `isReleased`, it logs calls.
import { asReleased } from '@lolraft/app/internal';
import { type NodeOptions, start } from 'lolraft';
import { changesApp, ROWS, sqlApp } from './app.js';

const { migrations, isReleased, ...options } = JSON.parse(process.argv[2] ?? '') as NodeOptions & {
  readonly migrations?: Record<string, string>;
  readonly isReleased: boolean;
};
const app = migrations === undefined ? sqlApp(ROWS) : changesApp(migrations);
const node = await start({ ...options, allowSql: true, app: isReleased ? asReleased(app) : app });
console.log('started');
setInterval(() => {
  if (!node.health().live) console.log('not live');
}, 100).unref();
