import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, type Clock, RaftError, systemClock, UnavailableError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { GROUP_ELSEWHERE } from '../group/not-here.js';
import type { MapChange, MapChanged } from '../directory/changes.js';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import { EMPTY_MAP, type ShardMap } from '../directory/shard-map.js';
import { OtherMapError } from './errors.js';
import { addressesOf, HostMaps } from './host-maps.js';

export interface DirectoryClientOptions {
  readonly transport: ClientTransport;
  /** Addresses of hosts of the service. */
  readonly endpoints: readonly string[];
  /** The directory's group. Default: `directory`. */
  readonly directory?: string | undefined;
  /** Timeout of a call, in milliseconds. Default: 10,000. */
  readonly timeout?: number | undefined;
  readonly credential?: string | undefined;
  readonly clock?: Clock | undefined;
}

/** How long a call waits for the directory before it polls hosts for their maps, and the polling interval. In ms. */
const POLL_HOSTS = { after: 300, interval: 1_000 };

export const DIRECTORY_CLIENT_OPTIONS = {
  transport: true,
  endpoints: true,
  directory: true,
  timeout: true,
  credential: true,
  clock: true,
};

/**
 * Reads and changes the map of shards. It keeps the newest one that it has seen. It finds the directory as long as any
 * endpoint or any host of that map responds.
 */
export class DirectoryClient implements AsyncDisposable {
  readonly #client: RaftClient;
  readonly #endpoints: readonly string[];
  readonly #group: string;
  readonly #clock: Clock;
  readonly #hosts: HostMaps;
  #map = EMPTY_MAP;
  /** The newest map received from a host since the directory last responded. It is used only for routing. */
  #hint = EMPTY_MAP;
  /** Like `#hint`, for inferred maps. */
  #inferred = EMPTY_MAP;
  readonly #hintListeners = new Set<() => void>();
  #reading: Promise<ShardMap> | undefined;
  #locating: Promise<ShardMap> | undefined;
  /** @internal Whether a map is from a directory that a recovery has replaced. The client ignores such a map. */
  isReplaced: (map: ShardMap) => boolean = () => false;

