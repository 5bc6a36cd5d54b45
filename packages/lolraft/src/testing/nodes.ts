import { errorMessage } from '@lolraft/app/internal';
import { MemoryNetwork, MemorySnapshotBucket, MemorySnapshots } from '@lolraft/memory-kit';
import { type CodedApp, DEFAULT_GROUP, type RaftGroup, RaftNode } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { type EventLoop, ManualClock } from './clocks.js';
import { Comparison } from './comparison.js';
import { AppTestError } from './errors.js';
import { History } from './history.js';
import type { Instance } from './instance.js';

const MEMBERS = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
/** One node replays the log since its last snapshot. It takes a new one after this many entries, to stay quick. */
const MAX_REPLAY = 4;
/** Milliseconds of the Raft clock after which the nodes count as stuck. */
const MAX_WAIT = 60_000;

/** Keeps its data when its node stops, as a disk does. */
class RestartableStorage extends MemoryStorage {
  override async close(): Promise<void> {}
}

interface Member {
  readonly id: string;
  readonly address: string;
  readonly storage: RestartableStorage;
  readonly bucket: MemorySnapshotBucket;
}

interface Node {
  readonly member: Member;
  /** The id, and how the node got its state. */
  readonly label: string;
  readonly instance: Instance;
  readonly raft: RaftNode<unknown, unknown>;
  readonly group: RaftGroup;
}

/**
 * Three in-memory Raft nodes. Their clock is separate from the app's. It advances only while a caller waits and the
 * nodes are idle, so elections and timeouts take no real time.
 */
export class Nodes {
  readonly clock: ManualClock;
  readonly network: MemoryNetwork;
  readonly addresses = MEMBERS.map(({ address }) => address);
  readonly comparison = new Comparison();
  readonly history = new History();
  /** Creates the app of each node that starts from now on. */
  create: () => Instance;
  readonly #loop: EventLoop;
  readonly #name: string;
  readonly #onApplied: () => void;
  /** The nodes that run, by id. */
  readonly #nodes = new Map<string, Node>();
  readonly #members: readonly Member[];
  /** A node reports the index of its snapshot before its app has read it. */
  readonly #installed = new WeakSet<Instance>();
  #isClosed = false;

