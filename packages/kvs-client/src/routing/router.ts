import type { RaftClient, RaftClientOptions } from '@lolraft/raft-client';
import { AppError, type Clock, DEFAULT_GROUP, RaftError } from '@lolraft/raft-core';
import { ShardClient } from '@lolraft/sharding/client';
import { addressesOf, GROUP_ELSEWHERE, mapAt, NOT_HERE } from '@lolraft/sharding/client/internal';
import { LESSOR_SERVICE } from '../model/lessor.js';
import { FirstGroupCall } from './first-group-call.js';
import type { RoutedClient, Routing } from './routing.js';
import { ShardRouting } from './shard-routing.js';
import { SingleGroupRouting } from './single-group-routing.js';
import { StoreWatches } from './store-watches.js';

/**
 * Holds the routing of a client, and switches it once when it finds shards.
 *
 * Every store starts with one group that has all keys. Calls go there until it responds that it does not serve a key.
 * From then on they are routed by the shard map. So unsharded stores pay nothing for routing.
 */
export class Router {
  readonly sharded: ShardRouting;
  #routing: Routing;
  /** The client of the first group. */
  readonly #raft: RaftClient;
  readonly #options: RaftClientOptions;
  /** The transport of `#raft`. */
  readonly #relay: { isEnabled: boolean };
  readonly #watches: StoreWatches;
  /** The client of all shards, created on first use. */
  #shards: ShardClient | undefined;
  /** Addresses of nodes with a map request in flight. */
  readonly #requested = new Set<string>();
  #isClosed = false;

  /** @param client May be under construction: only its `raft` is read here. */
  constructor(client: RoutedClient, options: RaftClientOptions, clock: Clock, relay: { isEnabled: boolean }) {
    const group = options.group ?? DEFAULT_GROUP;
    const shards = (): ShardClient => this.shards();
    this.#raft = client.raft;
    this.#options = options;
    this.#relay = relay;
    this.#watches = new StoreWatches(client, group, shards, clock);
    this.sharded = new ShardRouting(client, group, this.#watches, shards);
    this.#routing = new SingleGroupRouting(client, group, this.#watches, this);
    this.#raft.onLeaderless = () => this.#bypassFirstGroup();
  }

  get routing(): Routing {
    return this.#routing;
  }

  get hasShards(): boolean {
    return this.#routing === this.sharded;
  }

  /** The shard client, for callers that know that the store has shards. */
  shards(): ShardClient {
    const { group: _, ...options } = this.#options;
    // The caller's endpoints may be retired by now.
    return (this.#shards ??= new ShardClient({ ...options, endpoints: this.#raft.addresses }));
  }

  /**
   * Switches the routing if the error shows that the store has shards. The failed call can then never take effect.
   * @throws the error itself otherwise.
   */
  async switchOrThrow(error: unknown): Promise<Routing> {
    const isElsewhere = error instanceof AppError && error.appCode === NOT_HERE;
    const isGone = error instanceof RaftError && error.outcome === 'not_applied' && GROUP_ELSEWHERE.has(error.code);
    if (!isElsewhere && !isGone) throw error;
    const shards = this.shards();
    // The group may also be missing because its name is wrong.
    if (isGone)
      await shards.recentMap().catch(() => {
        throw error;
      });
    this.#switch();
    return this.sharded;
  }

  #switch(): void {
    // Create the shard client now: `close` would miss one that a later call creates.
    this.shards();
    this.#relay.isEnabled = true;
    this.#routing = this.sharded;
  }

  /** Looks for shards in any node's map, since a first group without a leader cannot say that others have the keys. */
  #bypassFirstGroup(): void {
    if (this.hasShards) this.#redirect();
    else for (const address of this.#raft.addresses) if (!this.#requested.has(address)) void this.#requestMap(address);
  }

  async #requestMap(address: string): Promise<void> {
    this.#requested.add(address);
    const map = await mapAt(this.#raft, address);
    this.#requested.delete(address);
    if (map === undefined || this.#isClosed) return;
    if (map.shards.some(({ group }) => group !== map.first)) {
      this.#switch();
      this.#redirect();
    } else {
      this.#relay.isEnabled = true;
      // The store may be in the middle of its conversion, so calls stay with the first group. It may have moved.
      this.#raft.setEndpoints([...this.#options.endpoints, ...addressesOf(map, map.first)]);
    }
  }

  /** Hands the waiting calls to `switchOrThrow`. Calls that users make by `KvsClient.raft` keep waiting. */
  #redirect(): void {
    this.#raft.withdraw(
      new AppError(NOT_HERE, 'the store has shards: look at the map of shards'),
      (request, end) =>
        end instanceof FirstGroupCall || (request.type === 'invoke' && request.service === LESSOR_SERVICE),
    );
  }

  closeWatches(): void {
    this.#watches.close();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#shards?.close();
  }
}
