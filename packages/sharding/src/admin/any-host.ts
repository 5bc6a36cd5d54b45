import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type Clock, RaftError, UnavailableError } from '@lolraft/raft-core';
import { fetchRoutes, fetchSurvey, type Survey } from '../directory/map-service.js';
import type { ShardMap } from '../directory/shard-map.js';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';

/** Milliseconds for a host's survey of all hosts, which includes waiting for dead ones. */
const ALL_HOSTS_TIMEOUT = 15_000;
/** Milliseconds before all endpoints are asked again. */
const PAUSE = 100;

/**
 * Uses whichever endpoint responds first. Each call names its endpoint: otherwise the client would wait for a dead
 * node if all others lack the method, as unsharded nodes do.
 */
export class AnyHost {
  readonly #client: RaftClient;
  readonly #endpoints: readonly string[];
  readonly #clock: Clock;
  readonly #timeout: number;

  /** @param timeout How long to retry, in milliseconds. */
  constructor(options: RaftClientOptions & { readonly clock: Clock }, timeout: number) {
    const { endpoints, clock } = options;
    this.#client = new RaftClient({ ...options, timeout: ALL_HOSTS_TIMEOUT, maxDials: endpoints.length });
    this.#endpoints = endpoints;
    this.#clock = clock;
    this.#timeout = timeout;
  }

  /** The map that a host has. @throws {MethodNotFoundError} if the nodes that respond run without shards. */
  async map(): Promise<ShardMap> {
    return (await this.#retry(() => this.#find())).map;
  }

  /** @throws as `map` */
  survey(): Promise<Survey> {
    return this.#retry(async () => fetchSurvey(this.#client, (await this.#find()).address));
  }

  async #find(): Promise<{ readonly address: string; readonly map: ShardMap }> {
    const responses = this.#endpoints.map(async (address) => ({
      address,
      map: await fetchRoutes(this.#client, address, SURVEY_TIMEOUT_MS),
    }));
    try {
      // A host with an empty directory has no map yet, so it counts only if no other host has a map.
      const withMap = responses.map(async (response) => {
        if ((await response).map.epoch === 0) throw new UnavailableError('the host has no map', 'not_applied');
        return response;
      });
      return await Promise.any(withMap).catch(() => Promise.any(responses));
    } catch (error) {
      const errors: unknown[] = (error as AggregateError).errors;
      throw errors.find((each) => !isTransient(each)) ?? errors[0];
    }
  }

  async #retry<T>(attempt: () => Promise<T>): Promise<T> {
    for (const deadline = this.#clock.now() + this.#timeout; ; ) {
      try {
        return await attempt();
      } catch (error) {
        if (!isTransient(error) || this.#clock.now() >= deadline) throw error;
      }
      await waitFor(this.#clock, PAUSE);
    }
  }

  close(): Promise<void> {
    return this.#client.close();
  }
}

function isTransient(error: unknown): boolean {
  return error instanceof RaftError && (error.retryable || ['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code));
}
