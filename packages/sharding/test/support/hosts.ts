import {
  groupId,
  type GroupOptions,
  type MemberOption,
  type RaftGroup,
  RaftHost,
  requireClusterVersion,
  type VersionRange,
} from '@lolraft/raft-core';
import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults } from '@lolraft/tool-cluster-kit';
import {
  type DirectoryClient,
  type ServiceHealth,
  ShardAdmin,
  ShardClient,
  ShardRuntime,
  type ShardRuntimeOptions,
  type ShardMap,
} from '../../src/index.js';
import { directoryCodec } from '../../src/directory/directory-app.js';
import { decodeOrder } from '../../src/group/orders.js';
import { type MapResponse, mapApp, mapCodec } from './map-app.js';

/** Hosts with this build act like those of 0.4.0 in a service at cluster version 1, whose map has no stores or id. */
export const RELEASED = { min: 1, max: 10, floor: 1 };

/** Makes a leader refuse later changes of the map, and fragments of large keys. */
function withVersionCheck(group: string, options: GroupOptions): GroupOptions {
  const validate = options.app.validate?.bind(options.app);
  options.app.validate = (payload, info) => {
    const type = group === 'directory' ? directoryCodec.command.decode(payload).type : decodeOrder(payload)?.order.type;
    if (type === 'withStores' || type === 'identify' || type === 'fragment')
      requireClusterVersion(5, info.clusterVersion, type);
    validate?.(payload, info);
  };
  return options;
}

function omitStores(directory: DirectoryClient): void {
  const change = directory.change.bind(directory);
  directory.change = (each) => change(each.type === 'withStores' && each.change.type === 'found' ? each.change : each);
}

export interface StartOptions extends Partial<ShardRuntimeOptions> {
  readonly build?: VersionRange;
  /** The version that `init` has chosen. */
  readonly initialVersion?: number;
  /** Milliseconds for which an empty host listens for an older service. */
  readonly redialTime?: number;
  /** Whether the host runs only the first group, as in a service that has no shards yet. */
  readonly withoutShards?: boolean;
  /**
   * Whether the host lacks the recovery service, like a released build. Then no other host can notify it that its map
   * is a second one.
   */
  readonly withoutRecovery?: boolean;
  readonly maxEntryBytes?: number;
  /** The id that the host runs with, if that is not the name of its address and its directory. */
  readonly id?: string;
  /** Called before the shard runtime starts. */
  readonly prepare?: (host: RaftHost) => void;
  /** The host listens, but the shard runtime starts only when this resolves. */
  readonly beginsAfter?: Promise<void>;
}

interface Node {
  readonly host: RaftHost;
  readonly runtime: ShardRuntime;
}

