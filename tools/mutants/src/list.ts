import { AGREEMENT } from './list-agreement.js';
import { ASKED } from './list-asked.js';
import { DUPLEX } from './list-duplex.js';
import { ELECTION, LEADER, LOG } from './list-core.js';
import { DECLARED } from './list-declared.js';
import { DIRECTORIES } from './list-directories.js';
import { DRIVER } from './list-driver.js';
import { LEADING } from './list-leading.js';
import { LEASE_CLIENT, LEASE_KEEPING } from './list-lease-keeping.js';
import { FORWARDING, LEASES } from './list-leases.js';
import { BRIDGE } from './list-bridge.js';
import { GRPC } from './list-grpc.js';
import { CLIENT, WIRE, WS } from './list-network.js';
import { LOCK } from './list-lock.js';
import { ETCD } from './list-etcd.js';
import { BOOTSTRAP } from './list-founding.js';
import { GROUPS } from './list-groups.js';
import { HISTORIES } from './list-histories.js';
import { HTTP } from './list-http.js';
import { KVS } from './list-kvs.js';
import { KVS_LEASES } from './list-kvs-leases.js';
import { KVS_STATE } from './list-kvs-state.js';
import { LOCK_CLIENT } from './list-lock-client.js';
import { LOCK_RUN } from './list-lock-run.js';
import { LOCK_SERVICE } from './list-lock-service.js';
import { MEMBERSHIP } from './list-membership.js';
import { METRICS } from './list-metrics.js';
import { MEMORY, ROCKSDB, STORAGE_PORT } from './list-storage.js';
import { REST } from './list-rest.js';
import { RESTORE } from './list-restore.js';
import { SECURITY } from './list-security.js';
import { SERVICES } from './list-services.js';
import { SESSIONS } from './list-sessions.js';
import { START } from './list-start.js';
import { SNAPSHOTS } from './list-snapshots.js';
import { RECONCILER } from './list-reconciler.js';
import { SHARDING } from './list-sharding.js';
import { SIZE } from './list-size.js';
import { COMPARISON } from './list-comparison.js';
import { TURNS } from './list-turns.js';
import { WAL } from './list-wal.js';
import { WATCH } from './list-watch.js';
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
  ...ASKED,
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
