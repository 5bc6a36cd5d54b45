// For lol's own packages, tools and tests.
/** @internal */
export type { LocalApp } from './local-app.js';
/** @internal */
export { localCommand, integerParser, type LocalOptions, type StorageKind } from './options.js';
/** @internal */
export { LocalCluster, type LocalEvents, type LocalNode } from './local-cluster.js';
/** @internal */
export { LocalFailure } from './local-failure.js';
/** @internal */
export { runInteractive } from './interactive.js';
/** @internal */
export { runLocal } from './run-local.js';
/** @internal */
export { describeExit, NodeProcess, type Exit } from './node-process.js';
/** @internal */
export { findFreePorts, isFree, LOOPBACK } from './ports.js';
/** @internal */
export { onEndingSignal } from './signals.js';
/** @internal */
export { killLine, nodeTable, seconds } from './text.js';
/** @internal */
export { statusPageList } from './text.js';
