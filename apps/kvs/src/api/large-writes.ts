import type { ApplyOptions, WriteResult } from '@lolraft/raft-core';
import { CapacityQueue } from './memory/capacity-queue.js';
import type { KvsGroup } from '../service/local-store.js';

/** Smaller writes never wait: a group queues 16,384 writes and 64 MiB, so they reach the count limit first. */
const SMALL_BYTES = 2 * 1024;
/**
 * @limit Bytes of large writes over HTTP and etcd's API that one node has in flight. Further ones wait. The leader has
 * capacity for five such windows.
 */
const WINDOW_BYTES = 12 * 1024 * 1024;

const wrapped = new WeakMap<KvsGroup, KvsGroup>();

/**
 * The same group, but large writes wait for their turn. The group itself would refuse a burst of them, and clients of
 * HTTP and of etcd's API do not repeat writes. The memory of their connections limits how many wait.
 */
export function withBackpressure(group: KvsGroup): KvsGroup {
  const known = wrapped.get(group) ?? new LargeWrites(group);
  wrapped.set(group, known);
  return known;
}

class LargeWrites implements KvsGroup {
  readonly #group: KvsGroup;
  readonly #queue = new CapacityQueue();
  #nextId = 0;

  constructor(group: KvsGroup) {
    this.#group = group;
  }

  readonly read: KvsGroup['read'] = (query, options) => this.#group.read(query, options);

  /** @param payload must not change until the write has ended. */
  write(payload: Uint8Array, options: ApplyOptions = {}): Promise<WriteResult> {
    return payload.length <= SMALL_BYTES ? this.#group.write(payload, options) : this.#writeLarge(payload, options);
  }

  async #writeLarge(payload: Uint8Array, options: ApplyOptions): Promise<WriteResult> {
    const id = this.#nextId++;
    const bytes = payload.length;
    const left = this.#queue.tryReserve(id, bytes, capacityFor(bytes)) ? options : await this.#wait(id, bytes, options);
    try {
      return await this.#group.write(payload, left);
    } finally {
      this.#queue.remove(id);
      this.#queue.wake(capacityFor);
    }
  }

  /** Needs no timer: the writes before it end by their timeouts. @returns the options with the time that is left. */
  async #wait(id: number, bytes: number, options: ApplyOptions): Promise<ApplyOptions> {
    const since = performance.now();
    await new Promise<void>((wake) => this.#queue.add(id, { bytes, wake }));
    const { timeout } = options;
    return timeout === undefined ? options : { ...options, timeout: Math.max(0, timeout - performance.now() + since) };
  }
}

/** A write starts while less than this is in flight: if it fits the window, or if it is the only one. */
function capacityFor(bytes: number): number {
  return Math.max(0, WINDOW_BYTES - bytes) + 1;
}
