import {
  AppError,
  type Clock,
  DeadlineExceededError,
  type MaybePromise,
  MethodNotFoundError,
  PermissionDeniedError,
  type Outcome,
  RaftError,
  systemClock,
} from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { DirectoryClient, type DirectoryClientOptions } from '../client/directory-client.js';
import { GroupClients } from '../client/group-clients.js';
import { oneCluster } from '../client/one-cluster.js';
import { BUSY, STALE } from '../directory/change-map.js';
import type { MapChange, MapChanged } from '../directory/changes.js';
import type { Survey } from '../directory/map-service.js';
import { EMPTY_MAP, type ShardMap } from '../directory/shard-map.js';
import { ServiceView } from '../survey/service-view.js';
import { AnyHost } from './any-host.js';

export interface AdminCallOptions {
  /** Milliseconds to wait for completion. Default: 600,000. A started change continues after the timeout. */
  readonly timeout?: number | undefined;
  /** Aborts the wait, but not the change. */
  readonly signal?: AbortSignal | undefined;
}

type SurveyView = ServiceView & Pick<Survey, 'stalled'>;

/** The outcome of a change whose wait has timed out. */
const UNDER_WAY = { outcome: 'unknown', hint: 'it goes on: look at the map' } as const;

/** The interval at which the map is polled. */
const POLL_MS = 100;
export const ADMIN_TIMEOUT = 600_000;
/** See `DirectoryClientOptions.timeout`. */
const CALL_TIMEOUT = 10_000;

/** Shared by all parts of `ShardAdmin`: reads the map and the hosts' reports, changes the map, and waits. */
export class AdminClient {
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly clock: Clock;
  readonly #anyHost: AnyHost;

  /** @throws {InvalidArgumentError} */
  constructor(options: DirectoryClientOptions) {
    const { clock = systemClock(), credential } = options;
    const transport = oneCluster(options);
    this.directory = new DirectoryClient({ ...options, transport });
    const caller = { transport, clock, credential };
    this.groups = new GroupClients(caller, options.endpoints);
    this.#anyHost = new AnyHost({ ...caller, endpoints: options.endpoints }, options.timeout ?? CALL_TIMEOUT);
    this.clock = clock;
  }

  map(): Promise<ShardMap> {
    return this.directory.read();
  }

  async viewIfSharded(): Promise<SurveyView | undefined> {
    try {
      const view = await this.view();
      return view.map.epoch === 0 ? undefined : view;
    } catch (error) {
      // Every role may read the map, but a node of 0.4.0 reports an unknown method only to administrators.
      if (error instanceof MethodNotFoundError || error instanceof PermissionDeniedError) return undefined;
      throw error;
    }
  }

  /** @throws {MethodNotFoundError} if the hosts run without shards. */
  async view(): Promise<SurveyView> {
    const { map, reports, stalled } = await this.#anyHost.survey();
    return Object.assign(new ServiceView(map, reports), { stalled });
  }

  async conversionProblem(): Promise<string | undefined> {
    try {
      return (await this.#anyHost.survey()).conversionProblem;
    } catch (error) {
      if (!(error instanceof MethodNotFoundError)) throw error;
      return 'the nodes that respond run without shards. During a conversion, name one that has restarted with them';
    }
  }

  /** Like `view`, but reflects every map change made before the call. */
  async currentView(): Promise<ServiceView> {
    const { epoch } = await this.map();
    const view = await this.view();
    // A host shares a survey that it has begun for another caller.
    const isCurrent = view.map.epoch >= epoch && view.map.isInferred !== true;
    return isCurrent ? view : new ServiceView(await this.map(), (await this.view()).reports);
  }

  bootstrapped(options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.until('the service has shards', options, ({ epoch }) => epoch > 0, {
      outcome: 'not_applied',
      hint: 'its hosts have not bootstrapped it yet: nothing was changed',
    });
  }

  /**
   * Makes a change. Retries while a group is busy or the expected epoch is stale, and calls `changeOf` for each
   * attempt. Returns undefined if there is nothing to change.
   */
  async change(
    options: AdminCallOptions,
    changeOf: () => MaybePromise<MapChange | undefined>,
  ): Promise<MapChanged | undefined> {
    const deadline = this.clock.now() + (options.timeout ?? ADMIN_TIMEOUT);
    let busy: unknown;
    for (;;) {
      try {
        const change = await changeOf();
        return change === undefined ? undefined : await this.directory.change(change);
      } catch (error) {
        const why = error instanceof AppError ? error.appCode : undefined;
        if (why !== BUSY && why !== STALE) throw error;
        if (why === BUSY) busy = error;
        if (this.clock.now() >= deadline) throw busy ?? error;
        if (why === STALE) continue;
      }
      await waitFor(this.clock, POLL_MS, options.signal);
      options.signal?.throwIfAborted();
    }
  }

  /** Waits until `holds` is true of the map. */
  async until(
    what: string,
    { timeout = ADMIN_TIMEOUT, signal }: AdminCallOptions,
    holds: (map: ShardMap) => MaybePromise<boolean>,
    { outcome, hint }: { readonly outcome: Outcome; readonly hint: string } = UNDER_WAY,
  ): Promise<ShardMap> {
    const deadline = this.clock.now() + timeout;
    for (;;) {
      const map = await this.#mapOrNone();
      if (await holds(map)) return map;
      if (this.clock.now() >= deadline)
        throw new DeadlineExceededError(outcome, `after ${timeout / 1_000} s, still waiting until ${what}; ${hint}`);
      await waitFor(this.clock, POLL_MS, signal);
      signal?.throwIfAborted();
    }
  }

  /** Reads the map. Returns the empty map during a conversion to shards, while the hosts have no directory yet. */
  async #mapOrNone(): Promise<ShardMap> {
    try {
      return await this.map();
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'GROUP_NOT_FOUND' || this.directory.known.epoch > 0)
        throw error;
      if ((await mapOfAnyHost(this.#anyHost))?.epoch !== 0) throw error;
      return EMPTY_MAP;
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.groups.close(), this.directory.close(), this.#anyHost.close()]);
  }
}

/** The map that a host knows; undefined if the host runs without shards. */
function mapOfAnyHost(host: AnyHost): Promise<ShardMap | undefined> {
  return host.map().catch((error: unknown) => {
    if (error instanceof MethodNotFoundError) return undefined;
    throw error;
  });
}
