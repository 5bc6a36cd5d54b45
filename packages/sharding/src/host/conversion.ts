import { lacksGroup } from '@lolraft/raft-client/client/internal';
import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import {
  type Clock,
  groupId,
  type GroupOptions,
  type MemberOption,
  type MembershipStatus,
  MethodNotFoundError,
  RaftError,
  type RaftHost,
  UnavailableError,
} from '@lolraft/raft-core';
import { DIRECTORY } from '../directory/directory-app.js';
import { fetchMap } from '../directory/map-service.js';
import { isLaterGroup } from '../directory/shard-map.js';
import { decodeShardResponse, encodeShardQuery, type MoveStatus } from '../group/orders.js';
import { HostNote } from './host-note.js';
import { createReplica, hasShardedGroups } from './initial-groups.js';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';

export interface ConversionOptions {
  readonly host: RaftHost;
  readonly first: string;
  readonly groupOptions: (group: string) => GroupOptions;
  /** How this host calls others, and the addresses from its options. */
  readonly caller: Omit<RaftClientOptions, 'group'> & { readonly clock: Clock };
  /** Whether this host has read a map since its start. */
  readonly knowsMap: () => boolean;
  /** See `ShardRuntimeOptions.conversionObstacle`. */
  readonly obstacle: (() => string | undefined) | undefined;
  /** Milliseconds between two attempts. */
  readonly interval: number;
  readonly onTrouble: ((what: string, error: unknown) => void) | undefined;
}

/** Clients of the first group and of the directory. */
interface Clients {
  readonly first: RaftClient;
  readonly directory: RaftClient;
}

/**
 * Bootstraps the directory of a service whose first group has run without shards. The bootstrap record is the present
 * voters of that group with their stores, because the options of a host only tell how the service began.
 *
 * It waits until every voter runs with shards and has the same membership. So all hosts that write a record write the
 * same one, and until then nothing is stored that would keep a host from going back.
 */
export class Conversion {
  readonly #options: ConversionOptions;
  readonly #end = new AbortController();
  #clients: Clients | undefined;
  #running: Promise<void> | undefined;
  #lastFailure: string | undefined;

  constructor(options: ConversionOptions) {
    this.#options = options;
  }

  /** What the conversion waits for, and what to do. Undefined if it needs no operator. */
  get problem(): string | undefined {
    if (this.#lastFailure === undefined || !this.#isNeeded()) return undefined;
    return this.#options.obstacle?.() ?? `the conversion to shards waits: ${this.#lastFailure}`;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { caller, interval, onTrouble } = this.#options;
    while (this.#isNeeded()) {
      try {
        await this.#attempt();
        this.#lastFailure = undefined;
      } catch (error) {
        this.#lastFailure = error instanceof RaftError ? error.message : 'see the log';
        if (this.#isNeeded()) onTrouble?.('the conversion to shards', error);
      }
      await waitFor(caller.clock, interval, this.#end.signal);
    }
    await this.#closeClients();
  }

  #isNeeded(): boolean {
    const { host, knowsMap } = this.#options;
    // Only a host that belongs to a map has a note.
    return !this.#end.signal.aborted && !knowsMap() && host.note === undefined && !hasShardedGroups(host);
  }

  /** The membership of the first group, if this host is a voter and no change is under way. */
  #settledMembership(): MembershipStatus | undefined {
    const { host, first } = this.#options;
    const membership = host.groups.get(groupId(first))?.status().membership;
    if (membership === undefined || !membership.committed || membership.joint) return undefined;
    return votersOf(membership).some(({ id, initialStore }) => id === host.id && initialStore === host.storeId)
      ? membership
      : undefined;
  }

  async #attempt(): Promise<void> {
    const { host, groupOptions, caller } = this.#options;
    const membership = this.#settledMembership();
    if (membership === undefined) return;
    const voters = votersOf(membership);
    const clients = this.#connect();
    const others = caller.endpoints.filter((address) => !voters.some((voter) => voter.address === address));
    const areReady = await Promise.all([
      ...voters.map((voter) => isVoterReady(clients, voter, membership)),
      ...others.map((address) => isOutsideShardedService(clients, address)),
    ]);
    if (areReady.includes(false)) return;
    const { value } = await clients.first.read(encodeShardQuery({ type: 'standing' }));
    // A group that has taken part in a move has a directory, even if no host of it responds.
    if (decodeShardResponse<MoveStatus>(value).value.last > 0) return;
    await this.#checkObstacle();
    if (this.#isNeeded() && this.#settledMembership()?.index === membership.index)
      await createReplica(host, DIRECTORY, groupOptions(DIRECTORY), voters);
  }

  async #checkObstacle(): Promise<void> {
    const { host, first, obstacle } = this.#options;
    if (obstacle === undefined) return;
    // The app looks at the local replica, which may still be replaying its log.
    await host.group(first).read(encodeShardQuery({ type: 'standing' }), { signal: this.#end.signal });
    const reason = obstacle();
    if (reason !== undefined) throw new UnavailableError(reason, 'not_applied');
  }

  #connect(): Clients {
    const { host, caller, first } = this.#options;
    const options = { ...caller, endpoints: [host.address], timeout: SURVEY_TIMEOUT_MS };
    return (this.#clients ??= {
      first: new RaftClient({ ...options, group: first }),
      directory: new RaftClient({ ...options, group: DIRECTORY }),
    });
  }