/** Hosts of a sharded map, each a `RaftHost` with `ShardRuntime`, whose directories can be lost. */
export class Hosts extends MemoryCluster<Node, StartOptions> {
  protected override readonly waitTimeout = 30_000;
  readonly warnings: string[] = [];
  readonly #caller = { ...this.connection('h1', 'h2', 'h3', 'h4', 'h5'), timeout: 30_000 };
  readonly admin = this.use(new ShardAdmin(this.#caller));
  readonly #client = this.use(new ShardClient(this.#caller));
  readonly #errors: string[] = [];
  readonly #snapshots = new MemorySnapshotBucket();
  readonly #defaults: StartOptions;

  constructor(ids: readonly string[], defaults: StartOptions = {}) {
    super({ name: 'map', ids });
    this.#defaults = defaults;
  }

  override async startNode(id: string, overrides?: StartOptions): Promise<Node> {
    const { prepare, beginsAfter, ...options } = { ...this.#defaults, ...overrides };
    const node = await super.startNode(id, options);
    // Released builds keep no note.
    if (options.build === RELEASED) node.host.writeNote = () => Promise.resolve();
    prepare?.(node.host);
    if (beginsAfter !== undefined) await beginsAfter;
    if (options.withoutShards === true) return node;
    const directory = await node.runtime.begin(node.host, { clients: this.network.client() });
    if (options.build === RELEASED) omitStores(directory);
    return node;
  }

  protected async createNode(defaults: NodeDefaults, overrides: StartOptions = {}) {
    const { build, initialVersion = build === RELEASED ? 1 : undefined, redialTime, ...options } = overrides;
    const { id, transport, clock } = defaults;
    const { withoutShards = false, withoutRecovery = false, maxEntryBytes, id: hostId = id, ...given } = options;
    const { members = this.members, initial = members.some((m) => m.id === id) ? 'new' : 'existing' } = given;
    const runtime = new ShardRuntime({
      ...{ initial, members, clock, app: mapApp, times: { interval: 50, removeAfter: 50, spreadLeaders: Infinity } },
      ...(initial === 'existing' && { endpoints: this.#caller.endpoints }),
      onTrouble: (what, error) => this.#errors.push(`${id}: ${what}: ${String(error)}`),
      log: (line) => this.warnings.push(line),
      ...given,
    });
    const { storedGroups } = runtime;
    if (build === RELEASED)
      Object.assign(runtime, {
        storedGroups: (group: string) => withVersionCheck(group, storedGroups(group)),
      });
    Object.assign(transport, { capabilities: { ...transport.capabilities, redialTime } });
    const host = await RaftHost.start(
      {
        ...{ ...defaults, id: hostId, initial, members, groups: {} },
        cluster: { ...defaults.cluster, initialVersion },
        snapshots: new MemorySnapshots({ place: this.#snapshots }),
        consensus: { heartbeatInterval: 50, electionTimeoutMin: 150, electionTimeoutMax: 300 },
        storedGroups: runtime.storedGroups,
        ...(maxEntryBytes !== undefined && { limits: { maxEntryBytes } }),
        services: withoutShards
          ? []
          : runtime.services.filter(({ name }) => !withoutRecovery || !name.endsWith('Recovery')),
        ...(withoutShards && { groups: { main: runtime.storedGroups('main') } }),
      },
      build,
    );
    return { host, runtime };
  }

  protected override closeNode({ host, runtime }: Node): Promise<unknown> {
    return Promise.all([runtime.close(), host.close()]);
  }

  async storeOf(id: string): Promise<string> {
    return (await (await this.world.open(id)).load()).store;
  }

  /** The initial members with their present stores. */
  record(): Promise<MemberOption[]> {
    return Promise.all(
      this.members.map(async (member) => ({ ...member, initialStore: await this.storeOf(member.id) })),
    );
  }

  replica(id: string, group: string): RaftGroup | undefined {
    return this.nodes.get(id)?.host.groups.get(groupId(group));
  }

  hasNote(id: string): boolean {
    return this.nodes.get(id)?.host.note !== undefined;
  }

  async put(key: string, value: string): Promise<void> {
    await this.#client.write(key, mapCodec.command.encode({ op: 'put', key, value }));
  }

  async get(key: string): Promise<MapResponse> {
    return mapCodec.answer.decode((await this.#client.read(key, mapCodec.query.encode({ key }))).value);
  }

  /** Splits at `key`, and returns the new group. */
  async split(key: string, hosts: readonly string[]): Promise<string> {
    await this.untilMap('has the hosts', (map) => hosts.every((id) => id in map.hosts));
    const { shards } = await this.admin.split(key, { hosts, timeout: 30_000 });
    return shards.find(({ from }) => from === key)?.group ?? '';
  }

  async place(group: string, hosts: readonly string[]): Promise<void> {
    await this.untilMap('has the hosts', (map) => hosts.every((id) => id in map.hosts));
    const [running] = this.nodes.values();
    await running?.runtime.directory?.change({ type: 'place', group, hosts });
    await this.untilMap(`has placed ${group}`, ({ groups }) => groups[group]?.wanted === undefined);
  }

  /** Waits until nothing moves, and each group has this many working voters. */
  untilHealthy(replicas = 3, holds: (health: ServiceHealth) => boolean = () => true): Promise<ServiceHealth> {
    let last: unknown;
    const healthy = this.until(async () => {
      const health = await this.admin.health().catch((error: unknown) => void (last = String(error)));
      last = health ?? last;
      const isAtRest = health?.moves.length === 0 && Object.values(health.map.groups).every(({ wanted }) => !wanted);
      const isHealthy = health?.groups.every(({ state, live }) => state === 'healthy' && live.length === replicas);
      return isAtRest && isHealthy === true && health.map.policy !== undefined && holds(health) && health;
    }, 'the service is healthy');
    return healthy.catch((error: unknown) => {
      throw new Error(`${String(error)}: ${JSON.stringify(last)}; ${this.#errors.slice(-6).join('; ')}`);
    });
  }

  directory(id: string): DirectoryClient {
    const directory = this.nodes.get(id)?.runtime.directory;
    if (directory === undefined) throw new Error(`${id} is down`);
    return directory;
  }

  host(id: string): RaftHost | undefined {
    return this.nodes.get(id)?.host;
  }

  duties(id: string): ShardRuntime | undefined {
    return this.nodes.get(id)?.runtime;
  }

  untilMap(what: string, holds: (map: ShardMap) => boolean): Promise<ShardMap> {
    return this.until(async () => {
      const map = await this.admin.map();
      return holds(map) && map;
    }, `the map ${what}`);
  }
}
