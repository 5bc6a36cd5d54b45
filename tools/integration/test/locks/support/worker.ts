import { LockClient, LockError } from '@lolraft/lock-client';
import { RaftError } from '@lolraft/raft-core';
import { Random } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { hold, type Section } from './sections.js';

export interface WorkerSettings {
  readonly endpoints: readonly string[];
  /** The session's TTL, in milliseconds. */
  readonly ttl: number;
  readonly names: readonly string[];
  readonly seed: number;
}

/** Whether an error is expected under faults, so that a retry may succeed. */
function isTransient(error: unknown): boolean {
  return (error instanceof LockError || error instanceof RaftError) && error.retryable;
}

/** A client that acquires one lock after another, and reports each critical section. */
export class Worker implements AsyncDisposable {
  readonly #names: readonly string[];
  readonly #client: LockClient;
  readonly #random: Random;
  readonly #onSection: (section: Section) => void;
  /** The error codes of failed attempts. */
  readonly failures: string[] = [];

  constructor({ endpoints, ttl, names, seed }: WorkerSettings, onSection: (section: Section) => void) {
    this.#names = names;
    this.#client = new LockClient({ transport: new WsClientTransport(), endpoints, ttl, owner: `worker ${seed}` });
    this.#random = new Random(seed);
    this.#onSection = onSection;
  }

  /** Runs until `isOver`. The attempt in progress then still finishes, however long it takes. */
  async work(isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      const rounds = this.#random.between(1, 10);
      let checks = 0;
      await this.once(this.#random.pick(this.#names), () => ++checks > rounds);
    }
  }

  /** Makes one attempt. Returns whether it held the lock without losing it. */
  async once(name: string, isOver: () => boolean): Promise<boolean> {
    try {
      await using lock = await this.#client.acquire(name);
      const section = await hold(lock, isOver);
      if (section !== undefined) this.#onSection(section);
      return section?.isLost === false;
    } catch (error) {
      if (!isTransient(error)) throw error;
      this.failures.push((error as LockError | RaftError).code);
      return false;
    }
  }

  /** Holds each lock once, retrying as needed. */
  async onceEach(): Promise<void> {
    for (const name of this.#names) while (!(await this.once(name, () => true)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
