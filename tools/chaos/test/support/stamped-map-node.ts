// One node of the map. It takes the arguments of `kvs serve`, and last the kind of state.
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { logDivergence, nodeOptions } from './serve.js';
import { STAMPED_MAPS } from './stamped-map.js';

const node =
  process.argv.at(-1) === 'sqlite'
    ? await start({ ...nodeOptions(), app: STAMPED_MAPS.sqlite, sqlite: SQLITE_BINDING })
    : await start({ ...nodeOptions(), app: STAMPED_MAPS.memory });
logDivergence(node.raft);
