// One node of the ledger. It takes the arguments of `kvs serve`.
import { start } from 'lolraft';
import { ledger } from './ledger.js';
import { logDivergence, nodeOptions } from './serve.js';

logDivergence((await start({ ...nodeOptions(), app: ledger })).raft);
