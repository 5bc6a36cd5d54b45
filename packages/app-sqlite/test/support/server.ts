// A node of `sqlApp(ROWS)`. Its argument is the JSON of the options of `start`.
import { type NodeOptions, start } from 'lolraft';
import { ROWS, sqlApp } from './app.js';

const node = await start({ ...(JSON.parse(process.argv[2] ?? '') as NodeOptions), app: sqlApp(ROWS) });
console.log('started');
setInterval(() => {
  if (!node.health().live) console.log('not live');
}, 100).unref();
