// Which groups a cluster of `start` has. No log lists them, but every node stores all used names.
import type { RaftClient } from '@lolraft/raft-client';
import { GROUPS_SERVICE } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, type GroupId, groupId, RaftError, UnavailableError } from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import { type RestoreProgress, restoreProgressOf, type RestoreReport } from './restore-progress.js';

const LIST = 'ListReservations';
/** The reservations in a response that is not the last. */
const PAGE_SIZE = 1_000;

/** What a backup needs of a node's report on a group. */
interface Report extends RestoreReport {
  readonly store: string;
  readonly state: string;
  readonly isDeleted?: boolean | undefined;
  readonly attempt?: string | undefined;
  readonly reservedBy: readonly string[];
}

/**
 * What has become of a group. `ended`: it was deleted or removed. `lost`: the disks that had it have left.
 * `beginning`: a node is trying to create it. `unused`: it was never created.
 */
export type GroupFate = 'stored' | 'ended' | 'lost' | 'beginning' | 'unused';

/** The name in a reservation, which is `NAME.STORE`, with `=` before each letter that is in upper case. */
function nameIn(reservation: string): GroupId {
  const [name = ''] = reservation.split('.');
  return groupId(name.replace(/=([a-z])/g, (_, letter: string) => letter.toUpperCase()));
}

/** One round of requests to all nodes. A node that has failed gets no further one, so it costs one timeout. */
export class GroupCensus {
  readonly #client: RaftClient;
  readonly #signal: AbortSignal | undefined;
  readonly #source: string | undefined;
  #nodes: readonly { readonly id: string; readonly address: string; readonly role: string }[] = [];
  readonly #silent = new Map<string, RaftError>();

  private constructor(client: RaftClient, signal?: AbortSignal, source?: string) {
    this.#client = client;
    this.#source = source;
    this.#signal = signal;
  }

  /** @param source the node that knows the members. Default: the leader of `main`. @throws {RaftError} */
  static async open(client: RaftClient, signal?: AbortSignal, source?: string): Promise<GroupCensus> {
    const census = new GroupCensus(client.group(DEFAULT_GROUP), signal, source);
    await census.#findNodes();
    return census;
  }

  async #findNodes(): Promise<void> {
    this.#nodes = (await this.#client.status(this.#source, { signal: this.#signal })).membership.members;
  }

  /** The ids of the nodes that have not responded. */
  get silent(): string[] {
    return [...this.#silent.keys()];
  }

  /** The nodes in `silent` that run, but without the option `groups`. */
  get withoutGroups(): string[] {
    return this.silent.filter((id) => this.#silent.get(id)?.code === 'METHOD_NOT_FOUND');
  }

  /** A majority of the voters has reserved each name, so `names` may lack one if a majority is silent. */
  get mayLackNames(): boolean {
    const voters = this.#nodes.filter(({ role }) => role === 'voter');
    return 2 * voters.filter(({ id }) => this.#silent.has(id)).length > voters.length;
  }

  /** All names that were ever reserved, sorted. @throws {RaftError} */
  async names(): Promise<GroupId[]> {
    const lists = await this.#askEach(async (address) => {
      const all: string[] = [];
      for (;;) {
        const page = await this.#call<string[]>(address, LIST, all.at(-1) ?? '');
        all.push(...page);
        if (page.length < PAGE_SIZE) return all;
      }
    });
    return [...new Set(lists.flat().map(nameIn))].sort();
  }

  /** @throws {RaftError} also if only a node that does not respond may have the group. */
  async fateOf(id: GroupId): Promise<GroupFate> {
    const fate = await this.#fateNow(id);
    if (fate !== 'ended' && fate !== 'lost') return fate;
    // The group may have moved between two reports, or to a node that has just joined.
    await this.#findNodes();
    return await this.#fateNow(id);
  }

  async #fateNow(id: GroupId): Promise<GroupFate> {
    const reports = await this.#reports(id);
    const has = (state: string): boolean => reports.some((report) => report.state === state);
    if (reports.some(({ isDeleted }) => isDeleted === true)) return 'ended';
    if (has('stored')) return 'stored';
    // Only a store that has reserved a name can have begun its group, and its report would show that.
    const reservers = reports.flatMap(({ reservedBy }) => reservedBy);
    const lacksReserver = reservers.some((store) => !reports.some((report) => report.store === store));
    const [node, cause] = [...this.#silent][0] ?? [];
    if (node !== undefined && (has('removed') || lacksReserver || reservers.length === 0))
      throw new UnavailableError(`only ${node} may have it, which gives no report`, 'not_applied', cause);
    if (has('removed')) return 'ended';
    if (lacksReserver) return 'lost';
    return reports.some(({ attempt }) => attempt !== undefined) ? 'beginning' : 'unused';
  }

  /** @throws {RaftError} */
  async restoreProgress(): Promise<RestoreProgress> {
    return restoreProgressOf(await this.#reports(DEFAULT_GROUP));
  }

  #reports(id: GroupId): Promise<Report[]> {
    return this.#askEach((address) => this.#call<Report>(address, GROUPS_SERVICE.method, id));
  }

  /** The results of the nodes that respond. @throws {RaftError} if none does. */
  async #askEach<T>(request: (address: string) => Promise<T>): Promise<T[]> {
    const results: T[] = [];
    const ask = async ({ id, address }: { readonly id: string; readonly address: string }): Promise<void> => {
      try {
        results.push(await request(address));
      } catch (error) {
        if (!(error instanceof RaftError) || error.code === 'ABORTED') throw error;
        this.#silent.set(id, error);
      }
    };
    await Promise.all(this.#nodes.filter(({ id }) => !this.#silent.has(id)).map(ask));
    const [failure] = this.#silent.values();
    if (results.length === 0) throw failure ?? new UnavailableError('main has no members yet', 'not_applied');
    return results;
  }

  async #call<T>(node: string, method: string, request: string): Promise<T> {
    const options = { node, timeout: SURVEY_TIMEOUT_MS, idempotent: true, signal: this.#signal };
    const response = await this.#client.call(GROUPS_SERVICE.name, method, Buffer.from(request), options);
    return JSON.parse(new TextDecoder().decode(response)) as T;
  }
}
