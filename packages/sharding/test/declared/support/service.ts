import type { DeclaredApp } from '@lolraft/app';
import { expect } from 'chai';
import {
  type HostedShardedApp,
  hostShardedApp,
  type ShardedApp,
  ShardedAppClient,
} from '../../../src/declared/index.js';
import { ShardAdmin } from '../../../src/index.js';
import { MapService } from '../../support/service.js';

/** Hosts of a declared app in one process, on the real clock. Three of them bootstrap the service. */
export class DeclaredService implements AsyncDisposable {
  readonly service = new MapService();
  readonly admin = new ShardAdmin(this.#connection());
  /** What the app has logged. */
  readonly lines: string[] = [];
  /** The end of the service fails unless this is empty. */
  readonly divergences: unknown[] = [];
  readonly #clients: AsyncDisposable[] = [this.admin];

  #connection() {
    return { transport: this.service.network.client(), endpoints: ['mem:h1', 'mem:h2', 'mem:h3'], timeout: 60_000 };
  }

  /** Starts these hosts with this code. A host that runs is stopped first. */
  async deploy<A extends DeclaredApp>(
    sharded: ShardedApp<A>,
    ids = ['h1', 'h2', 'h3'],
    register?: (app: HostedShardedApp<A>) => void,
  ): Promise<this> {
    await Promise.all(ids.map((id) => this.service.stop(id)));
    await Promise.all(
      ids.map(async (id) => {
        const app = hostShardedApp(sharded, { log: (line) => this.lines.push(line) });
        register?.(app);
        await this.service.start([id], { app, log: (line) => this.lines.push(line) });
        this.service.hosts.get(id)?.host.events.on('diverged', (event) => this.divergences.push(event));
      }),
    );
    await this.service.until('the hosts are known', ({ hosts }) => ids.every((id) => id in hosts));
    return this;
  }

  connect<A extends DeclaredApp>(sharded: ShardedApp<A>): ShardedAppClient<A> {
    const client = new ShardedAppClient(sharded, this.#connection());
    this.#clients.push(client);
    return client;
  }

  /** The errors that have stopped a group on a host. */
  failures(): unknown[] {
    const groups = [...this.service.hosts.values()].flatMap(({ host }) => [...host.groups.values()]);
    return groups.flatMap(({ failure }) => failure ?? []);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const client of this.#clients) await client[Symbol.asyncDispose]();
    // A leader compares its replicas before it shuts down.
    await this.service[Symbol.asyncDispose]();
    expect(this.divergences, 'replicas that differ').to.deep.equal([]);
  }
}
