import { LOCAL_KVS } from '../../src/local-cluster/local-kvs.js';

/** The path of the `kvs` script. */
export const PROGRAM = LOCAL_KVS.program;
