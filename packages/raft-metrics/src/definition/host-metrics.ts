import { counter, gauge } from './metric.js';

/** The host as a whole. */
export const HOST_METRICS = {
  nodeInfo: gauge({
    name: 'lol_raft_node_info',
    help: 'Always 1. The labels name the node and its cluster.',
    labels: ['node', 'cluster'],
  }),
  buildInfo: gauge({
    name: 'lol_raft_build_info',
    help: 'Always 1. The labels name the build of lol.',
    labels: ['version', 'commit'],
  }),
  groups: gauge({ name: 'lol_raft_groups', help: 'Groups of the host, including failed ones.' }),
  connectionsRefused: counter({
    name: 'lol_raft_connections_refused_total',
    help: 'Connections that were refused, and dials that failed.',
  }),
};
