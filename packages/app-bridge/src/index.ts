// Replicates an app that runs in another process.
export { AppBridge, type AppBridgeOptions, type BridgeEvents } from './app-bridge.js';
export type { BridgedApp } from './bridged-app.js';
export type { AppCommand } from './app-process.js';
export type { ListenOption } from './endpoint.js';
export type { BridgeLimits, BridgeTimings } from './options.js';

// Restarts a node that has lost its app.
export { keepNode, KeptNode, type KeepOptions, type KeepEvents, type Restartable } from './keep-node.js';

// Errors.
export { AppLostError, AppReportedError, type LossReason } from './errors.js';
