import type { DeclaredApp } from '@lolraft/app';
import type { Clock } from '@lolraft/raft-core';
import { expect } from 'chai';
import {
  type HostedShardedApp,
  hostShardedApp,
  type ShardedApp,
  ShardedAppClient,
} from '../../../src/declared/index.js';
import { ShardAdmin, type ShardHostOptions } from '../../../src/index.js';
import { MapService } from '../../support/service.js';

/** Hosts of a declared app in one process. By default, three of them bootstrap the service. */
export class DeclaredService implements AsyncDisposable {
  readonly service: MapService;
  readonly admin: ShardAdmin;
  /** What the app has logged. */
  readonly lines: string[] = [];
  /** The code that each host runs. */
  readonly apps = new Map<string, Pick<HostedShardedApp<DeclaredApp>, 'localReport'>>();
  /** The divergences of replicas. Disposing of the service fails unless this list is empty. */
  readonly divergences: unknown[] = [];

  /** The options of the hosts that start from now on. */
  options: Partial<ShardHostOptions> = {};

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
        this.apps.set(id, app);
        register?.(app);
        await this.service.start([id], { ...this.options, app, log: (line) => this.lines.push(line) });
        this.service.nodes.get(id)?.host.events.on('diverged', (event) => this.divergences.push(event));
      }),
    );
    await this.service.untilMap('the hosts are known', ({ hosts }) => ids.every((id) => id in hosts));
    return this;
  }

  connect<A extends DeclaredApp>(sharded: ShardedApp<A>): ShardedAppClient<A> {
    return this.service.use(new ShardedAppClient(sharded, this.#connection()));
  }

  /** The cluster versions of all replicas. */
  clusterVersions(): number[] {
    const groups = this.service.running.flatMap(({ host }) => [...host.groups.values()]);
    return [...new Set(groups.map((group) => group.status().clusterVersion))].sort();
  }

  /** Waits until all shards log changes. */
  async untilSwitched(): Promise<void> {
    const reports = () => this.service.running.map(({ id }) => this.apps.get(id)?.localReport());
    await this.service.untilMap('the version is final', ({ lastVersion }) => lastVersion?.isFinal === true);
    await this.service.until(() => reports().every((report) => report?.switchProblem === undefined), 'the switch');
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
