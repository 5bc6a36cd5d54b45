import { CALL_SECONDS } from './buckets.js';
import { counter, gauge, histogram } from './metric.js';

const labels = ['group'] as const;

/** The reads and writes of a group on this node, and their results. */
export const CALL_METRICS = {
  proposals: counter({
    name: 'lol_raft_proposals_total',
    help: 'Writes that the node has appended to its log as the leader.',
    labels,
  }),
  writeDuration: histogram({
    name: 'lol_raft_write_duration_seconds',
    unit: 'seconds',
    help: 'Time of successful writes, from the call to the response.',
    labels,
    buckets: CALL_SECONDS,
  }),
  writesFailed: counter({
    name: 'lol_raft_writes_failed_total',
    help: 'Writes that failed, by code. With the outcome unknown, a write may have been applied.',
    labels: ['group', 'code', 'outcome'],
  }),
  readDuration: histogram({
    name: 'lol_raft_read_duration_seconds',
    unit: 'seconds',
    help: 'Time of successful reads, from the call to the response, by level of consistency.',
    labels: ['group', 'level'],
    buckets: CALL_SECONDS,
  }),
  readsFailed: counter({
    name: 'lol_raft_reads_failed_total',
    help: 'Reads that failed, by level and code.',
    labels: ['group', 'level', 'code'],
  }),
  pendingWrites: gauge({ name: 'lol_raft_pending_writes', help: 'Open writes.', labels }),
  pendingWriteBytes: gauge({
    name: 'lol_raft_pending_write_bytes',
    unit: 'bytes',
    help: 'Bytes of open writes. maxPendingWriteBytes limits them.',
    labels,
  }),
  pendingReads: gauge({ name: 'lol_raft_pending_reads', help: 'Open reads.', labels }),
  pendingReadBytes: gauge({
    name: 'lol_raft_pending_read_bytes',
    unit: 'bytes',
    help: 'Bytes of the queries of open reads.',
    labels,
  }),
};
