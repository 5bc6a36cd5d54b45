// One node of the app in SQLite. It takes the arguments of `kvs serve`.
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { orders } from './orders.js';
import { logDivergence, nodeOptions } from './serve.js';

logDivergence((await start({ ...nodeOptions(), app: orders, sqlite: SQLITE_BINDING })).raft);
