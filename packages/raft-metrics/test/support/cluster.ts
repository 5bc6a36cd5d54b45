import {
  DEFAULT_GROUP,
  type ConsensusOptions,
  type MountingHostOptions,
  type RaftApp,
  type RaftGroup,
  RaftHost,
  type StoredSnapshot,
  systemClock,
} from '@lolraft/raft-core';
import { FaultyStorage, MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds, type World } from '@lolraft/tool-cluster-kit';

/** Fast elections, with timeouts long enough for a busy machine. */
const CONSENSUS: Partial<ConsensusOptions> = {
  heartbeatInterval: 50,
  electionTimeoutMin: 400,
  electionTimeoutMax: 1200,
  // The tests count entries, so no check entry may come in between.
  checkInterval: Infinity,
};

/** Responds to commands and queries with the number of commands so far. */
export class CountingApp implements RaftApp {
  count = 0;

  apply(commands: readonly { readonly payload: Uint8Array }[]): Uint8Array[] {
    return commands.map(() => Uint8Array.of(++this.count & 0xff));
  }
  query(): Uint8Array {
    return Uint8Array.of(this.count & 0xff);
  }
  async install(snapshot?: StoredSnapshot): Promise<void> {
    this.count = 0;
    if (snapshot === undefined) return;
    let text = '';
    for await (const piece of snapshot.read()) text += new TextDecoder().decode(piece);
    this.count = Number(text);
  }
  snapshot() {
    const bytes = new TextEncoder().encode(String(this.count));
    return { read: () => [bytes] };
  }
}

export const payload = Uint8Array.of(1, 2, 3);

export class Node {
  readonly host: RaftHost;
  readonly storage: FaultyStorage;
  readonly place: MemorySnapshotBucket;

  constructor(host: RaftHost, storage: FaultyStorage, bucket: MemorySnapshotBucket) {
    this.host = host;
    this.storage = storage;
    this.place = bucket;
  }

  group(id: string = DEFAULT_GROUP): RaftGroup {
    return this.host.group(id);
  }

  get isLeader(): boolean {
    return this.group().status().role === 'leader';
  }
}

export interface ClusterOptions
  extends Partial<Pick<MountingHostOptions, 'groups' | 'limits' | 'compaction' | 'services'>> {
  readonly size?: number;
  readonly world?: Partial<World>;
}

/** Runs in real time, which the metrics measure. */
export class Cluster extends MemoryCluster<Node, ClusterOptions> {
  protected override readonly waitTimeout = 20_000;
  static start({ size = 3, world, ...options }: ClusterOptions = {}): Promise<Cluster> {
    const ids = nodeIds(size);
    return new Cluster({ name: 'metrics', ids, world, clock: systemClock() }).start(ids, options);
  }

  protected async createNode(defaults: NodeDefaults, options?: ClusterOptions): Promise<Node> {
    const storage = new FaultyStorage(defaults.storage);
    const bucket = new MemorySnapshotBucket();
    const host = await RaftHost.start({
      ...defaults,
      groups: { [DEFAULT_GROUP]: { app: new CountingApp() } },
      storage,
      snapshots: new MemorySnapshots({ place: bucket }),
      consensus: CONSENSUS,
      ...options,
    });
    return new Node(host, storage, bucket);
  }

  protected override closeNode({ storage, host }: Node): Promise<void> {
    storage.resume();
    return host.close();
  }

  /** All nodes must agree on the leader. */
  protected override leads({ isLeader, host }: Node): boolean {
    return isLeader && this.running.every((node) => node.group().status().leader === host.id);
  }
}
