import type { AppStatus } from '@lolraft/app';
import type { Replica } from '@lolraft/app/internal';
import type { ShardableApp, ShardAdmin } from '@lolraft/sharding';
import { connect, start } from 'lolraft';
import { type ReadyNode, Rollout } from '../changes/rollout.js';
import { Cluster, type Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { Owners } from '../world/owners.js';
import { probes } from '../world/probes.js';
import { runAsReleased } from '../world/released.js';
import { create } from '../world/runbooks.js';
import { attempt, type World } from '../world/world.js';
import { appOf, type Build, type Reading, type Write } from './app.js';

/** The highest format of a message that 0.4.0 reads. The format is the third byte. */
const RELEASED_FORMAT = 4;

export interface Host extends ReadyNode {
  /** The replicas of the groups that run on this host. */
  readonly replicas: () => Replica[];
}

/** What a client and a host have in common. */
export interface Calls {
  readonly commands: Record<'add' | 'markMailed' | 'pad', (input: object, options?: object) => Promise<string>>;
  readonly queries: { read(input: object, options?: object): Promise<Reading> };
  readonly admin: ShardAdmin;
  status(): Promise<AppStatus>;
  close(): Promise<void>;
}

/** The hosts of a sharded service, each with its own build, and a client of it. A restore replaces both. */
export class Hosts extends Rollout<Build, Host> {
  cluster: Cluster<Host>;
  client: Calls;
  /** Whether replicas may raise an alarm. */
  mayDiffer = false;
  /** Called whenever a replica has imported a piece of a move. */
  onImport: (() => void) | undefined;
  #owners = this.#newOwners();

  constructor(world: World, size: number, first: Build) {
    super(world);
    this.releases.push(first);
    world.latency = world.random.pick([5, 20]);
    const network = { delayMax: world.latency, dialMin: 20, dialMax: 200 };
    this.cluster = new Cluster(world, { name: 'ledger', size, bootstrap: 'auto', network }, this.#launch);
    this.members = this.cluster.ids;
    this.client = this.#connect();
  }

  /** Waits until the condition holds for the running replicas of each shard. A group without keys does not count. */
  untilEachShard(what: string, holds: (replicas: Replica[]) => boolean): Promise<void> {
    return this.world.until(what, async () => {
      const map = await attempt(this.client.admin.map());
      const replicas = this.cluster.running.flatMap((host) => host.replicas());
      return map?.shards.every(({ group }) => holds(replicas.filter(({ host }) => host?.group === group))) === true;
    });
  }

  /** Loses all hosts, and restores the file on three new ones that run the newest release. */
  async restore(file: string): Promise<void> {
    const { world, cluster: lost } = this;
    await this.client.close();
    lost.destroy();
    this.builds.clear();
    this.#owners = this.#newOwners();
    this.cluster = new Cluster(world, { ...lost.settings, size: 3, restore: file }, this.#launch);
    this.members = this.cluster.ids;
    this.client = this.#connect();
    await create(this.cluster);
    this.cluster.settings = { ...this.cluster.settings, restore: undefined };
    world.count('restore');
  }

  #newOwners(): Owners {
    return new Owners((message) => this.world.fail(message));
  }

  /** Connects a client that keeps the first build, like one that is never redeployed. */
  #connect(): Calls {
    const { world, cluster, releases } = this;
    const app = appOf(releases[0] as Build, (message) => world.fail(message));
    return connect(app, cluster.endpoints, { log: (line: string) => world.log(line) }) as unknown as Calls;
  }

  readonly #launch: Launch<Host> = async (settings) => {
    const { world } = this;
    const { process } = settings;
    const { id } = process.machine;
    const build = this.builds.get(id) ?? this.newest;
    this.builds.set(id, build);
    if (build.isReleased) runAsReleased();
    const replicas: Replica[] = [];
    probes.set(process, {
      replica: (replica) => {
        replicas.push(replica);
        this.#checkSwitch(replica);
      },
      shard: (app, shardable) => {
        this.#owners.watch(app);
        this.#watchPieces(shardable, replicas.at(-1));
      },
    });
    const node = await start({
      ...startOptions(settings),
      app: appOf(build, (message) => world.fail(message)),
      shards: { splitAt: ['m'] },
      services: (host) => {
        host.events.on('diverged', ({ message }) =>
          this.mayDiffer ? world.count('alarm') : world.fail(`alarm: ${message}`),
        );
        return [];
      },
    });
    const { commands } = node as unknown as Calls;
    node.handle('mail', (write) => commands.markMailed(write as Write), { attempts: Infinity });
    return {
      process,
      host: node.host,
      replicas: () => replicas.filter(({ host }) => host?.signal.aborted === false),
      isReady: () => process.peek(() => node.health().ready),
      close: () => node.close(),
    };
  };

  /** No group ends its log of calls while any host has 0.4.0, or at another version than the newest release's. */
  #checkSwitch({ machine }: Replica): void {
    const { world } = this;
    const apply = machine.apply.bind(machine);
    machine.apply = (command) => {
      const before = machine.meta.manifest && machine.mode;
      const response = apply(command);
      if (before !== 'calls' || machine.mode !== 'changes') return response;
      const { lastVersion = 1 } = machine.meta.manifest ?? {};
      const [released] = [...this.builds].find(([, { isReleased }]) => isReleased) ?? [];
      if (released !== undefined) world.fail(`early switch: a group logs changes while ${released} has 0.4.0`);
      if (lastVersion !== this.newest.version)
        world.fail(`wrong version: a group switches at version ${lastVersion}, and not all hosts have had that`);
      world.count('switch');
      return response;
    };
  }

  #watchPieces(app: ShardableApp, replica: Replica | undefined): void {
    const importKeys = app.importKeys.bind(app);
    const watched: Pick<ShardableApp, 'importKeys'> = {
      importKeys: (range, bytes, context) => {
        importKeys(range, bytes, context);
        if (bytes === undefined) return;
        if ((replica?.machine.meta.migrations?.length ?? 0) > 0 && (bytes[2] ?? 0) <= RELEASED_FORMAT)
          this.world.fail('old format: 0.4.0 would import a piece of a migrated group, and ignore its migrations');
        this.onImport?.();
      },
    };
    Object.assign(app, watched);
  }
}
