import { AGREEMENT } from './lists/consensus/agreement.js';
import { SLOW_CLIENTS } from './lists/adapters/slow-clients.js';
import { REQUESTS } from './lists/node/requests.js';
import { ARCHIVES } from './lists/adapters/archives.js';
import { DUPLEX } from './lists/adapters/duplex.js';
import { ELECTION, LEADER, LOG } from './lists/consensus/core.js';
import { CHANGES } from './lists/apps/changes.js';
import { DECLARED } from './lists/apps/declared.js';
import { DIRECTORIES } from './lists/consensus/directories.js';
import { ARCHIVE } from './lists/node/archive.js';
import { ARCHIVED_WRITES } from './lists/node/archived-writes.js';
import { DRIVER } from './lists/node/driver.js';
import { LEADING } from './lists/apps/leading.js';
import { LEASE_CLIENT, LEASE_KEEPING } from './lists/apps/lease-keeping.js';
import { FORWARDING, LEASES } from './lists/consensus/leases.js';
import { BRIDGE } from './lists/apps/bridge.js';
import { GRPC } from './lists/adapters/grpc.js';
import { LISTENERS } from './lists/adapters/listeners.js';
import { RELOADS } from './lists/adapters/reloads.js';
import { CLIENT, WIRE, WS } from './lists/adapters/network.js';
import { LIVE_QUERIES } from './lists/apps/live-queries.js';
import { TRACING } from './lists/apps/tracing.js';
import { LOCK } from './lists/apps/lock.js';
import { ETCD } from './lists/apps/etcd.js';
import { BOOTSTRAP } from './lists/consensus/bootstrap.js';
import { GROUPS } from './lists/node/groups.js';
import { FLOOR } from './lists/consensus/floor.js';
import { HISTORIES } from './lists/consensus/histories.js';
import { HTTP } from './lists/adapters/http.js';
import { KVS } from './lists/apps/kvs.js';
import { KVS_LEASES } from './lists/apps/kvs-leases.js';
import { KVS_STATE } from './lists/apps/kvs-state.js';
import { KVS_VALUES } from './lists/apps/kvs-values.js';
import { LOCK_CLIENT } from './lists/apps/lock-client.js';
import { LOCK_RUN } from './lists/apps/lock-run.js';
import { LOCK_SERVICE } from './lists/apps/lock-service.js';
import { RECOVERY } from './lists/consensus/recovery.js';
import { MEMBERSHIP } from './lists/consensus/membership.js';
import { METRICS } from './lists/adapters/metrics.js';
import { MEMORY, ROCKSDB, STORAGE_PORT } from './lists/adapters/storage.js';
import { REST } from './lists/consensus/rest.js';
import { FEED } from './lists/node/feed.js';
import { RAFT_APP } from './lists/node/raft-app.js';
import { RESTORE } from './lists/node/restore.js';
import { SECURITY } from './lists/adapters/security.js';
import { SERVICES } from './lists/node/services.js';
import { SESSIONS } from './lists/node/sessions.js';
import { SQLITE } from './lists/apps/sqlite.js';
import { START } from './lists/node/start.js';
import { CHECKPOINTS } from './lists/node/checkpoints.js';
import { ERASURE } from './lists/node/erasure.js';
import { SNAPSHOTS } from './lists/node/snapshots.js';
import { DECLARED_SHARDS } from './lists/shards/declared.js';
import { RECONCILER } from './lists/shards/reconciler.js';
import { SHARDING } from './lists/shards/sharding.js';
import { RESTORED_APPS } from './lists/apps/restored.js';
import { SIZE } from './lists/apps/size.js';
import { COMPARISON } from './lists/node/comparison.js';
import { TURNS } from './lists/node/turns.js';
import { WAL } from './lists/adapters/wal.js';
import { WATCH } from './lists/apps/watch.js';
import type { Mutant } from './mutant.js';

/**
 * All mutants. Each rule of docs/reference/safety.md and each serious fault of docs/reference/track-record.md has at
 * least one.
 */
export const MUTANTS: readonly Mutant[] = [
  ...ELECTION,
  ...LOG,
  ...LEADER,
  ...LEASES,
  ...LEADING,
  ...DRIVER,
  ...GROUPS,
  ...SHARDING,
  ...RECONCILER,
  ...DECLARED_SHARDS,
  ...REST,
  ...FORWARDING,
  ...MEMBERSHIP,
  ...RECOVERY,
  ...ARCHIVED_WRITES,
  ...AGREEMENT,
  ...FLOOR,
  ...REQUESTS,
  ...SLOW_CLIENTS,
  ...SNAPSHOTS,
  ...CHECKPOINTS,
  ...ERASURE,
  ...ARCHIVE,
  ...SESSIONS,
  ...FEED,
  ...STORAGE_PORT,
  ...ROCKSDB,
  ...MEMORY,
  ...WAL,
  ...ARCHIVES,
  ...WIRE,
  ...WS,
  ...GRPC,
  ...LISTENERS,
  ...RELOADS,
  ...CLIENT,
  ...SECURITY,
  ...SERVICES,
  ...DUPLEX,
  ...METRICS,
  ...BRIDGE,
  ...LOCK,
  ...LOCK_CLIENT,
  ...LEASE_KEEPING,
  ...LEASE_CLIENT,
  ...LOCK_SERVICE,
  ...LOCK_RUN,
  ...RAFT_APP,
  ...RESTORE,
  ...KVS,
  ...KVS_STATE,
  ...KVS_VALUES,
  ...KVS_LEASES,
  ...HISTORIES,
  ...HTTP,
  ...BOOTSTRAP,
  ...SIZE,
  ...TURNS,
  ...COMPARISON,
  ...DIRECTORIES,
  ...WATCH,
  ...ETCD,
  ...DECLARED,
  ...CHANGES,
  ...RESTORED_APPS,
  ...LIVE_QUERIES,
  ...TRACING,
  ...SQLITE,
  ...START,
];
