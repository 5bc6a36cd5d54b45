export { request, setup } from './one-row.js';
export { app } from './strings-unlimited.js';