  constructor(loop: EventLoop, name: string, create: () => Instance, onApplied: () => void) {
    this.#loop = loop;
    this.#name = name;
    this.create = create;
    this.#onApplied = onApplied;
    this.clock = new ManualClock(loop, 0);
    this.network = new MemoryNetwork({ clock: this.clock });
    this.#members = MEMBERS.map((member) => ({
      ...member,
      storage: new RestartableStorage({ random: () => this.clock.random() }),
      bucket: new MemorySnapshotBucket(),
    }));
  }

  /** The app of the leader. */
  get leader(): Instance | undefined {
    return this.#leader()?.instance;
  }

  async start(): Promise<void> {
    for (const member of this.#members) await this.#start(member, member.id);
    await this.until(() => this.#agree());
  }

  /**
   * Restarts one follower from a new snapshot and moves its keys, restarts the other from its log, and compares all.
   * @throws {AppTestError}
   */
  async verify(): Promise<void> {
    await this.until(() => this.#agree());
    const [restored, replaying] = this.#followers() as [Node, Node];
    await this.run(restored.raft.takeSnapshot());
    await this.#restart(restored.member, 'restarted from a snapshot');
    this.#nodes.get(restored.member.id)?.instance.moveKeys();
    const { appliedIndex, snapshotIndex } = replaying.raft.status();
    if (appliedIndex - snapshotIndex > MAX_REPLAY) await this.run(replaying.raft.takeSnapshot());
    await this.#restart(replaying.member, 'which has replayed its log');
    const states = (): Map<string, Instance> =>
      new Map([...this.#nodes.values()].map(({ label, instance }) => [label, instance]));
    // Other writes may be under way, so the states are taken in the turn in which the nodes agree.
    let compared: Promise<void> | undefined;
    await this.until(() => {
      if (this.#agree()) compared = this.comparison.compare(states());
      return compared !== undefined;
    });
    await compared;
  }

  /** Restarts all nodes, one after the other: a node that has stopped first, and the leader last. */
  async restartAll(how: string): Promise<void> {
    const leader = this.#leader();
    const rank = ({ id }: Member): number => {
      const node = this.#nodes.get(id);
      if (node === undefined || node.group.failure !== undefined) return 0;
      return node === leader ? 2 : 1;
    };
    for (const member of this.#members.toSorted((a, b) => rank(a) - rank(b))) await this.#restart(member, how);
  }

  /** Lets the Raft clock run until the promise is settled. */
  async run<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const end = (): void => void (isSettled = true);
    promise.then(end, end);
    await this.until(() => isSettled);
    return promise;
  }

  /** Lets the Raft clock run until the condition holds. @throws {AppTestError} `NODE_FAILED` */
  async until(condition: () => boolean): Promise<void> {
    const limit = this.clock.now() + MAX_WAIT;
    for (;;) {
      await this.#loop.idle();
      if (condition()) return;
      for (const { member, group } of this.#nodes.values())
        if (group.failure !== undefined) throw nodeFailed(member, group.failure);
      if (!this.clock.step(limit)) throw new AppTestError('TIMEOUT', 'the nodes of the test cluster make no progress');
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const nodes = [...this.#nodes.values()];
    this.#nodes.clear();
    await this.run(Promise.all(nodes.map(({ raft }) => raft.close())));
    for (const { instance } of nodes) await instance.replica.machine.engine?.close();
  }

  #leader(): Node | undefined {
    return [...this.#nodes.values()].find(({ group }) => group.isLeader);
  }

  #followers(): Node[] {
    const leader = this.#leader();
    return this.#members.flatMap(({ id }) => this.#nodes.get(id) ?? []).filter((node) => node !== leader);
  }

  /** Whether all nodes that run have applied all of the leader's log. */
  #agree(): boolean {
    const last = this.#leader()?.group.log.lastIndex;
    const nodes = [...this.#nodes.values()];
    return (
      nodes.every(({ instance, group }) => this.#installed.has(instance) && group.commitIndex === last) &&
      // `status` is slow, so it comes last.
      nodes.every(({ raft }) => raft.status().appliedIndex === last)
    );
  }

  async #restart(member: Member, how: string): Promise<void> {
    const node = this.#nodes.get(member.id);
    const leads = node === this.#leader();
    this.#nodes.delete(member.id);
    if (node !== undefined) await this.run(leads ? node.raft.shutdown() : node.raft.close());
    await node?.instance.replica.machine.engine?.close();
    await this.#start(member, `${member.id} (${how})`);
    await this.until(() => this.#agree());
  }

  async #start(member: Member, label: string): Promise<void> {
    const instance = this.create();
    const starting = RaftNode.start({
      id: member.id,
      cluster: { name: this.#name, token: 'test' },
      initial: 'new',
      members: MEMBERS,
      app: this.#observed(label, instance),
      transport: this.network.transport(member.address),
      storage: member.storage,
      snapshots: new MemorySnapshots({ place: member.bucket }),
      clock: this.clock,
      compaction: { trailingEntries: 0 },
      consensus: { commitNoticeDelay: 0, appendDelay: 0, checkInterval: Infinity },
    });
    const raft = await this.run(
      starting.catch((error: unknown) => {
        throw nodeFailed(member, error);
      }),
    );
    if (this.#isClosed) await raft.close();
    else this.#nodes.set(member.id, { member, label, instance, raft, group: raft.host.group(DEFAULT_GROUP) });
  }

  /**
   * Reports applied entries to `comparison`. Disables the node's own comparison, which runs rarely and whose repair
   * would hide a difference from the test.
   */
  #observed(label: string, instance: Instance): CodedApp<unknown, unknown> {
    const app = { ...instance.app };
    delete app.applyInSteps;
    delete app.comparison;
    return {
      ...app,
      // The nodes share one clock, so they compare none. Idempotency keys expire by it too.
      attachToHost: (host) => app.attachToHost?.({ ...host, members: undefined, logTime: undefined }),
      install: async (snapshot) => {
        await app.install(snapshot);
        this.#installed.add(instance);
      },
      apply: (commands) =>
        commands.map((command) => {
          const { step, response } = instance.apply(command);
          this.comparison.record(label, instance, step, response);
          this.history.record(command);
          this.#onApplied();
          return response;
        }),
    };
  }
}

function nodeFailed({ id }: Member, error: unknown): AppTestError {
  return new AppTestError('NODE_FAILED', `${id} has stopped: ${errorMessage(error)}`, { cause: error });
}
