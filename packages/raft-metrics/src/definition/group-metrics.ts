import { counter, gauge } from './metric.js';

const labels = ['group'] as const;

/** A node's metrics for one group: the consensus state, from `NodeStatus`, and its changes. */
export const GROUP_METRICS = {
  role: gauge({
    name: 'lol_raft_role',
    help: '1 for the role that the node has in the group, 0 for the others.',
    labels: ['group', 'role'],
  }),
  term: gauge({ name: 'lol_raft_term', help: 'Current term.', labels }),
  hasLeader: gauge({
    name: 'lol_raft_has_leader',
    help: '1 if the node knows the leader of this term, else 0.',
    labels,
  }),
  leaderSuspicion: gauge({
    name: 'lol_raft_leader_suspicion',
    help: 'Suspicion that the leader is dead, in phi. Followers only.',
    labels,
  }),
  commitIndex: gauge({ name: 'lol_raft_commit_index', help: 'Last entry known to be committed.', labels }),
  appliedIndex: gauge({ name: 'lol_raft_applied_index', help: 'Last entry that the app has applied.', labels }),
  applyLag: gauge({
    name: 'lol_raft_apply_lag_entries',
    unit: 'entries',
    help: 'Committed entries that the app has not applied yet.',
    labels,
  }),
  firstIndex: gauge({ name: 'lol_raft_first_index', help: 'Oldest entry of the log.', labels }),
  lastIndex: gauge({ name: 'lol_raft_last_index', help: 'Last entry of the log, durable or not.', labels }),
  durableIndex: gauge({
    name: 'lol_raft_durable_index',
    help: 'Last entry that is synced to the disk of this node.',
    labels,
  }),
  logEntries: gauge({ name: 'lol_raft_log_entries', unit: 'entries', help: 'Entries in the log.', labels }),
  members: gauge({
    name: 'lol_raft_members',
    help: 'Members of the configuration in effect, by role.',
    labels: ['group', 'role'],
  }),
  membershipJoint: gauge({
    name: 'lol_raft_membership_joint',
    help: '1 while a change of membership is in its joint phase.',
    labels,
  }),
  configurationIndex: gauge({
    name: 'lol_raft_configuration_index',
    help: 'Entry of the configuration in effect.',
    labels,
  }),
  clusterVersion: gauge({
    name: 'lol_raft_cluster_version',
    help: 'Cluster version: the formats that the members may use.',
    labels,
  }),
  failed: gauge({
    name: 'lol_raft_group_failed',
    help: '1 if the group has stopped on this node and needs an operator, else 0.',
    labels,
  }),
  diverged: gauge({
    name: 'lol_raft_replica_diverged',
    help: '1 while the replica on this node differs from others or from its own log, else 0.',
    labels,
  }),
  divergences: counter({
    name: 'lol_raft_divergences_total',
    help: 'Differences that the node has reported, including those that are repaired.',
    labels,
  }),
  leaderChanges: counter({
    name: 'lol_raft_leader_changes_total',
    help: 'Leaders that the node has seen, one for each term that had one.',
    labels,
  }),
  preElections: counter({
    name: 'lol_raft_pre_elections_total',
    help: 'Pre-votes that the node has begun.',
    labels,
  }),
  elections: counter({
    name: 'lol_raft_elections_total',
    help: 'Elections that the node has begun. Each is a new term.',
    labels,
  }),
};
