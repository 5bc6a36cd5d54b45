import { LocalCluster, type LocalNode, type StorageKind } from '@lolraft/node-kit/local';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import { type NodeStatus, RaftError, type TakenSnapshot } from '@lolraft/raft-core';
import { LOCAL_KVS, NumberedWrites, put } from '@lolraft/tool-demo';
import { LOAD } from '../../support/load.js';

/** A million bytes: a large state takes few writes. */
export const LARGE_VALUE = 'x'.repeat(1_000_000);

const OPTIONS = {
  data: undefined,
  nodes: 3,
  basePort: undefined,
  storage: undefined,
  demo: false,
  writes: 0,
  keep: false,
} as const;

/** The initial and the maximum polling interval (milliseconds). Pauses leave CPU time for the nodes. */
const PAUSE = 10;
const LONGEST_PAUSE = 60;
/** Milliseconds between two writes of a stream. */
const STREAM_PAUSE = 40 / LOAD;

/** Copies a data directory, without the sockets that killed processes leave in its folder `lock`. */
export function copyDirectory(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (name) => path.basename(name) !== 'lock' });
}

/** `what` may be a function, which is called at the timeout to describe the progress. */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what: string | (() => string),
  bound = 120_000,
): Promise<void> {
  const end = performance.now() + bound;
  for (let pause = PAUSE; !(await condition()); pause = Math.min(LONGEST_PAUSE, pause * 1.2)) {
    if (performance.now() >= end)
      throw new Error(`after ${bound} ms still not: ${typeof what === 'string' ? what : what()}`);
    await sleep(pause);
  }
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

/** Three real processes in a temporary folder, and a stream of numbered writes to them. */
export class Processes implements AsyncDisposable {
  readonly folder: string;
  readonly cluster: LocalCluster;
  readonly client: RaftClient;
  readonly writes: NumberedWrites;
  #streaming: AbortController | undefined;
  #stream: Promise<void> | undefined;

  private constructor(folder: string, cluster: LocalCluster) {
    this.folder = folder;
    this.cluster = cluster;
    this.client = new RaftClient({ transport: cluster.transport, endpoints: cluster.endpoints, timeout: 30_000 });
    this.writes = new NumberedWrites(this.client);
  }

  /** @param storage The storage engine. Default: that of `kvs serve`. */
  static async start(storage?: StorageKind): Promise<Processes> {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-processes-'));
    const cluster = await LocalCluster.open(
      LOCAL_KVS,
      folder,
      { ...OPTIONS, storage },
      {
        onStatus: () => undefined,
        onExit: () => undefined,
      },
    );
    const processes = new Processes(folder, cluster);
    try {
      await cluster.start();
    } catch (error) {
      await processes[Symbol.asyncDispose]();
      throw error;
    }
    return processes;
  }

  /** Waits until a leader is known: on a busy machine there may be an election at any time. */
  async leader(): Promise<LocalNode> {
    await until(() => this.cluster.leader !== undefined, 'a leader');
    return this.cluster.leader ?? this.leader();
  }

  /** A node that does not lead. */
  async follower(): Promise<LocalNode> {
    const leader = await this.leader();
    const found = this.cluster.nodes.find((node) => node !== leader && node.process !== undefined);
    if (found === undefined) throw new Error('there is no follower');
    return found;
  }

  /** A node's current status, if it responds in time. */
  status({ address }: LocalNode): Promise<NodeStatus> {
    return retryUnavailable(() => this.client.status(address));
  }

  /** Waits until a node has applied all writes. */
  caughtUp(node: LocalNode): Promise<void> {
    const { lastIndex } = this.writes;
    return until(async () => (await this.status(node)).appliedIndex >= lastIndex, `${node.id} has everything`);
  }

  /** Waits until a node has met all others, and has stored that durably. */
  async hasMet(node: LocalNode): Promise<void> {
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
  takeSnapshot({ address }: LocalNode): Promise<TakenSnapshot> {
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
    await this.client.close();
    await this.cluster.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