  async #closeClients(): Promise<void> {
    await Promise.all([this.#clients?.first.close(), this.#clients?.directory.close()]);
  }

  /** Ends the present attempt, and waits for it. */
  async close(): Promise<void> {
    this.#end.abort();
    await Promise.all([this.#closeClients(), this.#running]);
  }
}

/**
 * The groups in which a host should vote while its service has no map yet: the first group serves all keys until then.
 * Undefined if the host is no member of that group, or if there is a map that it has not read since its start.
 */
export function groupsBeforeMap(host: RaftHost, first: string): string[] | undefined {
  if (new HostNote(host).hasSeenMap || host.listGroups().some(({ id }) => isLaterGroup(id))) return undefined;
  const status = host.groups.get(groupId(first))?.status();
  const role = status?.membership.members.find(({ id }) => id === status.id)?.role;
  if (role === undefined) return undefined;
  return role === 'learner' ? [] : [first];
}

function votersOf({ members }: MembershipStatus): MemberOption[] {
  return members
    .filter(({ role }) => role === 'voter')
    .map(({ id, address, store }) => ({ id, address, initialStore: store }));
}

/** @throws {UnavailableError} that names the voter, if an operator has to start or restart it. */
async function isVoterReady(clients: Clients, voter: MemberOption, { index }: MembershipStatus): Promise<boolean> {
  try {
    if (await hasDirectory(clients, voter.address)) return false;
    const { membership } = await clients.first.status(voter.address);
    return membership.index === index && voter.initialStore !== undefined;
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    const problem =
      error instanceof MethodNotFoundError
        ? 'still runs without shards: restart it with them'
        : `does not respond: start it with shards, or remove it (${error.message})`;
    throw new UnavailableError(`${voter.id} ${problem}`, 'not_applied', error);
  }
}

/**
 * Whether no host at this address reports a directory. The options may name hosts of a directory that is elsewhere, or
 * initial members that were removed long ago.
 */
async function isOutsideShardedService(clients: Clients, address: string): Promise<boolean> {
  try {
    return !(await hasDirectory(clients, address));
  } catch (error) {
    if (error instanceof RaftError) return true;
    throw error;
  }
}

/**
 * Whether a host knows of a directory that was bootstrapped.
 * @throws {MethodNotFoundError} if the host runs without shards.
 */
async function hasDirectory({ first, directory }: Clients, address: string): Promise<boolean> {
  if ((await fetchMap(first, address)).epoch > 0) return true;
  try {
    const { term, membership } = await directory.status(address);
    return term > 0 || membership.members.some(({ store }) => store !== undefined);
  } catch (error) {
    if (!lacksGroup(error)) throw error;
    return error.code === 'GROUP_REMOVED';
  }
}