  constructor(allOptions: DirectoryClientOptions) {
    warnOfUnknownOptions('DirectoryClient', allOptions, DIRECTORY_CLIENT_OPTIONS);
    const { transport, endpoints, directory = DIRECTORY, timeout, credential, clock } = allOptions;
    this.#clock = clock ?? systemClock();
    const options = { transport, endpoints, group: directory, clock: this.#clock, timeout, credential };
    this.#client = new RaftClient(options);
    this.#endpoints = endpoints;
    this.#group = directory;
    this.#hosts = new HostMaps(options, (map) => this.takeHint(map));
  }

  async #call<T>(run: (client: RaftClient) => Promise<T>): Promise<T> {
    const pollHosts = (): void => {
      void this.#hosts.poll(this.recent);
      timer = this.#clock.setTimer(POLL_HOSTS.interval, pollHosts);
    };
    let timer = this.#clock.setTimer(POLL_HOSTS.after, pollHosts);
    this.#updateEndpoints();
    const tried = this.#client.addresses;
    try {
      return await run(this.#client);
    } catch (error) {
      if (!(error instanceof RaftError) || !GROUP_ELSEWHERE.has(error.code) || error.outcome !== 'not_applied')
        throw error;
      const hasNewAddress = (): boolean => this.#client.addresses.some((address) => !tried.includes(address));
      if (!hasNewAddress()) await this.#untilHint(hasNewAddress, this.#hosts.poll(this.recent));
      if (!hasNewAddress()) throw this.recent.epoch === 0 ? withNoShardsHint(error) : error;
      return await run(this.#client);
    } finally {
      timer.cancel();
    }
  }

  /** @internal Offers a map for `recent`, until the directory responds. */
  takeHint(map: ShardMap): void {
    if (this.isReplaced(map)) return;
    if (map.isInferred !== true) {
      if (map.epoch > this.#hint.epoch) this.#hint = map;
    } else if (map.epoch >= this.#inferred.epoch) this.#inferred = map;
    this.#updateEndpoints();
    for (const listener of this.#hintListeners) listener();
  }

  #updateEndpoints(): void {
    this.#client.setEndpoints([...this.#endpoints, ...addressesOf(this.recent, this.#group)]);
  }

  /** Settles as `otherwise` does, or earlier if a host gives its map and `isEnough` holds then. */
  #untilHint(isEnough: () => boolean, otherwise: Promise<unknown>): Promise<void> {
    return new Promise((resolve, reject) => {
      const listener = (): void => {
        if (isEnough()) resolve();
      };
      this.#hintListeners.add(listener);
      otherwise.then(() => resolve(), reject).finally(() => this.#hintListeners.delete(listener));
    });
  }

  /** @internal Like `known`, or a newer map from a host. Safe for routing, since groups reject keys they lack. */
  get recent(): ShardMap {
    return this.#inferred.epoch > this.committed.epoch ? this.#inferred : this.committed;
  }

  /** @internal As `recent`, but never an inferred map. */
  get committed(): ShardMap {
    return this.#hint.epoch > this.#map.epoch ? this.#hint : this.#map;
  }

  /** @internal As `refresh`. If the directory does not respond soon, resolves with `recent` once a host responds. */
  locate(): Promise<ShardMap> {
    this.#locating ??= this.#untilHint(() => true, this.refresh())
      .then(() => this.recent)
      .finally(() => {
        this.#locating = undefined;
      });
    return this.#locating;
  }

  /** The newest map that was seen. It may be old, and is empty at first. */
  get known(): ShardMap {
    return this.#map;
  }

  /**
   * The map with every change that was made before the call.
   * @throws {IdentityMismatchError} if the directory has begun again with another map than the known one.
   */
  async read(): Promise<ShardMap> {
    const query = directoryCodec.query.encode({ unless: this.#map.epoch });
    const { value } = await this.#call((client) => client.read(query));
    const map = directoryCodec.answer.decode(value);
    const { id } = this.#map;
    if (id !== undefined && map?.id !== undefined && map.id !== id) throw new OtherMapError(map);
    if (map !== undefined && this.isReplaced(map))
      throw new UnavailableError('the directory that responds has been replaced by a recovery', 'not_applied');
    this.#hint = this.#inferred = EMPTY_MAP;
    return this.learn(map);
  }

  /** @internal The cluster version of the directory, which stands for the service. @throws {RaftError} */
  async clusterVersion(): Promise<number> {
    return (await this.#call((client) => client.status())).clusterVersion;
  }

  /** Like `read`, but concurrent callers share one request. So the latest changes may be missing. */
  refresh(): Promise<ShardMap> {
    this.#reading ??= this.read().finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  /** @returns the newer one of this map and the one that was known. */
  learn(map: ShardMap | undefined): ShardMap {
    if (map === undefined || this.isReplaced(map)) return this.#map;
    if (((map.generation ?? 0) - (this.#map.generation ?? 0) || map.epoch - this.#map.epoch) > 0) this.#map = map;
    return this.#map;
  }

  /**
   * @throws {AppError} with `appCode` `REFUSED`, `BUSY` or `STALE`.
   * @throws {RaftError} if the directory cannot be reached.
   */
  async change(change: MapChange): Promise<MapChanged> {
    const command = directoryCodec.command.encode(change);
    const { value } = await this.#call((client) => client.write(command));
    return directoryCodec.response.decode(value);
  }

  async close(): Promise<void> {
    await Promise.all([this.#client.close(), this.#hosts.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Adds a hint that the cluster may have no shards. It changes the error in place, so that it keeps its class. */
function withNoShardsHint(error: RaftError): RaftError {
  if (error.code !== 'GROUP_NOT_FOUND') return error;
  const message = `${error.message}: if the cluster runs without shards, use a client or app without shards`;
  return Object.assign(error, { stack: error.stack?.replace(error.message, message), message });
}
