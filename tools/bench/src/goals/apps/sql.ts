// The app of `--target sqlite`, as a module.
export { sqliteStore as app } from '../../app/sqlite-store.js';
export { request } from './floor-strings.js';
