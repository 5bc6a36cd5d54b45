import { type Answer } from '@lolraft/raft-client';
import { MemoryNetwork, MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { ShardClient, ShardHost, type ShardHostOptions, type ShardMap } from '../../src/index.js';
import { type MapResponse, mapApp, mapCodec, type MapCommand } from './map-app.js';

/** Can be used again after its host has closed it. */
class KeptStorage extends MemoryStorage {
  override async close(): Promise<void> {
    // The next start of the host uses it.
  }
}

/** Hosts of a sharded map in one process, on the real clock. */
export class MapService implements AsyncDisposable {
  readonly network = new MemoryNetwork();
  readonly hosts = new Map<string, ShardHost>();
  readonly errors: string[] = [];
  readonly client: ShardClient;
  readonly #initialMembers: readonly string[];
  readonly #storages = new Map<string, MemoryStorage>();
  readonly #snapshots = new MemorySnapshotBucket();

  constructor(initialMembers: readonly string[] = ['h1', 'h2', 'h3']) {
    this.#initialMembers = initialMembers;
    this.client = new ShardClient({
      transport: this.network.client(),
      endpoints: initialMembers.map((id) => `mem:${id}`),
      timeout: 60_000,
    });
  }

  /** @param ids Default: all initial members. */
  async start(ids: readonly string[] = this.#initialMembers, change: Partial<ShardHostOptions> = {}): Promise<this> {
    await Promise.all(ids.map((id) => this.#start(id, change)));
    return this;
  }

  async #start(id: string, change: Partial<ShardHostOptions>): Promise<void> {
    const host = await ShardHost.start({
      id,
      cluster: { name: 'map', token: '' },
      initial: this.#initialMembers.includes(id) ? 'new' : 'existing',
      members: this.#initialMembers.map((each) => ({ id: each, address: `mem:${each}` })),
      transport: this.network.transport(`mem:${id}`),
      storage: this.#storageOf(id),
      snapshots: new MemorySnapshots({ place: this.#snapshots }),
      clients: this.network.client(),
      app: mapApp,
      times: { interval: 20, removeAfter: 100 },
      onTrouble: (what, error) => this.errors.push(`${id}: ${what}: ${String(error)}`),
      ...change,
    });
    this.hosts.set(id, host);
  }

  /** A restarted host gets its previous storage. */
  #storageOf(id: string): MemoryStorage {
    const storage = this.#storages.get(id) ?? new KeptStorage();
    this.#storages.set(id, storage);
    return storage;
  }

  async stop(id: string): Promise<void> {
    await this.hosts.get(id)?.close();
    this.hosts.delete(id);
  }

  async write(command: MapCommand): Promise<MapResponse> {
    const keys = command.op === 'clear' ? command.range : command.key;
    return mapCodec.response.decode((await this.client.write(keys, mapCodec.command.encode(command))).value);
  }

  async get(key: string): Promise<MapResponse> {
    const response: Answer = await this.client.read(key, mapCodec.query.encode({ key }));
    return mapCodec.answer.decode(response.value);
  }

  /** Waits until the shard map satisfies `holds`. */
  async until(what: string, holds: (map: ShardMap) => boolean): Promise<ShardMap> {
    const deadline = performance.now() + 60_000;
    for (;;) {
      const map = await this.client.map();
      if (holds(map)) return map;
      if (performance.now() > deadline)
        throw new Error(`${what}: not within a minute; ${JSON.stringify(map)}; ${this.errors.slice(-5).join('; ')}`);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close();
    await Promise.all([...this.hosts.values()].map((host) => host.close()));
  }
}
