export { AppTestError, type ReplayDifference } from './errors.js';
export { replay, type ReplayOptions, type ReplayResult } from './replay.js';
export { type ClassTestCluster, type TestCluster, testCluster, type TestClusterOptions } from './test-cluster.js';
