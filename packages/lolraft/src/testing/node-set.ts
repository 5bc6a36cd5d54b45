import { errorMessage } from '@lolraft/app/internal';
import { MemoryNetwork, MemorySnapshotBucket, MemorySnapshots } from '@lolraft/memory-kit';
import { DEFAULT_GROUP, type MaybePromise, type RaftApp, type RaftGroup, RaftNode } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { type EventLoop, ManualClock } from './clocks.js';
import { AppTestError } from './errors.js';

const MEMBERS = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
/** Milliseconds of the Raft clock after which the nodes count as stuck. */
const MAX_WAIT = 60_000;

/** Keeps its data when its node stops, as a disk does. */
class RestartableStorage extends MemoryStorage {
  override async close(): Promise<void> {}
}

export interface Member {
  readonly id: string;
  readonly address: string;
  readonly storage: RestartableStorage;
  readonly bucket: MemorySnapshotBucket;
}

export interface Node<Instance> {
  readonly member: Member;
  /** The id, and how the node got its state. */
  readonly label: string;
  readonly instance: Instance;
  readonly raft: RaftNode<unknown, unknown>;
  readonly group: RaftGroup;
}

/**
 * Three in-memory Raft nodes. Their clock advances only while a caller waits and the nodes are idle, so elections and
 * timeouts take no real time. A subclass makes and checks the apps.
 */
export abstract class NodeSet<Instance extends object> {
  readonly clock: ManualClock;
  readonly network: MemoryNetwork;
  readonly addresses = MEMBERS.map(({ address }) => address);
  readonly #loop: EventLoop;
  readonly #name: string;
  /** The nodes that run, by id. */
  protected readonly running = new Map<string, Node<Instance>>();
  readonly #members: readonly Member[];
  /** The instances that have their state. A node reports the index of its snapshot before its app has read it. */
  protected readonly installed = new WeakSet<Instance>();
  #isClosed = false;

  constructor(loop: EventLoop, name: string) {
    this.#loop = loop;
    this.#name = name;
    this.clock = new ManualClock(loop, 0);
    this.network = new MemoryNetwork({ clock: this.clock });
    this.#members = MEMBERS.map((member) => ({
      ...member,
      storage: new RestartableStorage({ random: () => this.clock.random() }),
      bucket: new MemorySnapshotBucket(),
    }));
  }

  /** Makes the app of a node that starts. It must add the instance to `installed` once that has its state. */
  protected abstract open(
    label: string,
    id: string,
  ): MaybePromise<{ readonly instance: Instance; readonly app: RaftApp }>;

  /** Closes the app of a node that has stopped. */
  protected abstract release(instance: Instance): Promise<void>;

  /** Called for each node that has started. */
  protected started?(node: Node<Instance>): void;

  /** The app of the leader. */
  get leader(): Instance | undefined {
    return this.leading()?.instance;
  }

  async start(): Promise<void> {
    for (const member of this.#members) await this.#start(member, member.id);
    await this.until(() => this.agree());
  }

  async restartAll(how: string): Promise<void> {
    for (const member of this.restartOrder()) await this.restart(member, how);
  }

  /** All members: a node that has stopped first, and the leader last. */
  restartOrder(): Member[] {
    const leader = this.leading();
    const rank = ({ id }: Member): number => {
      const node = this.running.get(id);
      if (node === undefined || node.group.failure !== undefined) return 0;
      return node === leader ? 2 : 1;
    };
    return this.#members.toSorted((a, b) => rank(a) - rank(b));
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
      for (const { member, group } of this.running.values())
        if (group.failure !== undefined) throw nodeFailed(member, group.failure);
      if (!this.clock.step(limit)) throw new AppTestError('TIMEOUT', 'the nodes of the test cluster make no progress');
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const nodes = [...this.running.values()];
    this.running.clear();
    await this.run(Promise.all(nodes.map(({ raft }) => raft.close())));
    for (const { instance } of nodes) await this.release(instance);
  }

  protected leading(): Node<Instance> | undefined {
    return [...this.running.values()].find(({ group }) => group.isLeader);
  }

  protected followers(): Node<Instance>[] {
    const leader = this.leading();
    return this.#members.flatMap(({ id }) => this.running.get(id) ?? []).filter((node) => node !== leader);
  }

  /** Whether all nodes that run have applied all of the leader's log. */
  protected agree(): boolean {
    const last = this.leading()?.group.log.lastIndex;
    const nodes = [...this.running.values()];
    return (
      nodes.every(({ instance, group }) => this.installed.has(instance) && group.commitIndex === last) &&
      // `status` is slow, so it comes last.
      nodes.every(({ raft }) => raft.status().appliedIndex === last)
    );
  }

  /** @param crashes whether a leader stops without a handover. */
  async restart(member: Member, how: string, crashes = false): Promise<void> {
    const node = this.running.get(member.id);
    const leads = node === this.leading() && !crashes;
    this.running.delete(member.id);
    if (node !== undefined) await this.run(leads ? node.raft.shutdown() : node.raft.close());
    if (node !== undefined) await this.release(node.instance);
    if (crashes) await this.until(() => this.agree());
    await this.#start(member, `${member.id} (${how})`);
    await this.until(() => this.agree());
  }

  async #start(member: Member, label: string): Promise<void> {
    const { instance, app } = await this.open(label, member.id);
    const starting = RaftNode.start({
      id: member.id,
      cluster: { name: this.#name, token: 'test' },
      initial: 'new',
      members: MEMBERS,
      app,
      transport: this.network.transport(member.address),
      storage: member.storage,
      snapshots: new MemorySnapshots({ place: member.bucket }),
      clock: this.clock,
      compaction: { trailingEntries: 0 },
      consensus: { commitNoticeDelay: 0, appendDelay: 0, checkInterval: Infinity },
    });
    const raft = await this.run(
      starting.catch(async (error: unknown) => {
        await this.release(instance);
        throw nodeFailed(member, error);
      }),
    );
    if (this.#isClosed) return raft.close().then(() => this.release(instance));
    const node = { member, label, instance, raft, group: raft.host.group(DEFAULT_GROUP) };
    this.running.set(member.id, node);
    this.started?.(node);
  }
}

function nodeFailed({ id }: Member, error: unknown): AppTestError {
  return new AppTestError('NODE_FAILED', `${id} has stopped: ${errorMessage(error)}`, { cause: error });
}
