// Tests an app on a cluster in one process.
export {
  testCluster,
  type DeployOptions,
  type ShardedTestCluster,
  type TestCluster,
  type TestClusterOptions,
} from './test-cluster.js';
export type { RaftAppDeployOptions, RaftAppTestCluster } from './raft-app/test-cluster.js';

// Replays the commands of an app.
export { replay, type ReplayOptions, type ReplayResult } from './replay.js';

// The report of `deploy` and `replay`.
export type { MigrationReport } from '@lolraft/app/internal';

// Errors.
export { AppTestError } from './errors.js';
