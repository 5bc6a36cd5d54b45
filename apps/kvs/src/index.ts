export { KvsApp, type KvsAppOptions } from './machine/app.js';
export { KVS, type KvsSettings } from './node-app.js';
