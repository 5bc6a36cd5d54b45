export { MemoryCluster, type NodeDefaults, nodeIds } from './memory-cluster.js';
export { SkippingClock } from './skipping-clock.js';
export { memoryWorld, type World } from './world.js';
