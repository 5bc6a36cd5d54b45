/**
 * How a group ends on all nodes. No log lists the groups, so a mark of deletion spreads from node to node:
 *
 * 1. A mark is durable before its node deletes a replica, and is never taken back.
 * 2. Only a caller with the role admin makes a mark, or a restore. Other nodes get it from that caller, or copy it.
 * 3. Marks pass only between stores that `main` binds, so another cluster at a member's address deletes nothing here.
 * 4. A node deletes each marked replica that it has or gets, and neither creates nor joins a marked group.
 * 5. A deletion succeeds once a majority of the voters of `main` has the mark, so it outlasts what `main` outlasts.
 */
import type { Log } from '@lolraft/node';
import type { RaftClient } from '@lolraft/raft-client';
import { spareVoters } from '@lolraft/raft-client/internal';
import {
  DEFAULT_GROUP,
  type GroupId,
  GroupNotFoundError,
  MethodNotFoundError,
  RaftError,
  type RaftHost,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { backoff, errorMessage, waitFor } from '@lolraft/raft-core/internal';
import { type Admission, NOT_ADMITTED } from './admission.js';
import { isUnknown } from './decide.js';
import { mainMembership } from './report.js';
import { type BoundNode, otherStores } from './reservation-fetcher.js';
import { isDeletionMark, type Reservations } from './reservations.js';
import { countDeletions, fetchReservations, requestDeletion } from './service.js';
import type { Survey } from './survey.js';

/** Milliseconds between two checks for marks that this node has missed. A new connection starts one at once. */
const CHECK_INTERVAL = 10_000;
const RETRY = { min: 200, max: CHECK_INTERVAL };
/** This many failed checks take about half a minute. The warning waits, because nodes start at different times. */
const FAILURES_BEFORE_WARNING = 8;

type Client = Pick<RaftClient, 'call'>;

interface DeleteDeps {
  readonly admission: Admission;
  readonly host: RaftHost;
  readonly client: Client;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/** Whether the stores that pass the test are a majority of the voters of `main`. */
function isMajority(host: RaftHost, counts: (store: string | undefined) => boolean): boolean {
  return spareVoters(mainMembership(host).members, ({ store }) => counts(store)) >= 0;
}

/**
 * One attempt to delete a group.
 * @throws {UnavailableError} if it is worth repeating. With the outcome `not_applied`, it has made no mark.
 * @throws {RaftError}
 */
export async function deleteGroup(
  { admission, host, client, log, signal }: DeleteDeps,
  id: GroupId,
  survey: Survey,
): Promise<void> {
  const able = survey.reports.filter(({ isDeleted }) => isDeleted !== undefined);
  if (!isMajority(host, (store) => able.some((report) => report.store === store))) {
    const older = survey.reports.filter((report) => !able.includes(report)).map(({ node }) => node);
    const why = older.length > 0 ? `upgrade ${older.join(', ')}` : (survey.incomplete ?? 'the members have changed');
    throw new UnavailableError(
      `group ${id} is not deleted, which needs a majority of the nodes: ${why}`,
      'not_applied',
    );
  }
  if (isUnknown(survey)) throw new GroupNotFoundError(id);
  if (!admission.check()) throw new UnavailableError(`group ${id} is not deleted: ${NOT_ADMITTED}`, 'not_applied');
  // This node is called like the others, so that it checks the role before any mark exists.
  await requestDeletion(client, { address: host.address, store: host.storeId }, id, signal);
  const marked = new Set<string | undefined>([host.storeId]);
  const missed: string[] = [];
  const request = async (node: BoundNode): Promise<void> => {
    if (!able.some(({ store }) => store === node.store)) return void missed.push(node.id);
    try {
      await requestDeletion(client, node, id, signal);
      marked.add(node.store);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      missed.push(`${node.id} (${error.message})`);
    }
  };
  await Promise.all(otherStores(host).map(request));
  if (!isMajority(host, (store) => marked.has(store)))
    throw new UnavailableError(`group ${id} is being deleted, but ${missed.join(', ')} did not confirm it`, 'unknown');
  if (missed.length > 0)
    log.warn({ group: id, missed }, 'the group is deleted. These nodes follow once they are back, or upgraded');
}

interface WatcherDeps {
  readonly host: RaftHost;
  readonly reservations: Reservations;
  /** Begins to delete the replicas that are marked. */
  readonly sweep: () => Promise<void>;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/** Copies the marks that this node has missed while it was down, cut off, or ran an older build. */
export class DeletionWatcher {
  readonly #deps: WatcherDeps;
  /** How many marks each store had when they were last copied. A store's set of marks only grows. */
  readonly #copied = new Map<string, number>();
  #wake = new AbortController();
  #running: Promise<void> | undefined;

  constructor(deps: WatcherDeps) {
    this.#deps = deps;
  }

  begin(client: Client): void {
    const { host, signal } = this.#deps;
    const wake = (): void => this.#wake.abort();
    host.events.on('peerUp', wake);
    host.events.on('configuration', ({ group }) => {
      if (group === DEFAULT_GROUP) wake();
    });
    signal.addEventListener('abort', wake, { once: true });
    this.#running = this.#run(client);
  }

  /** Resolves once the watcher has stopped. Call it after the signal has fired. */
  async ended(): Promise<void> {
    await this.#running;
  }

  async #run(client: Client): Promise<void> {
    const { host, sweep, log, signal } = this.#deps;
    for (let failures = 0; !signal.aborted; ) {
      this.#wake = new AbortController();
      const results = await Promise.allSettled([sweep(), ...otherStores(host).map((node) => this.#copy(client, node))]);
      const failed = results.find((result) => result.status === 'rejected');
      failures = failed === undefined ? 0 : failures + 1;
      if (failures === FAILURES_BEFORE_WARNING)
        log.warn({ why: errorMessage(failed?.reason) }, 'this node may miss deletions of groups. It keeps checking');
      const pause = failures === 0 ? CHECK_INTERVAL : backoff(RETRY, failures, Math.random);
      await waitFor(systemClock(), pause, this.#wake.signal);
    }
  }

  async #copy(client: Client, node: BoundNode): Promise<void> {
    const { reservations, sweep, signal } = this.#deps;
    const count = await countDeletions(client, node, signal).catch((error: unknown) => {
      // The method is missing in an older build, and on a node without the option `groups`.
      if (error instanceof MethodNotFoundError) return 0;
      throw error;
    });
    if (count === (this.#copied.get(node.store) ?? 0)) return;
    await reservations.add((await fetchReservations(client, node.address, signal)).filter(isDeletionMark));
    this.#copied.set(node.store, count);
    await sweep();
  }
}
