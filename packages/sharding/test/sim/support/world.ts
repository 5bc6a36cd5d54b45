import { type AppliedCommand, type RaftApp, RaftError } from '@lolraft/raft-core';
import {
  checkLinearizability,
  type MapInput,
  mapModel,
  type MapOutput,
  type Operation,
  SimClient,
  SimCluster,
  type SimNode,
  SimRandom,
} from '@lolraft/raft-testkit';
import {
  ALL_KEYS,
  MoveCoordinator,
  DirectoryClient,
  directoryApp,
  GroupClients,
  type KeyRange,
  ShardApp,
  ShardClient,
  type ShardMap,
} from '../../../src/index.js';
import { mapApp, mapCodec, type MapCommand } from '../../support/map-app.js';
import { Owners } from './owners.js';

const DIRECTORY = 'g1';
const GROUPS = ['g2', 'g3', 'g4'];
const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** Everything that a seed decides before the first event. Times are simulated milliseconds. */
export interface Scenario {
  readonly duration: number;
  readonly users: number;
  readonly conductors: number;
  readonly loss: number;
  readonly delayMax: number;
  readonly harmEvery: number;
  readonly moveEvery: number;
  /** Whether there is a fourth host, and groups go to it. */
  readonly isGrowing: boolean;
  readonly compaction: boolean;
  /** How many characters a value has at most: large ones need more than one piece. */
  readonly padding: number;
}

function drawScenario(random: SimRandom): Scenario {
  return {
    duration: random.between(4_000, 8_000),
    users: random.pick([2, 4, 6]),
    conductors: random.pick([1, 1, 2, 3]),
    loss: random.pick([0, 0.01, 0.03]),
    delayMax: random.pick([1, 5, 20]),
    harmEvery: random.pick([200, 500, 1_500]),
    moveEvery: random.pick([100, 400, 1_000]),
    isGrowing: random.chance(0.4),
    compaction: random.chance(0.5),
    padding: random.pick([0, 0, 100_000]),
  };
}

/** Counters of a run, so that a test can check its coverage. */
export interface RunStats {
  operations: number;
  unknown: number;
  moves: number;
  cancelled: number;
  /** Changes of the members of a group that were made. */
  placed: number;
  changes: number;
  crashes: number;
  /** Milliseconds that the longest call took. */
  longest: number;
}

/** A shard, or a part of it. */
function partOf(shards: ShardMap['shards'], random: SimRandom): KeyRange {
  if (shards.length === 0) return ALL_KEYS;
  const position = random.int(shards.length);
  const shard = { from: shards[position]!.from, to: shards[position + 1]?.from };
  const cuts = KEYS.filter((key) => key > shard.from && (shard.to === undefined || key < shard.to));
  if (cuts.length === 0 || random.chance(0.4)) return shard;
  const cut = random.pick(cuts);
  return random.chance(0.5) ? { from: shard.from, to: cut } : { from: cut, to: shard.to };
}

/** A process that the simulation may kill and replace. */
interface Process {
  readonly sim: SimClient;
  readonly end: () => void;
}

/**
 * A sharded map on simulated nodes. Clients, coordinators and an administrator have their own processes. A seed
 * decides everything, including the faults.
 */
