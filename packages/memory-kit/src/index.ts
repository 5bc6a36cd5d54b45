// An in-memory network and its transports.
export * from './network/index.js';

// An in-memory snapshot store.
export * from './snapshots/index.js';
