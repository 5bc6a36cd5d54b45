// The parts of the demos that the process tests of kvs use too.
export { Counters } from './counters.js';
export { LOCAL_KVS } from './local-kvs.js';
export { NumberedWrites } from './numbered-writes.js';
export { get, put, readNode } from './store-calls.js';
