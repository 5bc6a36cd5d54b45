export { AppTestError } from './errors.js';
export { type ClassTestCluster, type TestCluster, testCluster, type TestClusterOptions } from './test-cluster.js';
