import { counter, gauge } from './metric.js';

const groupLabels = ['group', 'peer'] as const;
const labels = ['peer'] as const;

/** Metrics per peer: the replication progress that the leader sees, and the state of the connection. */
export const PEER_METRICS = {
  replicationState: gauge({
    name: 'lol_raft_peer_replication_state',
    help: '1 for the way in which the leader replicates to the peer, else 0. Leader only.',
    labels: ['group', 'peer', 'state'],
  }),
  matchIndex: gauge({
    name: 'lol_raft_peer_match_index',
    help: 'Last entry that the peer is known to have. Leader only.',
    labels: groupLabels,
  }),
  peerLag: gauge({
    name: 'lol_raft_peer_lag_entries',
    unit: 'entries',
    help: 'Entries that the peer is not known to have. Leader only.',
    labels: groupLabels,
  }),
  inflightMessages: gauge({
    name: 'lol_raft_peer_inflight_messages',
    unit: 'messages',
    help: 'Unacknowledged messages with entries to the peer. Leader only.',
    labels: groupLabels,
  }),
  inflightBytes: gauge({
    name: 'lol_raft_peer_inflight_bytes',
    unit: 'bytes',
    help: 'Bytes of unacknowledged entries to the peer. Leader only.',
    labels: groupLabels,
  }),
  lastContact: gauge({
    name: 'lol_raft_peer_last_contact_seconds',
    unit: 'seconds',
    help: 'Time since the last message from the peer in this term. Leader only.',
    labels: groupLabels,
  }),
  peerFaults: counter({
    name: 'lol_raft_peer_faults_total',
    help: 'Messages of the peer that broke the protocol and were ignored.',
    labels: groupLabels,
  }),
  connected: gauge({
    name: 'lol_raft_peer_connected',
    help: '1 if the peer is connected, else 0.',
    labels,
  }),
  disconnects: counter({
    name: 'lol_raft_peer_disconnects_total',
    help: 'Connections to the peer that have closed.',
    labels,
  }),
  dropped: counter({
    name: 'lol_raft_peer_dropped_messages_total',
    unit: 'messages',
    help: 'Messages to the peer that were dropped: no connection, or a full queue.',
    labels,
  }),
  messagesSent: counter({
    name: 'lol_raft_peer_sent_messages_total',
    unit: 'messages',
    help: 'Messages sent to the peer, if the transport counts them.',
    labels,
  }),
  bytesSent: counter({
    name: 'lol_raft_peer_sent_bytes_total',
    unit: 'bytes',
    help: 'Bytes of messages sent to the peer, if the transport counts them.',
    labels,
  }),
  messagesReceived: counter({
    name: 'lol_raft_peer_received_messages_total',
    unit: 'messages',
    help: 'Messages received from the peer, if the transport counts them.',
    labels,
  }),
  bytesReceived: counter({
    name: 'lol_raft_peer_received_bytes_total',
    unit: 'bytes',
    help: 'Bytes of messages received from the peer, if the transport counts them.',
    labels,
  }),
};
