import { deleteKeys, getKey, type KeyValue, KvsClient, putKey } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { all, type Api, type Close, type Entry, LEASE_SECONDS, RequestFailure, TIMEOUT, times } from './api.js';

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();
const entryOf = (kv: KeyValue | undefined): Entry => ({ key: text(kv?.key), value: text(kv?.value) });

/** The typed client, over the transport of the cluster. */
export class NativeApi implements Api {
  readonly #client: KvsClient;

  constructor({ transport, addresses }: ChaosCluster) {
    this.#client = new KvsClient({ transport, endpoints: addresses, timeout: TIMEOUT });
  }

  async putAll(entries: readonly Entry[]): Promise<number> {
    const puts = entries.map(({ key, value }) => putKey(key, value));
    return (await request(() => this.#client.txn([], puts))).revision;
  }

  async putAndGet(entry: Entry, key: string): Promise<string | undefined> {
    const [result] = (await request(() => this.#client.txn([], [getKey(key), putKey(entry.key, entry.value)]))).results;
    return result?.type === 'range' ? text(result.kvs[0]?.value) : undefined;
  }

  range(prefix: string): Promise<Entry[]> {
    return request(async () => {
      const entries: Entry[] = [];
      for await (const kv of this.#client.range({ prefix })) entries.push(entryOf(kv));
      return entries;
    });
  }

  async deleteAll(prefix: string): Promise<Entry[]> {
    const [result] = (await request(() => this.#client.txn([], [deleteKeys({ prefix }, true)]))).results;
    return result?.type === 'deleteRange' ? result.prevKvs.map(entryOf) : [];
  }

  deletions(prefix: string, fromRevision: number, count: number): Promise<Entry[]> {
    return request(async () => {
      const entries: Entry[] = [];
      const signal = AbortSignal.timeout(TIMEOUT);
      for await (const change of this.#client.watch({ prefix }, { fromRevision, prevKv: true, signal }))
        if (entries.push(entryOf(change.prevKv)) === count) return entries;
      throw new RequestFailure('a watch has ended');
    });
  }

  async renew(count: number): Promise<number> {
    const { leases } = this.#client;
    const { id } = await request(() => leases.grant(LEASE_SECONDS * 1_000));
    return (await all(times(count, () => request(() => leases.renew(id))))).length;
  }

  stall(prefix: string): Promise<Close> {
    const watch = this.#client.watch({ prefix }, { prevKv: true });
    return request(async () => {
      await watch.started();
      return () => void watch.return();
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}

/** @throws {RequestFailure} for the errors that a fault explains. */
export async function request<T>(send: () => Promise<T>): Promise<T> {
  try {
    return await send();
  } catch (error) {
    if (error instanceof RaftError && !['INVALID_ARGUMENT', 'PROTOCOL', 'INTERNAL'].includes(error.code))
      throw new RequestFailure(`${error.code}: ${error.message}`, { cause: error });
    throw error;
  }
}
