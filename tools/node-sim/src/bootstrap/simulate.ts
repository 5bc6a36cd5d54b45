// Requests to create a cluster race each other, while the waiting members crash. One state must come to be served.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type ClientConnection, clusterId, DEFAULT_GROUP, nodeId, type RaftApp, RaftError } from '@lolraft/raft-core';
import { requestInit, requestRestore, BLANK_CONFIGURATION, encodeResource } from '@lolraft/raft-core/internal';
import type { NodeApp } from '@lolraft/cli/serve';
import { WsClientTransport } from '../world/adapters.js';
import { Cluster } from '../world/cluster.js';
import { serveApp } from '../world/launch.js';
import { attempt, Violation, type World } from '../world/world.js';

const EMPTY = 'no backup';
const BUSY = 'another command is initializing the cluster';
const DELAYS = [0, 1, 5, 20, 150];

function backupOf(state: string): AsyncIterable<Uint8Array> {
  const configuration = { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('old'), address: 'ws://old.invalid' }] };
  const position = { index: 1, term: 1, time: 0, configurationIndex: 0 };
  const header = { cluster: clusterId('1'.repeat(32)), group: DEFAULT_GROUP, configuration, ...position };
  return encodeResource(header, [], [Buffer.from(state)]);
}

/** A server whose state is the text of its backup. */
function constantServer(onCompose: (isCreator: boolean) => void): NodeApp {
  let state = Buffer.from(EMPTY);
  const app: RaftApp = {
    apply: (commands) => commands.map(() => state),
    query: () => state,
    snapshot: () => ({ read: () => [state] }),
    async install(snapshot) {
      const pieces: Buffer[] = [];
      for await (const piece of snapshot?.read() ?? [state]) pieces.push(Buffer.from(piece));
      state = Buffer.concat(pieces);
    },
  };
  return {
    name: 'constant',
    variables: 'CONSTANT',
    what: 'a constant',
    settings: [],
    check: () => ({}),
    async compose({ initial }) {
      onCompose(initial === 'new');
      return { group: () => ({ app }), barrier: (group, options) => group.read(new Uint8Array(), options) };
    },
  };
}

class Race {
  readonly world: World;
  readonly cluster: Cluster;
  /** The states that each member may have accepted last. A crash can hide its response. */
  readonly accepted = new Map<string, string[]>();
  /** The members that have stored a bootstrap record of their own. */
  readonly creators = new Set<string>();
  crashRate = 0;

  constructor(world: World, hasFixedId: boolean) {
    const { random } = world;
    // With a fixed id, the handshake does not keep two bootstraps apart.
    const fixedId = hasFixedId ? 'a'.repeat(32) : undefined;
    this.world = world;
    world.latency = random.pick([1, 20]);
    this.cluster = new Cluster(
      world,
      { name: 'race', size: 3, bootstrap: 'manual', clusterId: fixedId },
      (settings) => {
        const { id, stores } = settings.process.machine;
        const onCompose = (isCreator: boolean): void => {
          stores.disk.onApplied = () => {
            if (isCreator) this.creators.add(id);
          };
          this.#mayCrash(id);
        };
        stores.disk.settings = { ...stores.disk.settings, writeMax: random.pick([1, 20, 150]) };
        stores.snapshots.settings = { ...stores.snapshots.settings, stepMax: random.pick([1, 50]) };
        return serveApp(constantServer(onCompose), settings);
      },
    );
  }

  #mayCrash(id: string): void {
    const { kernel, random } = this.world;
    if (random.chance(this.crashRate))
      kernel.quietly(random.between(0, random.pick([5, 50, 300])), () => this.cluster.crash(id));
  }

  connect(id: string): Promise<ClientConnection> {
    return new WsClientTransport().connect(this.cluster.machine(id).address);
  }

  /** @returns The refusal, if any. */
  async request(id: string, state: string, backup = backupOf(state)): Promise<string | undefined> {
    const { world, accepted } = this;
    await world.sleep(world.random.pick(DELAYS));
    this.#mayCrash(world.random.pick(this.cluster.ids));
    try {
      const connection = await this.connect(id);
      const request = state === EMPTY ? requestInit(connection, {}) : requestRestore(connection, {}, backup);
      await request.finally(() => connection.close());
      world.log(`${id} accepts ${state}`);
      accepted.set(id, [state]);
      return undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      world.log(`${id} refuses ${state}: ${error.message}`);
      if (error.outcome === 'unknown') accepted.set(id, [...(accepted.get(id) ?? []), state]);
      return error.message;
    }
  }

  hasSpool(id: string): boolean {
    return existsSync(path.join(this.cluster.machine(id).folder, 'restore.partial'));
  }

  /** Restarts crashed members for some milliseconds. */
  async supervise(duration: number): Promise<void> {
    for (const end = this.world.now + duration; this.world.now < end; ) {
      this.cluster.boot();
      await this.world.sleep(100);
    }
  }
}

