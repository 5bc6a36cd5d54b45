import { decodeResult, encode, encodeMessage, type Replica } from '@lolraft/app/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { connect, start } from 'lolraft';
import { Cluster, type Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { probes } from '../world/probes.js';
import { runAsReleased } from '../world/released.js';
import { DAY, Violation, type World } from '../world/world.js';
import { appOf, type Build, MAX_ENTRY_BYTES, type Row, upTo } from './app.js';
import { Blocking } from './blocking.js';
import { History } from './history.js';
import { beginsWithCalls, type Member, Rollout } from './rollout.js';
import { type Calls, User } from './user.js';

export interface Node extends Member {
  readonly build: Build;
  readonly user: User;
}

const ALL_ROWS = encodeMessage(
  { type: 'query', app: 'chain', cluster: 'chain', version: 1, name: 'all' },
  encode(undefined, String),
);
/** A part of the log line that shows each situation. */
const LOGGED = {
  'waiting task': 'keep it until they have run',
  'failed migration': 'Nothing has changed',
  'unfinished migrations': 'have ended with their process',
  'unmerged branch': 'deploy a build that has both',
};

interface FleetOptions {
  /** If a service is set, the cluster also begins with a log of changes. */
  readonly service?: 'sqlite';
  /** Whether the scenario makes replicas differ. */
  readonly hasAlarms?: boolean;
}

/** A cluster whose nodes each have their own build, and call the app as a web server would. */
export class Fleet extends Rollout<Build, Node> {
  readonly inSqlite: boolean;
  readonly blocking: Blocking;
  cluster: Cluster<Node>;
  history: History;
  hasLoad = true;
  readonly #hasAlarms: boolean;

  constructor(world: World, { service, hasAlarms = false }: FleetOptions = {}) {
    super(world);
    this.#hasAlarms = hasAlarms;
    const { random } = world;
    this.inSqlite = (service ?? world.choose('service', ['memory', 'sqlite'])) === 'sqlite';
    this.history = new History(world);
    this.blocking = new Blocking(world);
    const logsCalls = service === undefined && beginsWithCalls(world, 0.15);
    const migrations = logsCalls ? [] : random.pick([[], ['field']]);
    this.releases.push({ program: logsCalls ? 'released' : 'edited', commands: 0, fields: 0, migrations });
    world.latency = random.pick([1, 20]);
    const network = { delayMax: world.latency, loss: random.pick([0, 0, 0.01]), dialMin: 20, dialMax: 200 };
    const backup = random.chance(0.35) ? { every: DAY, keep: 100 } : undefined;
    this.cluster = new Cluster(world, { name: 'chain', size: 3, bootstrap: 'auto', network, backup }, this.launch);
    this.members = this.cluster.ids;
  }

  get hasPriority(): boolean {
    const voters = this.cluster.running.flatMap(({ group }) => group.consensusState.configuration.voters);
    return voters.some(({ priority = 0 }) => priority > 0);
  }

  readonly launch: Launch<Node> = async (settings) => {
    const { world, history, inSqlite } = this;
    const { random } = world;
    const { process } = settings;
    const { id } = process.machine;
    const build = this.builds.get(id) ?? this.newest;
    this.builds.set(id, build);
    if (build.program === 'released') runAsReleased();
    const replicas: Replica[] = [];
    const { onNotice, onRun } = this.blocking.attach(history);
    probes.set(process, {
      notice: onNotice,
      replica: (replica) => {
        replicas.push(replica);
        history.attach(replica);
        this.followCalls(replica);
      },
    });
    const options = startOptions(settings);
    const isSmall = random.chance(0.3);
    const node = await start({
      ...options,
      app: appOf(build, inSqlite, (message) => world.fail(message), onRun),
      sqlite: inSqlite ? SQLITE_BINDING : undefined,
      attemptTimeout: random.pick([100, 2_000]),
      limits: { maxEntryBytes: MAX_ENTRY_BYTES, ...(isSmall && { maxPendingWrites: 6, maxApplyBytes: 1_000 }) },
      consensus: { ...options.consensus, ...(isSmall && { maxUncommittedBytes: 2_048 }) },
      log: (line) => {
        settings.log(line);
        for (const [what, text] of Object.entries(LOGGED)) if (line.includes(text)) world.count(what);
        if (line.includes('the deploy has failed')) world.fail(line);
      },
      services: ({ host }) => {
        host.events.on('diverged', ({ message }) => this.#hasAlarms || world.fail(`alarm: ${message}`));
        host.events.on('writeFailed', ({ code }) => code === 'OVERLOADED' && world.count('overloaded'));
        host.events.on('state', ({ role, term }) => role === 'leader' && settings.log(`leads term ${term}`));
        return [];
      },
    });
    for (const number of upTo(build.commands))
      node.handle(`effect${number}`, (token) => {
        history.checkCommitted('handler', token as string);
        history.handled.add(token as string);
      });
    const user = new User(world, history, node as unknown as Calls, build);
    world.spawn(this.#load(user));
    if (random.chance(0.3)) world.spawn(user.watch());
    const { host } = node.raft;
    const isReady = (): boolean => process.peek(() => node.health().ready);
    const group = host.group(DEFAULT_GROUP);
    return {
      id,
      process,
      host,
      group,
      replica: replicas[0] as Replica,
      build,
      user,
      isReady,
      close: () => node.close(),
    };
  };

  /** Sends bursts of calls without waiting for readiness, because an unready node must be safe too. */
  async #load(user: User): Promise<void> {
    const { world } = this;
    for (;;) {
      await world.sleep(world.random.between(0, world.random.pick([300, 12_000])));
      if (this.hasLoad) await user.burst(world.random.pick([1, 2]));
    }
  }

  /** A remote client in the calling process. */
  connect(build: Build): User {
    const { world, cluster, history, inSqlite } = this;
    const app = appOf(build, inSqlite, (message) => world.fail(message));
    const client = connect(app, cluster.endpoints, { log: (line: string) => world.log(line) });
    return new User(world, history, client as unknown as Calls, build);
  }

  /** Waits until a call through this node is acknowledged. */
  write(id: string): Promise<void> {
    const { process, user } = this.cluster.nodes.get(id) as Node;
    return this.world.until(`the calls of ${id} succeed`, () => process.run(() => user.write()));
  }

  /** Without faults: the build with the most migrations comes to lead, serves `caller`, and keeps leading. */
  async checkLeadership(caller: string): Promise<void> {
    const { world, cluster } = this;
    await this.ready();
    const most = Math.max(...cluster.running.map(({ build }) => build.migrations.length));
    await world.until('the newest build leads', () => cluster.findLeader()?.build.migrations.length === most);
    const termNow = (): number => Math.max(...cluster.running.map(({ group }) => group.consensusState.term));
    const stays = async (): Promise<boolean> => {
      const term = termNow();
      await this.write(caller);
      await world.sleep(this.hasPriority ? 3_000 : 1_000);
      return termNow() === term;
    };
    this.hasLoad = false;
    await world.until('the leadership stays with one node', stays);
    this.hasLoad = true;
  }

  /** Ends the load. All tasks must then run, and all replicas have the committed rows. */
  async audit(): Promise<void> {
    const { world, cluster, history } = this;
    const rowsOf = ({ process, replica }: Node): Row[] =>
      decodeResult(process.peek(() => replica.app.query(ALL_ROWS)) as Uint8Array) as Row[];
    this.hasLoad = false;
    await this.ready();
    await world.until('the tasks end on all replicas', () =>
      cluster.running.every(({ replica, process, group }) => {
        const { timers, effects } = process.peek(() => replica.requests.status());
        return (
          timers + effects === 0 &&
          group.consensusState.appliedIndex >= history.lastIndex &&
          replica.modes.changes.build.fits
        );
      }),
    );
    for (const node of cluster.running)
      history.audit(node.id, rowsOf(node), node.process.peek(() => node.replica.requests.status()).failures);
    if (new Set(cluster.running.map(({ replica }) => replica.machine.digest)).size > 1)
      throw new Violation('changed state: the replicas have different digests');
  }
}
