// The entry point of `npm start`: runs an interactive local cluster, or a demo.
import { runInteractive, runLocal } from '@lolraft/cli/local/internal';
import { runDemo } from './demo.js';
import { LOCAL_KVS, parseOptions } from './local-kvs.js';
import { runShardsDemo } from './shards-demo.js';

const options = parseOptions(process.argv.slice(2));
await runLocal(() => {
  if (options.shards) return runShardsDemo(options);
  return options.demo ? runDemo(options) : runInteractive(LOCAL_KVS, options);
});