function expectRefusal(refusal: unknown, reason: string): void {
  if (!String(refusal).includes(reason))
    throw new Violation(`no refusal: expected "${reason}", and got ${String(refusal)}`);
}

const FAULTS = {
  async crashes(race: Race): Promise<void> {
    const { random } = race.world;
    for (let round = 0; race.creators.size === 0; round++) {
      if (round === 50) throw new Violation('no progress: a retry succeeds');
      race.crashRate = round < 3 ? random.pick([0, 0.6]) : 0;
      const states = [...(round < 3 ? ['first'] : []), random.pick(['first', 'second', EMPTY])];
      await Promise.all(states.map((state) => race.request(random.pick(race.cluster.ids), state)));
      await race.supervise(1_500);
    }
  },

  /** A member is bound to the cluster of one backup, and crashes before it stores that. Another backup follows. */
  async interruption(race: Race): Promise<void> {
    race.cluster.machine('n1').stores.disk.crashAtWrite(1, 'before', () => race.cluster.crash('n1'));
    await race.request('n1', 'first');
    await race.supervise(2_000);
    if ((await race.request('n2', 'second')) !== undefined) await FAULTS.crashes(race);
  },

  /** A backup is refused while a plain request is under way. */
  async overtaking(race: Race): Promise<void> {
    const connection = await race.connect('n1');
    race.cluster.machine('n2').process?.block(200);
    const init = requestInit(connection, {});
    expectRefusal(await requestRestore(connection, {}, backupOf('first')).catch(String), BUSY);
    await init;
    race.accepted.set('n1', [EMPTY]);
  },

  /** A backup excludes other requests until its client has stalled for a minute. */
  async stall(race: Race): Promise<void> {
    const stalled = race.request('n1', 'first', {
      [Symbol.asyncIterator]: () => ({ next: () => new Promise(() => undefined) }),
    });
    await race.world.until('n1 receives', () => race.hasSpool('n1'));
    for (const id of ['n1', 'n2'])
      for (const state of [EMPTY, 'second']) expectRefusal(await race.request(id, state), BUSY);
    expectRefusal(await stalled, 'nothing arrived');
    if (race.hasSpool('n1')) throw new Violation('kept backup: n1 has refused it');
    const refusal = await race.request('n2', 'second');
    if (refusal !== undefined) throw new Violation(`no restore: ${refusal}`);
  },
};

export async function simulateBootstrap(world: World): Promise<void> {
  const fault = world.choose('fault', ['crashes', 'interruption', 'crashes', 'crashes', 'overtaking', 'stall']);
  const race = new Race(world, fault !== 'interruption' && world.random.chance(0.5));
  const { cluster, creators, accepted } = race;
  await race.supervise(500);
  world.count(fault);
  await FAULTS[fault](race);
  await race.supervise(2_000);
  race.crashRate = 0;
  await race.supervise(500);
  const states = new Set<string>();
  for (const id of cluster.ids) {
    const read = () => cluster.nodes.get(id)?.host.group(DEFAULT_GROUP).read(new Uint8Array(), { timeout: 1_000 });
    await world.until(`${id} serves`, async () => {
      const result = await attempt(cluster.machine(id).process?.run(read));
      if (result !== undefined) states.add(Buffer.from(result.value).toString());
      return result !== undefined;
    });
    if (race.hasSpool(id)) throw new Violation(`kept backup: ${id} serves already`);
  }
  const [state = ''] = states;
  if (states.size > 1 || [...creators].some((id) => accepted.get(id)?.includes(state) !== true))
    throw new Violation(
      `wrong origin: the members serve ${[...states].join()}, after ${JSON.stringify([...accepted])}`,
    );
}
