import { LOCAL_KVS } from '@lolraft/tool-demo';

/** The path of the `kvs` script. */
export const PROGRAM = LOCAL_KVS.program;
