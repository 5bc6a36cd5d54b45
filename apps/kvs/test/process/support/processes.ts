import { cpSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RaftClient } from '@lolraft/raft-client';
import { type NodeStatus, RaftError, type TakenSnapshot } from '@lolraft/raft-core';
import { NumberedWrites, put } from '@lolraft/tool-demo';
import { type ProcessNode, until } from '@lolraft/tool-process-kit';
import { LOAD } from '../../support/load.js';
import { Fleet } from './fleet.js';

/** A million bytes: a large state takes few writes. */
export const LARGE_VALUE = 'x'.repeat(1_000_000);

const IDS = ['n1', 'n2', 'n3'];
/** Milliseconds between two attempts. */
const PAUSE = 10;
/** Milliseconds between two writes of a stream. */
const STREAM_PAUSE = 40 / LOAD;

/** Copies a data directory, without the sockets that killed processes leave in its folder `lock`. */
export function copyDirectory(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (name) => path.basename(name) !== 'lock' });
}

/** Retries while no node responds: on a busy machine, a node may be silent for longer than the keep-alive timeout. */
export async function retryUnavailable<T>(call: () => Promise<T>, bound = 120_000): Promise<T> {
  const end = performance.now() + bound;
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof RaftError && error.code === 'UNAVAILABLE') || performance.now() >= end) throw error;
    }
    await sleep(PAUSE);
  }
}

/** A fleet of three, and a stream of numbered writes to it. */
export class Processes implements AsyncDisposable {
  readonly folder: string;
  readonly cluster: Fleet;
  readonly client: RaftClient;
  readonly writes: NumberedWrites;
  #streaming: AbortController | undefined;
  #stream: Promise<void> | undefined;

  private constructor(cluster: Fleet) {
    this.folder = cluster.folder;
    this.cluster = cluster;
    this.client = cluster.client(...IDS);
    this.writes = new NumberedWrites(this.client);
  }

  static async start(...flags: readonly string[]): Promise<Processes> {
    const cluster = await new Fleet().add(...IDS);
    cluster.flags = flags;
    return new Processes(await cluster.startAll(undefined, () => cluster.whenLed()));
  }

  async leader(): Promise<ProcessNode> {
    return this.cluster.node((await this.cluster.whenLed()).id);
  }

  /** A node that does not lead. */
  async follower(): Promise<ProcessNode> {
    const leader = await this.leader();
    const found = this.cluster.running.find((node) => node !== leader);
    if (found === undefined) throw new Error('there is no follower');
    return found;
  }

  /** A node's current status, if it responds in time. */
  status({ address }: ProcessNode): Promise<NodeStatus> {
    return retryUnavailable(() => this.client.status(address));
  }

  /** Waits until a node has applied all writes. */
  async caughtUp({ id }: ProcessNode): Promise<void> {
    const { lastIndex } = this.writes;
    await this.cluster.waitForStatus(id, 'has everything', ({ appliedIndex }) => appliedIndex >= lastIndex);
  }

  /** Waits until each of these nodes has compacted its log beyond `index`. */
  async compacted(nodes: readonly ProcessNode[], index: number): Promise<void> {
    for (const { id } of nodes)
      await this.cluster.waitForStatus(id, `has compacted ${index}`, ({ firstIndex }) => firstIndex > index);
  }

  /** Waits until a node has met all others, and has stored that durably. */
  async hasMet(node: ProcessNode): Promise<void> {
    await until(
      async () => (await this.status(node)).peers.every(({ connected }) => connected),
      `${node.id} is connected with all others`,
    );
    // The node stores what it knows of its peers before it stores this write.
    await this.writes.one();
    const { lastIndex } = this.writes;
    await until(async () => (await this.status(node)).durableIndex >= lastIndex, `${node.id} has stored everything`);
  }

  /** Has a node take a snapshot, and waits until it is recorded. */
  takeSnapshot({ address }: ProcessNode): Promise<TakenSnapshot> {
    return retryUnavailable(() => this.client.takeSnapshot(address));
  }

  /** Fills the store with this many large values. */
  async fill(count: number): Promise<void> {
    for (let n = 0; n < count; n++) await put(this.client, `large${n}`, LARGE_VALUE, { idempotent: true });
  }

  /** Starts to write consecutive numbers. */
  startStream(): void {
    this.#streaming = new AbortController();
    this.#stream = this.writes.until(this.#streaming.signal, STREAM_PAUSE);
  }

  async stopStream(): Promise<void> {
    this.#streaming?.abort();
    await this.#stream;
  }

  /** Waits for `count` more acknowledged writes of the stream; for more of them in a long run. */
  async more(count: number): Promise<void> {
    const goal = this.writes.acknowledged + count * LOAD;
    await until(() => this.writes.acknowledged >= goal, `${goal} acknowledged writes`);
  }

  /**
   * @param inOrder See `NumberedWrites.problemOn`.
   * @throws if a node lacks an acknowledged write, or has a write that is duplicated, out of order or rejected.
   */
  async check(inOrder = true): Promise<void> {
    for (const { id, address } of this.cluster.nodes) {
      const problem = await this.writes.problemOn(this.cluster.transport, address, inOrder);
      if (problem !== undefined) throw new Error(`${id}: ${problem}`);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stopStream();
    await this.cluster[Symbol.asyncDispose]();
  }
}
