/** What to do if a worker of `node:cluster` finds the directory or the address of its node in use. */
export const WORKER_ADVICE =
  'This process is a worker of node:cluster, or of PM2 in cluster mode, and two workers cannot share a node. Start ' +
  'the node in one process (with PM2: in fork mode, and use restart, not reload), and let the workers connect to it';
