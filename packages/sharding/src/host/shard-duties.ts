import {
  type ClientTransport,
  type Clock,
  groupId,
  type GroupOptions,
  type MaybePromise,
  type MemberOption,
  type MountedService,
  type RaftHost,
  type RestoreSource,
  systemClock,
} from '@lolraft/raft-core';
import { DirectoryClient } from '../client/directory-client.js';
import { GroupClients } from '../client/group-clients.js';
import { GroupOrders } from '../client/group-orders.js';
import { DIRECTORY, directoryApp } from '../directory/directory-app.js';
import { type Leads, mapService } from '../directory/map-service.js';
import { EMPTY_MAP, isLaterGroup } from '../directory/shard-map.js';
import type { PartedApp } from '../group/parted-app.js';
import { ShardApp } from '../group/shard-app.js';
import { warnings } from '../group/warnings.js';
import type { Key } from '../keys/key-range.js';
import { Conductor, CONDUCTOR_TIMES, type ConductorTimes } from '../moves/conductor.js';
import { Conversion } from './conversion.js';
import { InitialGroups, storedAddresses } from './initial-groups.js';
import { Steward } from './steward.js';

export interface ShardDutyOptions {
  /** As of `RaftHost`: whether this host is one of those that found the service. */
  readonly initial: 'new' | 'existing';
  /**
   * The hosts that found the service, the same list on each: the directory is on all of them, and so is the first group. A host that joins
   * (`initial: 'existing'`) finds the directory by them. Members with stores are the bootstrap record of both groups:
   * a host with `initial: 'new'` writes it, and the others get it from that host.
   */
  readonly members: readonly MemberOption[];
  /** Addresses of any hosts of the service, by which this one finds the directory. Default: those of `members`. */
  readonly endpoints?: readonly string[];
  /** Makes the app of each group that runs here. The host mounts its `services`, if it has any. */
  readonly app: ((group: string) => PartedApp) & { readonly services?: readonly MountedService[] };
  /** Failure domain of this host, such as a rack. By default each host is one. */
  readonly zone?: string;
  /** How many replicas a group is to have: 3. Read when the service is founded. */
  readonly replicas?: number;
  /** The group that begins with all keys: `main`. A store that has run such a group goes on with its state. */
  readonly first?: string;
  /**
   * Keys at which shards are to begin, in order: asked for when the service is founded, once the first group runs here. They are cut one after
   * the other, while the service is used.
   */
  readonly cuts?: (host: RaftHost) => MaybePromise<readonly Key[]>;
  /** State that the first group begins with, if it is founded. */
  readonly restore?: RestoreSource | undefined;
  readonly times?: Partial<ConductorTimes>;
  readonly clock?: Clock;
  /** Told what does not go on, and is tried again. */
  readonly onTrouble?: (what: string, error: unknown) => void;
  /** Gets warnings about the host, such as that it has no snapshot store. Default: `console.warn`. */
  readonly log?: ((line: string) => void) | undefined;
}

export interface HostCallOptions {
  /** How hosts call each other: with the certificates of this transport. */
  readonly clients: ClientTransport;
  /** The token that hosts show each other. If the hosts check who calls, hosts need the role `admin`, by this or by a certificate. */
  readonly credential?: string;
}

/** What a host does while it takes part. */
interface Running {
  readonly host: RaftHost;
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly conductor: Conductor;
  readonly steward: Steward;
  readonly conversion: Conversion;
  readonly stopListening: () => void;
}

/**
 * Makes any `RaftHost` one of a sharded service. Start it without groups, and with `storedGroups` and `services` of this object. Then `begin`
 * runs the groups that the map of shards places on it, and lets it take its turn in carrying out moves.
 */
export class ShardDuties implements AsyncDisposable {
  /** With what a group of the service starts. */
  readonly storedGroups: (group: string) => GroupOptions;
  readonly services: readonly MountedService[];
  readonly #options: ShardDutyOptions;
  #running: Running | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ShardDutyOptions) {
    this.#options = options;
    this.storedGroups = (group) =>
      group === DIRECTORY
        ? { app: directoryApp() }
        : {
            app: new ShardApp(options.app(group), { begins: isLaterGroup(group) ? 'with nothing' : 'with everything' }),
          };
    this.services = [
      mapService(
        () => this.#running?.directory.known ?? EMPTY_MAP,
        () => leadsOf(this.#running?.host),
      ),
      ...(options.app.services ?? []),
    ];
  }

  /** The map of shards. Undefined until `begin`. */
  get directory(): DirectoryClient | undefined {
    return this.#running?.directory;
  }

  /** Resolves when the host takes part. Groups that are new to it follow. @throws {RaftError} Close the host then. */
  async begin(host: RaftHost, { clients: transport, credential }: HostCallOptions): Promise<DirectoryClient> {
    const { initial, members, clock = systemClock(), times = {}, onTrouble, zone, cuts, restore } = this.#options;
    const { first = 'main', replicas = 3, endpoints = members.map(({ address }) => address) } = this.#options;
    const warn = warnings(this.#options);
    if (!host.hasSnapshotStore)
      warn(
        'snapshots',
        `${host.id} has no snapshot store, so ITS LOGS GROW UNTIL THE DISK IS FULL. ` +
          'Give the host the option `snapshots`, such as a FsSnapshots of @lolraft/snapshot-fs.',
      );
    const initialGroups = { host, initial, members, first, restore, groupOptions: this.storedGroups, warn, onTrouble };
    const stopListening = await new InitialGroups(initialGroups).create();
    const caller = { transport, clock, ...(credential === undefined ? undefined : { credential }) };
    const addresses = [...new Set([...endpoints, ...storedAddresses(host, first)])];
    const directory = new DirectoryClient({ ...caller, endpoints: addresses });
    const conversion = new Conversion({
      ...initialGroups,
      caller: { ...caller, endpoints },
      knowsMap: () => directory.known.epoch > 0,
      interval: times.interval ?? CONDUCTOR_TIMES.interval,
    });
    const groups = new GroupClients(caller);
    const common = { directory, clock, times, ...(onTrouble === undefined ? undefined : { onTrouble }) };
    const conductor = new Conductor({
      ...common,
      groups,
      isActive: () => host.groups.get(groupId(DIRECTORY))?.consensusState.role === 'leader',
    });
    const steward = new Steward({
      ...common,
      host,
      groupOptions: this.storedGroups,
      standing: (map, group) => new GroupOrders(groups, map).standing(group),
      founding: {
        ...{ group: first, directory: DIRECTORY, replicas },
        ...(cuts === undefined ? undefined : { cuts: () => cuts(host) }),
      },
      ...(zone === undefined ? undefined : { zone }),
    });
    this.#running = { host, directory, groups, conductor, steward, conversion, stopListening };
    conversion.start();
    conductor.start();
    steward.start();
    return directory;
  }

  /** Ends everything that it began, before the host closes. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#running === undefined) return;
    const { directory, groups, conductor, steward, conversion, stopListening } = this.#running;
    stopListening();
    // Calls that are under way end with the clients.
    const ends = [conductor.close(), steward.close(), conversion.close()];
    await Promise.all([groups.close(), directory.close()]);
    await Promise.all(ends);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function leadsOf(host: RaftHost | undefined): Leads {
  const led = [...(host?.groups.values() ?? [])].filter(({ consensusState }) => consensusState.role === 'leader');
  const prioritized = led.filter(({ consensusState: { configuration } }) =>
    configuration.voters.some(({ priority = 0 }) => priority > 0),
  );
  return { groups: led.map(({ id }) => id), prioritized: prioritized.map(({ id }) => id) };
}
