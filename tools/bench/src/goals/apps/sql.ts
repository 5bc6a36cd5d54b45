// The app of `--target sqlite`, as a module.
export { sqliteStore as app } from '../../app/sqlite-store.js';
export { request } from './strings.js';
