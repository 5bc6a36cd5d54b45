import type { DeclaredApp } from '@lolraft/app';
import type { Clock } from '@lolraft/raft-core';
import { expect } from 'chai';
import {
  type HostedShardedApp,
  hostShardedApp,
  type ShardedApp,
  ShardedAppClient,
} from '../../../src/declared/index.js';
import { ShardAdmin } from '../../../src/index.js';
import { MapService } from '../../support/service.js';

/** Hosts of a declared app in one process. By default, three of them bootstrap the service. */
export class DeclaredService implements AsyncDisposable {
  readonly service: MapService;
  readonly admin: ShardAdmin;
  /** What the app has logged. */
  readonly lines: string[] = [];
  /** The end of the service fails unless this is empty. */
  readonly divergences: unknown[] = [];

  /** @param clock Pass the system clock to wait for tasks or upgrades: the app runs them in real time. */
  constructor(clock?: Clock, ids?: readonly string[]) {
    this.service = new MapService(ids, clock);
    this.admin = this.service.use(new ShardAdmin(this.#connection()));
  }

  #connection() {
    return { ...this.service.connection(), timeout: 60_000 };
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
        this.service.nodes.get(id)?.host.events.on('diverged', (event) => this.divergences.push(event));
      }),
    );
    await this.service.untilMap('the hosts are known', ({ hosts }) => ids.every((id) => id in hosts));
    return this;
  }

  connect<A extends DeclaredApp>(sharded: ShardedApp<A>): ShardedAppClient<A> {
    return this.service.use(new ShardedAppClient(sharded, this.#connection()));
  }

  /** The errors that have stopped a group on a host. */
  failures(): unknown[] {
    const groups = this.service.running.flatMap(({ host }) => [...host.groups.values()]);
    return groups.flatMap(({ failure }) => failure ?? []);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A leader compares its replicas before it shuts down.
    await this.service[Symbol.asyncDispose]();
    expect(this.divergences, 'replicas that differ').to.deep.equal([]);
  }
}
