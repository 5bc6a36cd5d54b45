import type { Log } from '@lolraft/node';
import type { RaftClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP, type RaftHost, systemClock } from '@lolraft/raft-core';
import { backoff, errorMessage, waitFor } from '@lolraft/raft-core/internal';
import { isDeletionMark, type Reservations } from './reservations.js';
import { fetchReservations } from './service.js';

/** Milliseconds between two requests to a node that does not respond. */
const RETRY = { min: 20, max: 1_000 };
/** This many failed requests take about five seconds. The warning waits, because nodes start at different times. */
const FAILURES_BEFORE_WARNING = 12;

interface FetcherDeps {
  readonly host: RaftHost;
  readonly reservations: Reservations;
  readonly log: Log;
  readonly signal: AbortSignal;
}

export interface BoundNode {
  readonly id: string;
  readonly address: string;
  readonly store: string;
}

/** The other bound members of `main`. Empty until it binds this store: older configurations list nodes that left. */
export function otherStores(host: RaftHost): BoundNode[] {
  const members = host.groups.get(DEFAULT_GROUP)?.status().membership.members ?? [];
  if (!members.some(({ store }) => store === host.storeId)) return [];
  return members.flatMap(({ id, address, store }) =>
    store === undefined || store === host.storeId ? [] : { id, address, store },
  );
}

/**
 * Copies the reservations of each other node, once in a process, so that a new node or disk has those from before it
 * joined (rule 6 of `decide.ts`). All later ones are sent to it.
 */
export class ReservationFetcher {
  readonly #deps: FetcherDeps;
  /** The stores whose reservations this node has. */
  readonly #fetched = new Set<string>();
  readonly #running = new Map<string, Promise<void>>();

  constructor(deps: FetcherDeps) {
    this.#deps = deps;
  }

  /** A node of the cluster whose reservations this one lacks. */
  get missing(): string | undefined {
    return this.#sources()[0]?.id;
  }

  begin(client: Pick<RaftClient, 'call'>): void {
    const fetchMissing = (): void => {
      for (const { store } of this.#sources())
        if (!this.#running.has(store))
          this.#running.set(
            store,
            this.#fetchFrom(client, store).finally(() => this.#running.delete(store)),
          );
    };
    this.#deps.host.events.on('configuration', ({ group }) => {
      if (group === DEFAULT_GROUP) fetchMissing();
    });
    fetchMissing();
  }

  /** Resolves once all fetches have ended. Call it after the signal has fired. */
  async ended(): Promise<void> {
    await Promise.all(this.#running.values());
  }

  #sources(): BoundNode[] {
    return otherStores(this.#deps.host).filter(({ store }) => !this.#fetched.has(store));
  }

  async #fetchFrom(client: Pick<RaftClient, 'call'>, store: string): Promise<void> {
    const { reservations, log, signal } = this.#deps;
    for (let failures = 1; !signal.aborted; failures++) {
      const source = this.#sources().find((each) => each.store === store);
      if (source === undefined) return;
      try {
        const all = await fetchReservations(client, source.address, signal);
        // `DeletionWatcher` copies the marks, because it checks which store responds.
        await reservations.add(all.filter((each) => !isDeletionMark(each)));
        this.#fetched.add(store);
      } catch (err) {
        if (failures === FAILURES_BEFORE_WARNING)
          log.warn(
            { peer: source.id, why: errorMessage(err) },
            'no group can be created until this node has copied the names of groups. It keeps trying',
          );
        await waitFor(systemClock(), backoff(RETRY, failures, Math.random), signal);
      }
    }
  }
}
