// For other lol packages only. This API is not stable.
export { backupService, requestBackup } from './backup/backup-service.js';
export { FailureReporter } from './host/failure-reporter.js';
export { PROBE_QUERY, shardComposition } from './host/shard-composition.js';
export { tlsOnly } from './host/tls-only.js';
export { SHARD_TIMEOUT } from './backup/read-shards.js';
