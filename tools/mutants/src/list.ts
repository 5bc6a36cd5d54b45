import { AGREEMENT } from './lists/agreement.js';
import { REQUESTS } from './lists/asked.js';
import { DUPLEX } from './lists/duplex.js';
import { ELECTION, LEADER, LOG } from './lists/core.js';
import { DECLARED } from './lists/declared.js';
import { DIRECTORIES } from './lists/directories.js';
import { DRIVER } from './lists/driver.js';
import { LEADING } from './lists/leading.js';
import { LEASE_CLIENT, LEASE_KEEPING } from './lists/lease-keeping.js';
import { FORWARDING, LEASES } from './lists/leases.js';
import { BRIDGE } from './lists/bridge.js';
import { GRPC } from './lists/grpc.js';
import { CLIENT, WIRE, WS } from './lists/network.js';
import { LOCK } from './lists/lock.js';
import { ETCD } from './lists/etcd.js';
import { BOOTSTRAP } from './lists/bootstrap.js';
import { GROUPS } from './lists/groups.js';
import { HISTORIES } from './lists/histories.js';
import { HTTP } from './lists/http.js';
import { KVS } from './lists/kvs.js';
import { KVS_LEASES } from './lists/kvs-leases.js';
import { KVS_STATE } from './lists/kvs-state.js';
import { LOCK_CLIENT } from './lists/lock-client.js';
import { LOCK_RUN } from './lists/lock-run.js';
import { LOCK_SERVICE } from './lists/lock-service.js';
import { MEMBERSHIP } from './lists/membership.js';
import { METRICS } from './lists/metrics.js';
import { MEMORY, ROCKSDB, STORAGE_PORT } from './lists/storage.js';
import { REST } from './lists/rest.js';
import { RESTORE } from './lists/restore.js';
import { SECURITY } from './lists/security.js';
import { SERVICES } from './lists/services.js';
import { SESSIONS } from './lists/sessions.js';
import { START } from './lists/start.js';
import { SNAPSHOTS } from './lists/snapshots.js';
import { RECONCILER } from './lists/reconciler.js';
import { SHARDING } from './lists/sharding.js';
import { SIZE } from './lists/size.js';
import { COMPARISON } from './lists/comparison.js';
import { TURNS } from './lists/turns.js';
import { WAL } from './lists/wal.js';
import { WATCH } from './lists/watch.js';
import type { Mutant } from './mutant.js';

/** All mutants. Each rule of docs/safety.md and each serious fault of docs/track-record.md has at least one. */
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
  ...REST,
  ...FORWARDING,
  ...MEMBERSHIP,
  ...AGREEMENT,
  ...REQUESTS,
  ...SNAPSHOTS,
  ...SESSIONS,
  ...STORAGE_PORT,
  ...ROCKSDB,
  ...MEMORY,
  ...WAL,
  ...WIRE,
  ...WS,
  ...GRPC,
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
  ...RESTORE,
  ...KVS,
  ...KVS_STATE,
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
  ...START,
];
