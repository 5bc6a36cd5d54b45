import {
  BUILD_VERSIONS,
  groupId,
  type MemberOption,
  type RaftGroup,
  RaftHost,
  type VersionRange,
} from '@lolraft/raft-core';
import { MemoryNetwork, MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import {
  type DirectoryClient,
  type ServiceHealth,
  ShardAdmin,
  ShardClient,
  ShardRuntime,
  type ShardRuntimeOptions,
  type ShardMap,
} from '../../src/index.js';
import { type MapResponse, mapApp, mapCodec } from './map-app.js';

/** The cluster versions of the released builds: their maps have no stores. */
export const RELEASED: VersionRange = { min: 1, max: 3 };

class KeptStorage extends MemoryStorage {
  override async close(): Promise<void> {
    // The next start of the host uses it.
  }
}

export interface StartOptions extends Partial<ShardRuntimeOptions> {
  readonly build?: VersionRange;
  /** Milliseconds for which an empty host listens for an older service. */
  readonly redialTime?: number;
  /** Runs only the first group, as a service does that has no shards yet. */
  readonly withoutShards?: boolean;
  /** Has no recovery service, as a released build. So no other host can tell it that its map is a second one. */
  readonly withoutRecovery?: boolean;
  readonly maxEntryBytes?: number;
  /** The id that the host runs with, if that is not the name of its address and its directory. */
  readonly id?: string;
  /** Called before the shard runtime starts. */
  readonly prepare?: (host: RaftHost) => void;
}

/** Hosts of a sharded map, each a `RaftHost` with `ShardRuntime`, whose directories can be lost. */
export class Hosts implements AsyncDisposable {
  readonly network = new MemoryNetwork();
  readonly warnings: string[] = [];
  readonly admin: ShardAdmin;
  readonly #errors: string[] = [];
  readonly #client: ShardClient;
  readonly #members: readonly MemberOption[];
  readonly #endpoints = ['h1', 'h2', 'h3', 'h4', 'h5'].map((id) => `mem:${id}`);
  readonly #running = new Map<string, { readonly host: RaftHost; readonly duties: ShardRuntime }>();
  readonly #storages = new Map<string, MemoryStorage>();
  readonly #snapshots = new MemorySnapshotBucket();
  readonly #defaults: StartOptions;

  constructor(members: readonly string[], defaults: StartOptions = {}) {
    this.#members = members.map((id) => ({ id, address: `mem:${id}` }));
    this.#defaults = defaults;
    const caller = { transport: this.network.client(), endpoints: this.#endpoints, timeout: 30_000 };
    this.admin = new ShardAdmin(caller);
    this.#client = new ShardClient(caller);
  }

  /** By default, initial members bootstrap automatically, and other hosts join. */
  async start(ids: readonly string[], options: StartOptions = {}): Promise<void> {
    await Promise.all(ids.map((id) => this.#start(id, { ...this.#defaults, ...options })));
  }

  async #start(id: string, { build = BUILD_VERSIONS, redialTime, prepare, ...options }: StartOptions): Promise<void> {
    const { withoutShards = false, withoutRecovery = false, maxEntryBytes, id: hostId = id, ...given } = options;
    const { members = this.#members, initial = members.some((m) => m.id === id) ? 'new' : 'existing' } = given;
    const runtime = new ShardRuntime({
      ...{ initial, members, app: mapApp, times: { interval: 10, removeAfter: 50, spreadLeaders: Infinity } },
      ...(initial === 'existing' && { endpoints: this.#endpoints }),
      onTrouble: (what, error) => this.#errors.push(`${id}: ${what}: ${String(error)}`),
      log: (line) => this.warnings.push(line),
      ...given,
    });
    const transport = this.network.transport(`mem:${id}`);
    Object.assign(transport, { capabilities: { ...transport.capabilities, redialTime } });
    const host = await RaftHost.start(
      {
        ...{ id: hostId, initial, members, cluster: { name: 'map', token: '' }, transport, groups: {} },
        storage: this.#storageOf(id),
        snapshots: new MemorySnapshots({ place: this.#snapshots }),
        consensus: { heartbeatInterval: 30, electionTimeoutMin: 150, electionTimeoutMax: 300 },
        storedGroups: runtime.storedGroups,
        ...(maxEntryBytes !== undefined && { limits: { maxEntryBytes } }),
        services: withoutShards
          ? []
          : runtime.services.filter(({ name }) => !withoutRecovery || !name.endsWith('Recovery')),
        ...(withoutShards && { groups: { main: runtime.storedGroups('main') } }),
      },
      build,
    );
    this.#running.set(id, { host, duties: runtime });
    // Released builds keep no note.
    if (build === RELEASED) host.writeNote = () => Promise.resolve();
    prepare?.(host);
    if (!withoutShards) await runtime.begin(host, { clients: this.network.client() });
  }

  #storageOf(id: string): MemoryStorage {
    const storage = this.#storages.get(id) ?? new KeptStorage();
    this.#storages.set(id, storage);
    return storage;
  }

  async storeOf(id: string): Promise<string> {
    return (await this.#storageOf(id).load()).store;
  }

  /** The initial members with their present stores. */
  record(): Promise<MemberOption[]> {
    return Promise.all(
      this.#members.map(async (member) => ({ ...member, initialStore: await this.storeOf(member.id) })),
    );
  }

  async stop(...ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      const running = this.#running.get(id);
      this.#running.delete(id);
      await Promise.all([running?.duties.close(), running?.host.close()]);
    }
  }

  async wipe(id: string): Promise<void> {
    await this.stop(id);
    this.#storages.delete(id);
  }

  replica(id: string, group: string): RaftGroup | undefined {
    return this.#running.get(id)?.host.groups.get(groupId(group));
  }

  hasNote(id: string): boolean {
    return this.#running.get(id)?.host.note !== undefined;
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
    const [running] = this.#running.values();
    await running?.duties.directory?.change({ type: 'place', group, hosts });
    await this.untilMap(`has placed ${group}`, ({ groups }) => groups[group]?.wanted === undefined);
  }

  /** Waits until nothing moves, and each group has this many working voters. */
  untilHealthy(replicas = 3, holds: (health: ServiceHealth) => boolean = () => true): Promise<ServiceHealth> {
    let last: unknown;
    const healthy = until('the service is healthy', async () => {
      const health = await this.admin.health().catch((error: unknown) => void (last = String(error)));
      last = health ?? last;
      const isAtRest = health?.moves.length === 0 && Object.values(health.map.groups).every(({ wanted }) => !wanted);
      const isHealthy = health?.groups.every(({ state, live }) => state === 'healthy' && live.length === replicas);
      return isAtRest && isHealthy === true && health.map.policy !== undefined && holds(health) && health;
    });
    return healthy.catch((error: unknown) => {
      throw new Error(`${String(error)}: ${JSON.stringify(last)}; ${this.#errors.slice(-6).join('; ')}`);
    });
  }

  directory(id: string): DirectoryClient {
    const directory = this.#running.get(id)?.duties.directory;
    if (directory === undefined) throw new Error(`${id} is down`);
    return directory;
  }

  host(id: string): RaftHost | undefined {
    return this.#running.get(id)?.host;
  }

  duties(id: string): ShardRuntime | undefined {
    return this.#running.get(id)?.duties;
  }

  untilMap(what: string, holds: (map: ShardMap) => boolean): Promise<ShardMap> {
    return until(`the map ${what}`, async () => {
      const map = await this.admin.map();
      return holds(map) && map;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.admin.close(), this.#client.close()]);
    await this.stop(...this.#running.keys());
  }
}

export async function until<T>(
  what: string,
  find: () => T | false | undefined | Promise<T | false | undefined>,
): Promise<T> {
  const deadline = performance.now() + 30_000;
  for (;;) {
    const found = await find();
    if (found !== undefined && found !== false) return found;
    if (performance.now() > deadline) throw new Error(`not within 30 s: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
