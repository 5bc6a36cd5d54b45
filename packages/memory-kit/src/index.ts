export * from './network/index.js';
export * from './snapshots/index.js';
