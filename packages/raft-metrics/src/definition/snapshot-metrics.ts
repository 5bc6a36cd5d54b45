import { SNAPSHOT_SECONDS } from './buckets.js';
import { counter, gauge, histogram } from './metric.js';

const labels = ['group'] as const;

/** Snapshots that this node takes, fetches and serves. */
export const SNAPSHOT_METRICS = {
  snapshotIndex: gauge({
    name: 'lol_raft_snapshot_index',
    help: 'Last entry that the newest snapshot covers.',
    labels,
  }),
  snapshotSize: gauge({
    name: 'lol_raft_snapshot_size_bytes',
    unit: 'bytes',
    help: 'Size of the newest snapshot, or 0.',
    labels,
  }),
  snapshotActivity: gauge({
    name: 'lol_raft_snapshot_activity',
    help: '1 for the present work of this node on snapshots, else 0.',
    labels: ['group', 'activity'],
  }),
  takeDuration: histogram({
    name: 'lol_raft_snapshot_take_duration_seconds',
    unit: 'seconds',
    help: 'Time to write and record a snapshot of the state of this node.',
    labels,
    buckets: SNAPSHOT_SECONDS,
  }),
  installDuration: histogram({
    name: 'lol_raft_snapshot_install_duration_seconds',
    unit: 'seconds',
    help: 'Time that the app took to load a snapshot.',
    labels,
    buckets: SNAPSHOT_SECONDS,
  }),
  snapshotsFailed: counter({
    name: 'lol_raft_snapshots_failed_total',
    help: 'Failed attempts to take, fetch, read, serve or delete a snapshot. The node tries again.',
    labels: ['group', 'operation'],
  }),
  snapshotBytesServed: counter({
    name: 'lol_raft_snapshot_served_bytes_total',
    unit: 'bytes',
    help: 'Bytes of snapshots that the node has sent to the peer.',
    labels: ['group', 'peer'],
  }),
};
