// A node of `sqlApp(ROWS)`. Its argument is the JSON of the options of `start`.
import { type NodeOptions, start } from 'lolraft';
import { ROWS, sqlApp } from './app.js';

await start({ ...(JSON.parse(process.argv[2] ?? '') as NodeOptions), app: sqlApp(ROWS) });
console.log('started');
