import {
  type ClientTransport,
  type Clock,
  DEFAULT_GROUP,
  type HostOptions,
  type MemberOption,
  RaftHost,
} from '@lolraft/raft-core';
import { MemoryNetwork, VirtualClock } from '@lolraft/raft-testkit';
import { type Condition, ends, until } from '@lolraft/tool-process-kit';
import { SkippingClock } from './skipping-clock.js';
import { memoryWorld, type World } from './world.js';

/** The host options that the cluster provides. Initial members bootstrap, and other nodes wait to be added. */
export type NodeDefaults = Required<
  Pick<HostOptions, 'id' | 'cluster' | 'initial' | 'members' | 'transport' | 'storage' | 'clock'>
>;

interface MemoryClusterOptions {
  readonly name: string;
  /** The initial members. */
  readonly ids: readonly string[];
  /** Default: a `SkippingClock`. A `VirtualClock` gives the test control of time. Real I/O needs the system clock. */
  readonly clock?: Clock | undefined;
  /** Replaces the network or the disks in memory. */
  readonly world?: Partial<World> | undefined;
}

type Node = RaftHost | { readonly host: RaftHost };
const hostOf = (node: Node): RaftHost => (node instanceof RaftHost ? node : node.host);

/** n1, n2 and so on. */
export const nodeIds = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);

/** Nodes in the process of a test. A subclass says what a node `N` runs, and which options `O` its start takes. */
export abstract class MemoryCluster<N extends Node, O = never> implements AsyncDisposable {
  readonly ids: readonly string[];
  readonly clock: Clock;
  readonly network: MemoryNetwork;
  readonly world: World;
  /** The nodes that run. */
  readonly nodes = new Map<string, N>();
  /** Milliseconds of a `VirtualClock` that `done` allows by default. */
  protected readonly callTimeout: number = 20_000;
  /** Milliseconds that `until` allows by default. */
  protected readonly waitTimeout: number = 120_000;
  readonly #name: string;
  readonly #initialStores = new Map<string, string>();
  readonly #clients: AsyncDisposable[] = [];

  constructor({ name, ids, clock = new SkippingClock(), world }: MemoryClusterOptions) {
    this.#name = name;
    this.ids = ids;
    this.clock = clock;
    this.network = new MemoryNetwork({ clock });
    this.world = { ...memoryWorld(this.network), ...world };
  }

  protected abstract createNode(defaults: NodeDefaults, options?: O): Promise<N>;

  protected closeNode(node: N): Promise<unknown> {
    return hostOf(node).close();
  }

  protected leads(node: N, group: string): boolean {
    return hostOf(node).group(group).status().role === 'leader';
  }

  get members(): MemberOption[] {
    return this.ids.map((id) => ({ id, address: this.world.address(id), initialStore: this.#initialStores.get(id) }));
  }

  /** Makes `members` a bootstrap record, so that a majority can begin without the others. Call it before `start`. */
  async recordMembers(): Promise<this> {
    for (const id of this.ids) {
      const storage = await this.world.open(id);
      this.#initialStores.set(id, (await this.done(storage.load())).store);
      await this.done(storage.close());
    }
    return this;
  }

  get running(): N[] {
    return [...this.nodes.values()];
  }

  node(id: string): N {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`${id} does not run`);
    return node;
  }

  others(node: N): N[] {
    return this.running.filter((other) => other !== node);
  }

  /** Starts a node on the disk that it had before, if any. */
  async startNode(id: string, options?: O): Promise<N> {
    const { world, members, clock } = this;
    const cluster = { name: this.#name, token: '' };
    const initial = this.ids.includes(id) ? 'new' : 'existing';
    const storage = await world.open(id);
    const transport = world.transport(id);
    const node = await this.createNode({ id, cluster, initial, members, transport, storage, clock }, options);
    this.nodes.set(id, node);
    return node;
  }

  async start(ids = this.ids, options?: O): Promise<this> {
    await this.done(Promise.all(ids.map((id) => this.startNode(id, options))), `the start of ${ids.join()}`, 60_000);
    return this;
  }

  /** Stops those of the nodes that run, one after the other. */
  async stop(...ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.done(this.#stopNode(id), `the close of ${id}`);
  }

  async stopAll(): Promise<void> {
    await this.done(Promise.all([...this.nodes.keys()].map((id) => this.#stopNode(id))), 'the close of all nodes');
  }

  async #stopNode(id: string): Promise<void> {
    const node = this.nodes.get(id);
    this.nodes.delete(id);
    if (node !== undefined) await this.closeNode(node);
  }

  async restart(id: string, options?: O): Promise<void> {
    await this.stop(id);
    await this.start([id], options);
  }

  /** Stops a node and empties its disk. */
  async wipe(id: string): Promise<void> {
    await this.stop(id);
    await this.world.wipe(id);
  }

  /** Cuts a node off from the other initial members, until `network.heal`. */
  isolate(node: N): void {
    const own = this.world.address(hostOf(node).id);
    const others = this.members.map(({ address }) => address).filter((address) => address !== own);
    this.network.cut([own], others);
  }

  /** The leader with the highest term. */
  findLeader(group: string = DEFAULT_GROUP): N | undefined {
    const termOf = (node: N): number => hostOf(node).group(group).status().term;
    return this.running.filter((node) => this.leads(node, group)).sort((a, b) => termOf(b) - termOf(a))[0];
  }

  leader(group?: string): Promise<N> {
    return this.until(() => this.findLeader(group), `${group ?? 'the group'} has a leader`);
  }

  nextLeader(former: N): Promise<N> {
    return this.until(() => this.findLeader() !== former && this.findLeader(), 'another node leads');
  }

  /** The options of a client that knows these nodes at first. Default: the initial members. */
  connection(...ids: readonly string[]): { transport: ClientTransport; endpoints: string[]; clock: Clock } {
    const endpoints = (ids.length === 0 ? this.ids : ids).map((id) => this.world.address(id));
    return { transport: this.world.client(), endpoints, clock: this.clock };
  }

  /** Closes the client at the end, before the nodes. */
  use<T extends AsyncDisposable>(client: T): T {
    this.#clients.push(client);
    return client;
  }

  /** Polls on the cluster's clock, and returns the value of the condition. */
  until<T>(condition: Condition<T>, what: string | (() => string), timeout = this.waitTimeout): Promise<T> {
    return this.#drive(until(condition, what, timeout, this.clock), 'a condition', 2 * timeout);
  }

  /** Awaits a call, and fails if it hangs. A `VirtualClock` advances meanwhile, by at most `within` milliseconds. */
  done<T>(call: Promise<T>, what = 'the call', within = this.callTimeout): Promise<T> {
    return ends(this.#drive(call, what, within), what);
  }

  /** Like `done`, but returns the error with which the call must fail. */
  fails(call: Promise<unknown>, what = 'the call', within?: number): Promise<Error> {
    const failure = call.then(
      () => Promise.reject(new Error(`${what} ought to fail`)),
      (error: unknown) => error as Error,
    );
    return this.done(failure, what, within);
  }

  async #drive<T>(call: Promise<T>, what: string, within: number): Promise<T> {
    let isOver = false;
    const end = (): void => {
      isOver = true;
    };
    call.then(end, end);
    if (this.clock instanceof VirtualClock) await this.clock.until(() => isOver, what, { within });
    return call;
  }

  async close(): Promise<void> {
    this.network.heal();
    const closing = this.#clients.splice(0).map((client) => client[Symbol.asyncDispose]());
    await this.done(Promise.all(closing), 'the close of the clients');
    await this.stopAll();
    await this.world.remove();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
