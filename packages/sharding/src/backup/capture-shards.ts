import type { RaftClient } from '@lolraft/raft-client';
import { nameGroup } from '@lolraft/raft-client/internal';
import { AppError, type ErrorCode, RaftError, UnavailableError } from '@lolraft/raft-core';
import type { ShardClient } from '../client/shard-client.js';
import { encodeFrame } from '../frame.js';
import { NOT_HERE } from '../group/not-here.js';
import { decodeShardResponse } from '../group/orders.js';
import type { Key, KeyRange } from '../keys/key-range.js';
import { CAPTURE_SERVICE, type CapturedGroup, type CaptureRequest, MAX_EFFECT_HOLD } from './capture-service.js';
import { awaitLeader, readMap, type ReadShardsOptions, type Visit } from './read-shards.js';

/** Milliseconds for all attempts to capture the shards between elections and moves. */
const CAPTURE_TIMEOUT = 60_000;
/** Milliseconds for a call of `Hold` or `Capture`. A host that hangs must not use up the hold of the others. */
const STEP_TIMEOUT = MAX_EFFECT_HOLD / 2;
/** The errors that fail a capture. Any other only leaves out one host, which matters only if it leads a shard. */
const FATAL: readonly ErrorCode[] = ['ABORTED', 'CLOSED', 'PERMISSION_DENIED', 'UNAUTHENTICATED', 'OVERLOADED'];

/** A host's address, and the id of the capture there. */
interface OpenHost extends CaptureRequest {
  readonly node: string;
}

interface CapturedShard extends OpenHost, CapturedGroup {
  readonly range: KeyRange;
}

/**
 * As `readShards`, but no effect begins or ends between the snapshots: see `CAPTURE_SERVICE`.
 * @returns False, before any visit, if the app has no effects.
 * @throws {RaftError} also if a host stops before its shards are read.
 */
export async function captureShards(shards: ShardClient, visit: Visit, options: ReadShardsOptions): Promise<boolean> {
  const { signal, timeout } = options;
  const { directory } = await readMap(shards);
  // The client of any group can call every host. A new service has no groups until its map exists.
  const group = directory ?? (await shards.callAt('', async (_, first) => first, { signal }));
  return shards.inGroup(group, async (client) => {
    await using capture = new Capture(client, options);
    const attempt = async (): Promise<boolean> => {
      const map = await readMap(shards);
      const missing = await capture.take(Object.values(map.hosts).map(({ address }) => address));
      if (missing === undefined || capture.isUnsupported) return missing === undefined;
      await awaitLeader(shards, map, missing, options);
      throw new AppError(NOT_HERE, 'a shard has moved or changed its leader');
    };
    // `callAt` repeats the attempt after `NOT_HERE`, with backoff.
    if (!(await shards.callAt('', attempt, { signal, timeout: Math.min(timeout, CAPTURE_TIMEOUT) }))) return false;
    await capture.read(visit);
    return true;
  });
}

class Capture implements AsyncDisposable {
  /** Whether a host lacked the service in the last attempt. */
  isUnsupported = false;
  readonly #client: RaftClient;
  readonly #options: ReadShardsOptions;
  readonly #streams: AsyncGenerator<Uint8Array, void>[] = [];
  /** The captured shards, in the order of keys. */
  #shards: CapturedShard[] = [];

  constructor(client: RaftClient, options: ReadShardsOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Replaces the last attempt. Returns the first key that it has not captured, if any. */
  async take(addresses: readonly string[]): Promise<Key | undefined> {
    await this[Symbol.asyncDispose]();
    this.isUnsupported = false;
    let hosts = await this.#onEach(addresses, (node) => this.#open(node));
    for (const method of ['Hold', 'Capture'])
      hosts = await this.#onEach(hosts, (host) => this.#call(host, method, STEP_TIMEOUT).then(() => host));
    const found = await this.#onEach(hosts, async (host) => {
      const { value } = decodeShardResponse<CapturedGroup[]>(await this.#call(host, 'Release', 2 * MAX_EFFECT_HOLD));
      return value.flatMap((group) => group.ranges.map((range) => ({ ...host, ...group, range })));
    });
    const byFirstKey = new Map(found.flat().map((shard) => [shard.range.from, shard]));
    this.#shards = [];
    for (let next: Key | undefined = ''; next !== undefined; ) {
      const shard = byFirstKey.get(next);
      if (shard === undefined) return next;
      this.#shards.push(shard);
      next = shard.range.to;
    }
    return undefined;
  }

  async #open(node: string): Promise<OpenHost> {
    const stream = this.#client.stream(CAPTURE_SERVICE, 'Open', new Uint8Array(), {
      node,
      signal: this.#options.signal,
    });
    this.#streams.push(stream);
    const first = await stream.next();
    if (first.done === true) throw new UnavailableError(`${node} is stopping`, 'not_applied');
    return { node, id: decodeShardResponse<string>(first.value).value };
  }

  #call({ node, id }: OpenHost, method: string, timeout: number): Promise<Uint8Array> {
    const { signal } = this.#options;
    return this.#client.call(CAPTURE_SERVICE, method, encodeFrame({ id }), { node, leader: false, timeout, signal });
  }

  /** Returns the results of the hosts that respond. */
  async #onEach<H, T>(hosts: readonly H[], call: (host: H) => Promise<T>): Promise<T[]> {
    const results: T[] = [];
    for (const result of await Promise.allSettled(hosts.map(call))) {
      if (result.status === 'fulfilled') results.push(result.value);
      else if (!(result.reason instanceof RaftError) || FATAL.includes(result.reason.code)) throw result.reason;
      else this.isUnsupported ||= result.reason.code === 'METHOD_NOT_FOUND';
    }
    return results;
  }

  async read(visit: Visit): Promise<void> {
    const { timeout, signal, onProgress, onDivergence } = this.#options;
    for (const [done, { node, id, header, range, divergence }] of this.#shards.entries()) {
      onProgress?.(done, this.#shards.length);
      if (divergence !== undefined) onDivergence?.(divergence);
      const request = encodeFrame({ id, group: header.group } satisfies CaptureRequest);
      const state = this.#client.stream(CAPTURE_SERVICE, 'Read', request, { node, timeout, signal });
      await visit({ header, range, state }).catch((error: unknown) => {
        throw nameGroup(error, `shard ${header.group} at ${node}`, 'Take the backup again');
      });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#streams.splice(0).map((stream) => stream.return()));
  }
}
