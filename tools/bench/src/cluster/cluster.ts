import type { TargetName } from '../options.js';

export interface ClusterNode {
  readonly id: string;
  /** The address for clients. */
  readonly address: string;
  readonly pid: number;
}

/** One node's view of the cluster. `leader` is undefined if the node knows none. */
export interface NodeView {
  readonly leader: string | undefined;
  readonly term: number;
}

/** How a cluster differs from three directly connected nodes with default settings. */
export interface ClusterLayout {
  readonly ids?: readonly string[];
  /** More flags for each server. */
  readonly flags?: readonly string[];
  /** Returns the address that a node advertises for one on which it listens. */
  readonly advertise?: (address: string) => Promise<string>;
}

export interface SnapshotWindow {
  /** The node whose snapshots count. */
  readonly id: string;
  /** Milliseconds. */
  readonly duration: number;
  /** The window lasts up to this many milliseconds longer, while any node is still writing a snapshot. */
  readonly grace: number;
}

/** Three servers on this machine, started for one measurement. */
export interface Cluster {
  readonly target: TargetName;
  readonly nodes: readonly ClusterNode[];
  /** The folder of the user's compiled module, if the nodes run one. */
  readonly compiled?: string | undefined;
  /** The last lines of a node's output. */
  logTail?(id: string): string;
  /** One view per node, in the order of `nodes`. Undefined for a node that does not respond. */
  views(): Promise<readonly (NodeView | undefined)[]>;
  /** Waits until the window ends, and returns how many snapshots the node has completed in it. */
  countSnapshots(window: SnapshotWindow): Promise<number>;
  /** Stops one node and waits for its exit. Keeps its data. */
  end(id: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
  /** Restarts a stopped node in a new process, with the same id, address and data. */
  restart(id: string): Promise<void>;
  /** Stops the servers and removes their data. @throws if one of them had exited unexpectedly. */
  stop(): Promise<void>;
}

const LEADER_TIMEOUT_MS = 30_000;
/** For nodes that first load a user's module, which may take a minute by itself. */
const MODULE_LEADER_TIMEOUT_MS = 120_000;
const POLL_MS = 50;

/** Waits until all nodes agree on a leader, and returns it. */
export async function agreedLeader(cluster: Cluster): Promise<ClusterNode> {
  const timeout = cluster.compiled === undefined ? LEADER_TIMEOUT_MS : MODULE_LEADER_TIMEOUT_MS;
  const until = performance.now() + timeout;
  for (;;) {
    const views = await cluster.views();
    const leader = views[0]?.leader;
    const term = views[0]?.term;
    if (leader !== undefined && views.every((view) => view?.leader === leader && view.term === term)) {
      const node = cluster.nodes.find(({ id }) => id === leader);
      if (node !== undefined) return node;
    }
    if (performance.now() > until) throw new Error(`${cluster.target}: no leader in ${timeout / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
