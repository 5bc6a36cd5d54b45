// For other lol packages only. This API is not stable.
export { BACKUP_HEAD, encodeShard } from './backup/backup-format.js';
export { joinShards, MAX_JOINED_BYTES } from './backup/join-shards.js';
export { NO_GROUP } from './backup/staged-backup.js';
export { MAX_GROUPS } from './directory/limits.js';
export { backupService, requestBackup } from './backup/backup-service.js';
export { FailureReporter } from './host/failure-reporter.js';
export { PROBE_QUERY, shardComposition } from './host/shard-composition.js';
export { tlsOnly } from './host/tls-only.js';
export { SHARD_TIMEOUT } from './backup/read-shards.js';
