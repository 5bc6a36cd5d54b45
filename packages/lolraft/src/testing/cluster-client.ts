import {
  decode,
  decodeMessage,
  requestedName,
  encodeMessage,
  type KeyFunctions,
  type Positioned,
  type Request,
  type ServesWatches,
  shardKeyOfCall,
} from '@lolraft/app/internal';
import {
  type Answer,
  type CommitOptions,
  type Committed,
  type NumberedOptions,
  RaftClient,
  type ReadOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import { AppError } from '@lolraft/raft-core';
import { detached, onAbort, unwrapResponse } from '@lolraft/raft-core/internal';
import type { Cluster } from './cluster.js';

/** A real client whose calls also drive the test cluster. */
export class ClusterClient extends RaftClient implements ServesWatches {
  readonly #cluster: Cluster;
  readonly #keys: KeyFunctions | undefined;

  constructor(cluster: Cluster, keys?: KeyFunctions) {
    const { network, addresses, clock } = cluster.nodes;
    super({ transport: network.client(), endpoints: addresses, clock });
    this.#cluster = cluster;
    this.#keys = keys;
  }

  /** On shards: adds the key by which a client would route the request. */
  #withKey(request: Uint8Array): Uint8Array {
    if (this.#keys === undefined) return request;
    const { header, input } = decodeMessage<Request>(request);
    const { type } = header;
    const name = requestedName(header);
    if (type === 'status' || type === 'failures' || type === 'tasks') return request;
    const key =
      type === 'call' || type === 'query' ? shardKeyOfCall(this.#keys, name, decode(input)) : this.#keyOfTask(name);
    return encodeMessage({ ...header, key }, input);
  }

  #keyOfTask(id: string): string | undefined {
    const tasks = this.#cluster.nodes.leader?.replica.machine.tasks.values() ?? [];
    return [...tasks].find((task) => task.id === id)?.key;
  }

  /** If the command throws, the cause of the `AppError` is the original error, with the stack of the command. */
  override write(payload: Uint8Array, options: CommitOptions): Promise<Committed>;
  override write(payload: Uint8Array, options?: WriteOptions | NumberedOptions): Promise<Answer>;
  override async write(payload: Uint8Array, options?: object): Promise<Answer | Committed> {
    const response = await this.#cluster.write<Answer | Committed>(() => super.write(this.#withKey(payload), options));
    try {
      if (response.value !== undefined) unwrapResponse(response.value);
    } catch (error) {
      const thrown = this.#cluster.nodes.leader?.thrown;
      if (error instanceof AppError && thrown instanceof Error && thrown.message === error.message)
        error.cause = thrown;
      throw error;
    }
    return response;
  }

  override read(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    this.#cluster.recordQuery(payload);
    return this.#cluster.read(() => super.read(this.#withKey(payload), options));
  }

  /** Serves `watch`. The service of the nodes would wait for real time, and would break at each restart. */
  async *watchResults(query: Uint8Array, signal: AbortSignal): AsyncGenerator<Positioned, void, undefined> {
    const { listeners } = this.#cluster;
    let wake = (): void => undefined;
    const onChange = (): void => wake();
    const check = this.#cluster.watchCheck(this.#withKey(query));
    detached(check);
    listeners.add(check).add(onChange);
    const stopListening = onAbort(signal, onChange);
    try {
      while (!signal.aborted) {
        const changed = new Promise<void>((resolve) => (wake = resolve));
        yield { value: (await this.read(query)).value };
        await changed;
      }
    } finally {
      listeners.delete(check);
      listeners.delete(onChange);
      stopListening();
    }
  }
}
