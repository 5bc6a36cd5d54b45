import { text } from 'node:stream/consumers';
import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/memory-kit';
import {
  AppError,
  type CodedApp,
  type Feed,
  jsonCodec,
  type NodeOptions,
  type RaftError,
  type RaftGroup,
  RaftHost,
  RaftNode,
  typedApp,
} from '@lolraft/raft-core';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { RaftAppClient, RaftClient } from '../../src/index.js';

export type SumApp = CodedApp<number, number, null, number>;
export type SumNode = RaftNode<number, number, null, number>;
export type SumOptions = Partial<NodeOptions<number, number, null, number>> & { readonly maxVersion?: number };

/** Adds numbers, and refuses negative ones. @param beforeQuery makes its queries asynchronous. */
export function sumApp(beforeQuery?: () => Promise<unknown>): SumApp {
  let sum = 0;
  return typedApp(
    {
      apply(add: number) {
        if (add < 0) throw new AppError('NEGATIVE', `the secret ${add} is negative`);
        return (sum += add);
      },
      query: () => beforeQuery?.().then(() => sum) ?? sum,
      install: async (snapshot) => void (sum = snapshot === undefined ? 0 : Number(await text(snapshot.read()))),
      snapshot() {
        const bytes = Buffer.from(String(sum));
        return { read: () => [bytes] };
      },
    },
    jsonCodec<number, number, null, number>(),
  );
}

export const groupOf = (node: SumNode): RaftGroup => node.host.group('main');

export class FeedCluster extends MemoryCluster<SumNode, SumOptions> {
  readonly #bucket = new MemorySnapshotBucket();
  readonly #options: () => SumOptions;

  constructor(size: number, options: () => SumOptions = () => ({})) {
    super({ name: 'feeds', ids: nodeIds(size) });
    this.#options = options;
  }

  protected async createNode(defaults: NodeDefaults, options?: SumOptions): Promise<SumNode> {
    const snapshots = new MemorySnapshots({ place: this.#bucket });
    const { app = sumApp(), restore, maxVersion: max = 11, ...rest } = { ...this.#options(), ...options };
    const groups = { main: { app, restore } };
    const host = await RaftHost.start({ ...defaults, snapshots, ...rest, services: [], groups }, { min: 1, max });
    return RaftNode.of(host, app.codec);
  }

  client(): RaftAppClient<number, number, null, number> {
    return this.use(new RaftAppClient(new RaftClient(this.connection()), sumApp().codec));
  }

  /** Writes at the leader, whether or not the app refuses, and waits until all running nodes have applied that. */
  async write(...commands: number[]): Promise<void> {
    const group = groupOf(await this.leader());
    const results = await this.done(Promise.allSettled(commands.map((each) => group.write(Buffer.from(String(each))))));
    // The app refuses exactly the negative commands.
    for (const [at, result] of results.entries())
      if (result.status === 'rejected' && !(commands[at]! < 0 && result.reason instanceof AppError))
        throw result.reason;
    await this.settle();
  }

  async settle(): Promise<void> {
    const { commitIndex } = (await this.leader()).status();
    await this.until(() => this.running.every((node) => node.status().appliedIndex >= commitIndex), 'all have applied');
  }

  async next<T>(feed: Feed<T>): Promise<T> {
    return (await this.done(feed.next(), 'the next item')).value as T;
  }

  async take<T>(feed: Feed<T>, count: number): Promise<T[]> {
    const items: T[] = [];
    while (items.length < count) items.push(await this.next(feed));
    return items;
  }

  /** The code of the error with which the feed fails next. */
  async codeOf(feed: Feed<unknown>): Promise<string> {
    return ((await this.fails(feed.next())) as RaftError).code;
  }
}