export class ShardWorld {
  readonly cluster: SimCluster;
  readonly scenario: Scenario;
  readonly owners: Owners;
  readonly #random: SimRandom;
  readonly #history: Operation<MapInput, MapOutput>[] = [];
  readonly #coordinators: Process[] = [];
  readonly #seen: RunStats = {
    operations: 0,
    unknown: 0,
    moves: 0,
    cancelled: 0,
    placed: 0,
    changes: 0,
    crashes: 0,
    longest: 0,
  };
  #values = 0;
  #busyUsers = 0;
  #isOver = false;

  constructor(seed: number, change: Partial<Scenario> = {}) {
    this.#random = new SimRandom(seed);
    this.scenario = { ...drawScenario(this.#random), ...change };
    const { loss, delayMax, compaction, isGrowing } = this.scenario;
    const apps = new Map<string, ShardApp>();
    this.cluster = new SimCluster({
      seed: this.#random.bits(),
      nodes: 3,
      spares: isGrowing ? 1 : 0,
      groups: 1 + GROUPS.length,
      consensus: { heartbeatInterval: 50, electionTimeoutMin: 150, electionTimeoutMax: 300 },
      network: { delayMin: 0.3, delayMax, loss, silence: 300 },
      ...(compaction ? { compaction: { entries: 20, growth: 0, trailingEntries: 4 } } : undefined),
      app: (node, group) => this.#makeApp(node, group, apps),
    });
    this.owners = new Owners(this.cluster.kernel);
    this.cluster.startAll();
  }

  #makeApp(node: SimNode, group: number, apps: Map<string, ShardApp>): RaftApp {
    const id = `g${group + 1}`;
    if (id === DIRECTORY) return directoryApp(this.#firstMap());
    const app = new ShardApp(mapApp(), { begins: id === GROUPS[0] ? 'with everything' : 'with nothing' });
    apps.set(`${node.id} ${id}`, app);
    return {
      // One by one, so that nothing is missed that lasts for one entry.
      apply: (commands: readonly AppliedCommand[]) =>
        commands.map((command) => {
          const [response] = app.apply([command]) as Uint8Array[];
          this.owners.applied(id, command.index, app);
          return response!;
        }),
      query: (request) => app.query(request),
      install: async (snapshot) => {
        await app.install(snapshot);
        this.owners.applied(id, snapshot?.index ?? 0, app);
      },
      snapshot: () => app.snapshot!(),
      validate: (payload, options) => app.validate(payload, options),
    };
  }

  #firstMap(): ShardMap {
    const ids = ['n1', 'n2', 'n3'];
    const all = this.scenario.isGrowing ? [...ids, 'n4'] : ids;
    const hosts = Object.fromEntries(all.map((id) => [id, { address: `sim:${id}` }]));
    const group = { founders: ids.map((id) => ({ id, address: `sim:${id}` })), hosts: ids, left: [] };
    return {
      ...{ epoch: 1, hosts, groups: Object.fromEntries(GROUPS.map((id) => [id, group])) },
      ...{ first: GROUPS[0]!, shards: [{ from: '', group: GROUPS[0]! }], moves: [], replicas: 3 },
    };
  }

  #client(): SimClient {
    return new SimClient(this.cluster, { delayMax: this.scenario.delayMax, silence: 300 });
  }

  #access(sim: SimClient) {
    return {
      ...{ transport: sim, clock: sim.clock, endpoints: this.cluster.nodes.map(({ id }) => `sim:${id}`) },
      ...{ directory: DIRECTORY, silence: 200, attemptTimeout: 500, connectTimeout: 300 },
    };
  }

  #later(delay: number, run: () => void): void {
    this.cluster.kernel.after(delay, () => {
      if (!this.#isOver) run();
    });
  }

  #every(interval: number, run: () => void): void {
    this.#later(this.#random.between(0, 2 * interval), () => {
      run();
      this.#every(interval, run);
    });
  }

  // ---- participants ----

  #startCoordinator(position: number): void {
    const sim = this.#client();
    const { endpoints, directory, ...options } = this.#access(sim);
    const client = new DirectoryClient({ transport: sim, clock: sim.clock, endpoints, directory, timeout: 2_000 });
    const groups = new GroupClients({ ...options, timeout: 2_000 });
    const coordinator = new MoveCoordinator({
      ...{ directory: client, groups, clock: sim.clock, isActive: () => true },
      times: { interval: 50, removeAfter: Infinity },
    });
    sim.run(() => coordinator.start());
    this.#coordinators[position] = { sim, end: () => void coordinator.close() };
  }

  #startUser(name: string): void {
    const sim = this.#client();
    const client = new ShardClient({ ...this.#access(sim), timeout: 3_000 });
    const random = this.#random.fork();
    const pause = (): Promise<void> => new Promise((done) => void sim.clock.setTimer(random.between(0, 60), done));
    const use = async (): Promise<void> => {
      this.#busyUsers++;
      while (!this.#isOver) {
        await this.#operate(name, client, random);
        await pause();
      }
      for (const key of KEYS) await this.#call(name, client, { type: 'get', key });
      await client.close();
      this.#busyUsers--;
    };
    sim.run(() => {
      use().catch((error: unknown) => this.cluster.kernel.escaped(error));
    });
  }

  #operate(name: string, client: ShardClient, random: SimRandom): Promise<void> {
    const key = random.pick(KEYS);
    const value = `${++this.#values}${'.'.repeat(random.pick([0, this.scenario.padding]))}`;
    const last = this.#history.findLast(({ input }) => input.key === key && input.type === 'put')?.input;
    const expected = last?.type === 'put' ? last.value : null;
    return this.#call(
      name,
      client,
      random.pick<MapInput>([
        { type: 'get', key },
        { type: 'put', key, value },
        { type: 'cas', key, expected, value },
      ]),
    );
  }

  async #call(process: string, client: ShardClient, input: MapInput): Promise<void> {
    const { kernel } = this.cluster;
    const called = kernel.now;
    const { key } = input;
    this.#seen.operations++;
    try {
      const output: MapOutput = {};
      if (input.type === 'get') {
        const { value } = await client.read(key, mapCodec.query.encode({ key }));
        Object.assign(output, { value: mapCodec.answer.decode(value) });
      } else {
        const { type: op, ...rest } = input;
        const { value } = await client.write(key, mapCodec.command.encode({ op, ...rest } as MapCommand));
        const response = mapCodec.response.decode(value);
        Object.assign(output, op === 'cas' ? { done: response } : { value: response });
      }
      this.#history.push({ process, input, output, called, returned: kernel.now });
      this.#seen.longest = Math.max(this.#seen.longest, kernel.now - called);
    } catch (error) {
      // Only timeouts and expired sessions may surface. The client retries everything else.
      if (!(error instanceof RaftError) || !['DEADLINE_EXCEEDED', 'SESSION_EXPIRED'].includes(error.code))
        kernel.violate('no error', `${process} received: ${String(error)}`);
      else if (error.outcome === 'unknown') {
        this.#seen.unknown++;
        this.#history.push({ process, input, output: undefined, called, returned: Infinity });
      }
    }
  }

  #startAdministrator(): void {
    const sim = this.#client();
    const { endpoints } = this.#access(sim);
    const client = new DirectoryClient({ transport: sim, clock: sim.clock, endpoints, directory: DIRECTORY });
    const random = this.#random.fork();
    const position = (): void => {
      const { groups, hosts } = client.known;
      const group = random.pick(GROUPS);
      const left = groups[group]?.left ?? [];
      const usable = Object.keys(hosts).filter((id) => !left.includes(id));
      const out = random.pick(['', ...usable]);
      client.change({ type: 'place', group, hosts: usable.filter((id) => id !== out) }).catch(() => undefined);
    };
    if (this.scenario.isGrowing) this.#every(1_000, () => sim.run(position));
    this.#every(this.scenario.moveEvery, () => {
      sim.run(() => {
        const { moves, shards } = client.known;
        const [one] = moves;
        const change =
          one !== undefined && random.chance(0.15)
            ? ({ type: 'step', move: one.id, phase: 'cancel' } as const)
            : ({ type: 'move', range: partOf(shards, random), to: random.pick(GROUPS) } as const);
        client.change(change).then(
          ({ move }) => {
            if (change.type === 'step') this.#seen.cancelled++;
            else if (move !== undefined) this.#seen.moves++;
          },
          // Many of these changes are invalid, or come while a group is busy.
          () => undefined,
        );
        client.read().catch(() => undefined);
      });
    });
  }

  // ---- faults ----

  #injectFault(): void {
    const random = this.#random;
    const { cluster } = this;
    const { network, nodes } = cluster;
    const time = (): number => random.between(50, 900);
    const node = random.chance(0.6) ? (cluster.leader(random.int(4)) ?? random.pick(nodes)) : random.pick(nodes);
    const others = nodes.filter((each) => each !== node);
    random.pick([
      () => {
        this.#seen.crashes++;
        node.crash();
        this.#later(time(), () => node.start());
      },
      () => node.process?.block(time()),
      () => {
        const links = others.flatMap(({ index }) => [[index, node.index] as const, [node.index, index] as const]);
        for (const [from, to] of links) network.cut(from, to);
        this.#later(time(), () => {
          for (const [from, to] of links) network.heal(from, to);
        });
      },
      () => {
        const position = random.int(this.#coordinators.length);
        this.#coordinators[position]?.sim.kill();
        this.#startCoordinator(position);
      },
      () => this.#coordinators[random.int(this.#coordinators.length)]?.sim.process.block(time()),
    ])();
  }

  // ---- running ----

  /** Runs load and faults, then checks that the service recovers and serves all clients. @throws on a violation. */
  async run(): Promise<RunStats> {
    const { cluster, scenario } = this;
    const { kernel } = cluster;
    for (let i = 0; i < scenario.conductors; i++) this.#startCoordinator(i);
    for (let i = 0; i < scenario.users; i++) this.#startUser(`u${i + 1}`);
    this.#startAdministrator();
    this.#every(scenario.harmEvery, () => this.#injectFault());
    await cluster.pass(scenario.duration);
    this.#isOver = true;
    cluster.network.healAll();
    for (const node of cluster.nodes) {
      node.process?.resume();
      node.start();
    }
    await cluster.until('everybody is served', () => this.#busyUsers === 0, 60_000);
    const map = await this.#settledMap();
    for (const key of KEYS) {
      const owner = map.shards.findLast(({ from }) => from <= key)?.group;
      if (this.owners.of(key) !== owner)
        kernel.violate('map', `${key} is in ${String(this.owners.of(key))}, and the map has it in ${String(owner)}`);
    }
    cluster.check();
    const result = checkLinearizability(mapModel(), this.#history, 2_000_000);
    if (result.type === 'violation') throw new Error(`not linearizable: key ${String(result.key)}`);
    for (const { end } of this.#coordinators) end();
    const placed = Object.values(map.groups).filter(({ hosts }) => hosts.includes('n4')).length;
    return { ...this.#seen, placed, changes: this.owners.changes };
  }

  async #settledMap(): Promise<ShardMap> {
    const sim = this.#client();
    const { endpoints } = this.#access(sim);
    const client = new DirectoryClient({ transport: sim, clock: sim.clock, endpoints, directory: DIRECTORY });
    let map: ShardMap | undefined;
    const poll = (): void => {
      client.read().then(
        (read) => {
          const isPlaced = Object.values(read.groups).every(({ wanted }) => wanted === undefined);
          if (read.moves.length === 0 && isPlaced) map = read;
          else sim.clock.setTimer(50, poll);
        },
        () => sim.clock.setTimer(50, poll),
      );
    };
    sim.run(poll);
    await this.cluster.until('all moves end', () => map !== undefined, 60_000);
    return map!;
  }
}
