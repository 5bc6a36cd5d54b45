/** The startup parameters of a node. */
export interface NodeJob {
  readonly id: string;
  readonly members: readonly { readonly id: string; readonly address: string }[];
  /** Groups of the cluster; all are on every node. */
  readonly groups: number;
  /** Where its data goes. */
  readonly folder: string;
}

export interface LoadJob {
  /** Groups that are written to, of all nodes together; each node writes to those of them that it leads. */
  readonly groups: number;
  /** Concurrent calls per group. */
  readonly open: number;
  readonly valueBytes: number;
  /** Milliseconds. */
  readonly duration: number;
}

/** A request from the benchmark to a node. Each request gets one response. */
export type NodeRequest =
  | { readonly type: 'start'; readonly job: NodeJob }
  | { readonly type: 'look'; readonly collect: boolean }
  | { readonly type: 'load'; readonly job: LoadJob }
  | { readonly type: 'close' };

export interface NodeStatus {
  /** Groups that this node leads and that take writes. */
  readonly serving: number;
  /** Bytes of resident memory, after garbage was collected if that was asked for. */
  readonly rss: number;
  /** Bytes of live data, if garbage was collected. */
  readonly live: number;
}

export interface Written {
  readonly writes: number;
  /** Milliseconds. For a cluster, the highest of its nodes. */
  readonly p99: number;
  /** Writes that failed, by the codes of their errors. */
  readonly errors: Readonly<Record<string, number>>;
}

export type NodeResponse =
  | { readonly type: 'done'; readonly look?: NodeStatus; readonly written?: Written }
  | { readonly type: 'failed'; readonly message: string };
