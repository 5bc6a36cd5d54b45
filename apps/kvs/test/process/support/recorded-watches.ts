import { setTimeout as sleep } from 'node:timers/promises';
import { deleteKey, KvsClient, putKey, type WatchedKeys } from '@lolraft/kvs-client';
import { type ClientTransport, RaftError } from '@lolraft/raft-core';
import { checkWatches, type RecordedChange, type RecordedWatch } from '@lolraft/raft-testkit';
import { until } from '@lolraft/tool-process-kit';
import { LOAD } from '../../support/load.js';

const KEYS = 40;
/** Milliseconds between two writes of a writer. The pause leaves CPU time for the nodes. */
const PAUSE = 80 / LOAD;
/** So large that a slow reader soon has to read from the history. */
const VALUE = 'x'.repeat(3_000);
const decoder = new TextDecoder();

interface Running {
  readonly record: RecordedWatch & { readonly changes: RecordedChange[] };
  /** The watch has received all changes up to this revision. */
  last: number;
  ended: Promise<void> | undefined;
}

/** Clients that write and watch, and record what they receive. */
export class RecordedWatches implements AsyncDisposable {
  readonly #transport: ClientTransport;
  readonly #endpoints: readonly string[];
  readonly #clients: KvsClient[] = [];
  readonly #writes: RecordedChange[] = [];
  readonly #watches: Running[] = [];
  /** The errors of watches that have ended. */
  readonly #failures: string[] = [];
  readonly #stop = new AbortController();
  readonly #writers: Promise<void>[];
  /** Whether the slow readers still pause. */
  #isSlow = true;

  constructor(transport: ClientTransport, endpoints: readonly string[], writers = 3) {
    this.#transport = transport;
    this.#endpoints = endpoints;
    this.#writers = Array.from({ length: writers }, (_, i) => this.#write(this.#client(), i));
  }

  #client(): KvsClient {
    const client = new KvsClient({ transport: this.#transport, endpoints: this.#endpoints, timeout: 30_000 });
    this.#clients.push(client);
    return client;
  }

  /** Acknowledged changes. */
  get written(): number {
    return this.#writes.length;
  }

  async #write(client: KvsClient, writer: number): Promise<void> {
    for (let n = writer; !this.#stop.signal.aborted; n += 3) {
      const [one, other] = [`k${n % KEYS}`, `l${n % 7}`];
      const value = `${writer} ${n}`;
      const isDeleted = n % 5 === 0;
      const text = `${value} ${VALUE}`;
      try {
        const { revision } = await client.txn(
          [],
          [putKey(one, text), isDeleted ? deleteKey(other) : putKey(other, text)],
        );
        this.#writes.push({ revision, key: one, value });
        // Deleting a key that does not exist makes no event.
        if (!isDeleted) this.#writes.push({ revision, key: other, value });
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
      }
      await sleep(PAUSE);
    }
  }

  /** Begins a watch with its own client. @param pause A slow reader's delay after each revision (milliseconds). */
  async watch(name: string, keys: WatchedKeys, pause = 0): Promise<void> {
    const watch = this.#client().watch(keys);
    const first = (await watch.started()) + 1;
    const bounds =
      typeof keys === 'object' && 'prefix' in keys ? { from: `${keys.prefix}`, to: `${keys.prefix}~` } : {};
    const record = { name, first, ...bounds, changes: [] as RecordedChange[] };
    const read = async (): Promise<void> => {
      for await (const { revision, changes } of watch.revisions({ progress: true })) {
        for (const change of changes) {
          const value = change.type === 'put' ? decoder.decode(change.value).split(' ', 2).join(' ') : null;
          record.changes.push({ revision, key: decoder.decode(change.key), value });
        }
        running.last = revision;
        if (pause > 0 && this.#isSlow) await sleep(pause);
      }
    };
    const running: Running = { record, last: first - 1, ended: undefined };
    running.ended = read().catch((error: unknown) => {
      this.#failures.push(`${name}: ${String(error)}`);
    });
    this.#watches.push(running);
  }

  /** Waits until so many more changes were acknowledged; more of them in a long run. */
  async more(count: number): Promise<void> {
    const goal = this.written + count * LOAD;
    await until(() => this.written >= goal, `${goal} acknowledged changes`);
  }

  /** Stops the writers, and waits until all watches have caught up. @returns the violations in their events. */
  async finish(): Promise<string[]> {
    this.#stop.abort();
    this.#isSlow = false;
    await Promise.all(this.#writers);
    const { revision } = await this.#client().stats();
    await until(
      () => this.#failures.length > 0 || this.#watches.every(({ last }) => last >= revision),
      () =>
        `all watches reach ${revision}: ${this.#watches.map(({ record, last }) => `${record.name} ${last}`).join()}`,
    );
    const watches = this.#watches.map(({ record, last }) => ({ ...record, last }));
    return [...this.#failures, ...checkWatches({ watches, writes: this.#writes })];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all([...this.#writers, ...this.#watches.map(({ ended }) => ended)]);
  }
}
