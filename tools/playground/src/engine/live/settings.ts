import type { ClusterSettings } from '@lolraft/raft-testkit';

/** The limits of a run, in simulated milliseconds and in actions. They bound the time that a link takes to open. */
export const MAX_TIME = 120_000;
export const MAX_ACTIONS = 500;

/** Milliseconds one way. The network is slow in relation to the timeouts, so that one can watch both together. */
export const DELAY = { delayMin: 10, delayMax: 14 };

export const CLUSTER: Omit<ClusterSettings, 'seed'> = {
  nodes: 5,
  spares: 2,
  consensus: {
    heartbeatInterval: 50,
    electionTimeoutMin: 150,
    electionTimeoutMax: 300,
    closedConnectionSpread: 100,
    snapshotPatience: 1_500,
    // One entry per message shows the states between two entries, such as those of figure 8.
    maxAppendBytes: 1,
    appendDelay: 0,
    // The comparison of replicas would add entries that the user has not written.
    checkInterval: Infinity,
  },
  network: { ...DELAY, dialMin: 10, dialMax: 20, noticeMax: 10 },
  compaction: { trailingEntries: 0, trailingBytes: 0, retryMin: 50, retryMax: 300 },
};
