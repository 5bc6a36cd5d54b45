import type { RaftClient, RaftClientOptions } from '@lolraft/raft-client';
import { AppError, RaftError } from '@lolraft/raft-core';
import { addressesOf, GROUP_ELSEWHERE, mapAt, NOT_HERE, ShardClient } from '@lolraft/sharding/client';
import { LESSOR_SERVICE } from '../model/lessor.js';
import { StoreCall } from './store-call.js';

/** Detects whether a store has shards, and holds their client. */
export class KnownShards {
  readonly #raft: RaftClient;
  readonly #options: RaftClientOptions;
  #known: ShardClient | undefined;
  /** Created on first use. It becomes `#known` once the store is known to have shards. */
  #client: ShardClient | undefined;
  /** Addresses of nodes with a map request in flight. */
  readonly #requested = new Set<string>();
  #isClosed = false;

  /** @param raft The client of the first group. */
  constructor(raft: RaftClient, options: RaftClientOptions) {
    this.#raft = raft;
    this.#options = options;
    raft.onLeaderless = () => this.#bypassFirstGroup();
  }

  get known(): ShardClient | undefined {
    return this.#known;
  }

  /** The shard client, for callers that know that the store has shards. */
  find(): ShardClient {
    const { group: _, ...options } = this.#options;
    // The caller's endpoints may be retired by now.
    return (this.#client ??= new ShardClient({ ...options, endpoints: this.#raft.addresses }));
  }

  /**
   * Returns the shard client if the error shows that the store has shards. The failed call can then never take effect.
   * @throws the error itself otherwise.
   */
  async after(error: unknown): Promise<ShardClient> {
    const isElsewhere = error instanceof AppError && error.appCode === NOT_HERE;
    const isGone = error instanceof RaftError && error.outcome === 'not_applied' && GROUP_ELSEWHERE.has(error.code);
    if (!isElsewhere && !isGone) throw error;
    const shards = this.find();
    // The group may also be missing because its name is wrong.
    if (isGone)
      await shards.recentMap().catch(() => {
        throw error;
      });
    this.#known = shards;
    return shards;
  }

  /** Without a leader, the first group cannot say that other shards have the keys. Any node's map can. */
  #bypassFirstGroup(): void {
    if (this.#known !== undefined) this.#redirect();
    else for (const address of this.#raft.addresses) if (!this.#requested.has(address)) void this.#requestMap(address);
  }

  async #requestMap(address: string): Promise<void> {
    this.#requested.add(address);
    const map = await mapAt(this.#raft, address);
    this.#requested.delete(address);
    if (map === undefined || this.#isClosed) return;
    if (map.shards.some(({ group }) => group !== map.first)) {
      this.#known = this.find();
      this.#redirect();
    } else {
      // The store may be in the middle of its conversion, so calls stay with the first group. It may have moved.
      this.#raft.setEndpoints([...this.#options.endpoints, ...addressesOf(map, map.first)]);
    }
  }

  /** Hands the waiting calls to `after`. Calls that users make by `KvsClient.raft` keep waiting. */
  #redirect(): void {
    this.#raft.withdraw(
      new AppError(NOT_HERE, 'the store has shards: look at the map of shards'),
      (request, end) => end instanceof StoreCall || (request.type === 'invoke' && request.service === LESSOR_SERVICE),
    );
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#client?.close();
  }
}
