import { type Answer } from '@lolraft/raft-client';
import type { Clock } from '@lolraft/raft-core';
import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults } from '@lolraft/tool-cluster-kit';
import { ShardClient, ShardHost, type ShardHostOptions, type ShardMap } from '../../src/index.js';
import { type MapResponse, mapApp, mapCodec, type MapCommand } from './map-app.js';

/** Hosts of a sharded map, each a `ShardHost`. */
export class MapService extends MemoryCluster<ShardHost, Partial<ShardHostOptions>> {
  protected override readonly waitTimeout = 60_000;
  readonly errors: string[] = [];
  readonly client = this.use(new ShardClient({ ...this.connection(), timeout: 60_000 }));
  readonly #snapshots = new MemorySnapshotBucket();

  constructor(ids: readonly string[] = ['h1', 'h2', 'h3'], clock?: Clock) {
    super({ name: 'map', ids, clock });
  }

  protected createNode(defaults: NodeDefaults, options?: Partial<ShardHostOptions>): Promise<ShardHost> {
    return ShardHost.start({
      ...defaults,
      snapshots: new MemorySnapshots({ place: this.#snapshots }),
      clients: this.network.client(),
      app: mapApp,
      times: { interval: 50, removeAfter: 100 },
      onTrouble: (what, error) => this.errors.push(`${defaults.id}: ${what}: ${String(error)}`),
      ...options,
    });
  }

  protected override closeNode(host: ShardHost): Promise<void> {
    return host.close();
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
  untilMap(what: string, holds: (map: ShardMap) => boolean): Promise<ShardMap> {
    let map: ShardMap | undefined;
    return this.until(
      async () => holds((map = await this.client.map())) && map,
      () => `${what}; ${JSON.stringify(map)}; ${this.errors.slice(-5).join('; ')}`,
    );
  }
}
