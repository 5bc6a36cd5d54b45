import {
  BLANK_CONFIGURATION,
  type ClientTransport,
  clusterId,
  DEFAULT_GROUP,
  encodeResource,
  nodeId,
  type RaftApp,
  RaftError,
  RaftHost,
  type RaftStorage,
  RESTORE_GAP,
  waitFor,
  waitForInit,
} from '@lolraft/raft-core';
import { type BackupSpool, requestInit, requestRestore } from '@lolraft/raft-core/internal';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MemoryNetwork, MemorySnapshotBucket, MemorySnapshots, SimRandom, VirtualClock } from '@lolraft/raft-testkit';

const SEEDS = Number(process.env['RESTORE_SEEDS'] ?? 30);
const MEMBERS = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `mem:${id}` }));
const EMPTY = 'no backup';
const CRASH = new RaftError('STORAGE_FAILED', 'the process has crashed');

function backupOf(state: string): AsyncIterable<Uint8Array> {
  const configuration = { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('old'), address: 'mem:old' }] };
  const position = { index: RESTORE_GAP, term: 1, time: 0, configurationIndex: 0 };
  const header = { cluster: clusterId('1'.repeat(32)), group: DEFAULT_GROUP, configuration, ...position };
  return encodeResource(header, [], [Buffer.from(state)]);
}

async function* inOrder(pieces: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* pieces;
}

function constantApp(): RaftApp {
  let state = Buffer.from(EMPTY);
  return {
    apply: (commands) => commands.map(() => state),
    query: () => state,
    snapshot: () => ({ read: () => [state] }),
    async install(snapshot) {
      for await (const piece of snapshot?.read() ?? []) state = Buffer.from(piece);
    },
  };
}

/** Members in the manual bootstrap, on a virtual clock. The seed delays their steps, and crashes them at any step. */
class World {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly random: SimRandom;
  readonly hosts = new Map<string, RaftHost>();
  readonly spools = new Map<string, Uint8Array[]>();
  /** The state that the last accepted request of each member has asked for. */
  readonly accepted = new Map<string, string>();
  /** The members that have stored a bootstrap record of their own. */
  readonly creators = new Set<string>();
  readonly #end = new AbortController();
  readonly #members: Promise<void>[];
  crashRate = 0;

  constructor(seed: number) {
    this.random = new SimRandom(seed);
    // With a fixed id, the handshake does not keep two bootstraps apart.
    const wanted = seed % 2 === 0 ? 'a'.repeat(32) : undefined;
    this.#members = MEMBERS.map(({ id }) => this.#supervise(id, wanted));
  }

  #delay(): Promise<unknown> {
    return waitFor(this.clock, this.random.pick([0, 1, 5, 20, 150]));
  }

  async #supervise(id: string, wanted: string | undefined): Promise<void> {
    const [disk, place] = [new MemoryStorage(), new MemorySnapshotBucket()];
    while (!this.#end.signal.aborted) {
      await this.#run(id, wanted, disk, place);
      await this.#delay();
    }
  }

  async #run(id: string, wanted: string | undefined, disk: MemoryStorage, place: MemorySnapshotBucket): Promise<void> {
    const { clock, network } = this;
    const crash = new AbortController();
    const signal = AbortSignal.any([crash.signal, this.#end.signal]);
    const step = async (): Promise<void> => {
      await this.#delay();
      if (this.random.chance(this.crashRate)) crash.abort();
      if (signal.aborted) throw CRASH;
    };
    let isCreator = false;
    const storage: RaftStorage = {
      capabilities: disk.capabilities,
      load: () => disk.load(),
      removeGroup: (group) => disk.removeGroup(group),
      read: (...args) => disk.read(...args),
      noteCommit: (...args) => disk.noteCommit(...args),
      bind: (identity) => step().then(() => disk.bind(identity)),
      write: async (writes) => {
        await step();
        await disk.write(writes);
        if (isCreator) this.creators.add(id);
      },
      close: () => Promise.resolve(),
    };
    const spool: BackupSpool = {
      store: async (bytes) => {
        const pieces: Uint8Array[] = [];
        this.spools.set(id, pieces);
        for await (const piece of bytes) pieces.push(piece);
        await step();
        return () => inOrder(pieces);
      },
      clear: async () => void this.spools.delete(id),
    };
    const clients: ClientTransport = {
      connect: (...args) => this.#delay().then(() => network.client().connect(...args)),
    };
    const transport = () => network.transport(`mem:${id}`);
    try {
      const options = { id, members: MEMBERS, storage, clock };
      const { restore, ...found } = await waitForInit({
        ...options,
        transport,
        clients,
        spool,
        signal,
        clusterId: wanted,
      });
      if (restore !== undefined) await spool.clear();
      isCreator = found.initial === 'new';
      const groups = { main: { app: constantApp(), restore } };
      const snapshots = new MemorySnapshots({ place, before: step });
      this.hosts.set(id, await RaftHost.start({ ...options, ...found, groups, snapshots, transport: transport() }));
      await waitFor(clock, 3_600_000, signal);
      await this.hosts.get(id)?.close();
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.hosts.delete(id);
    }
  }

  /** @returns The refusal, if any. */
  async request(id: string, state: string, backup = backupOf(state)): Promise<string | undefined> {
    await this.#delay();
    try {
      const connection = await this.network.client().connect(`mem:${id}`);
      const request = state === EMPTY ? requestInit(connection, {}) : requestRestore(connection, {}, backup);
      await request.finally(() => connection.close());
      this.accepted.set(id, state);
      return undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      return error.message;
    }
  }

  async done<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    void Promise.allSettled([work]).then(() => (isDone = true));
    await this.clock.until(() => isDone, 'the work ends', { within: 120_000 });
    return work;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort();
    await this.done(Promise.all(this.#members));
  }
}

describe('a backup that is sent to waiting members', () => {
  for (let seed = 1; seed <= SEEDS; seed++)
    it(`is served completely or not at all, despite other requests and crashes: seed ${seed}`, async () => {
      await using world = new World(seed);
      const { random, hosts, creators, clock } = world;
      await clock.advance(100);
      for (let round = 0; creators.size === 0; round++) {
        expect(round, 'a retry succeeds').to.be.below(50);
        world.crashRate = round < 3 ? random.pick([0, 0.2]) : 0;
        const states = [...(round < 3 ? ['first'] : []), random.pick(['first', 'second', EMPTY])];
        await world.done(Promise.all(states.map((state) => world.request(random.pick(MEMBERS).id, state))));
        await clock.advance(1_500);
      }
      await clock.advance(2_000);
      world.crashRate = 0;
      const origins = [...new Set([...creators].map((id) => world.accepted.get(id)))];
      expect(origins, 'the states with which clusters began').to.have.length(1);
      const base = origins[0] === EMPTY ? 0 : RESTORE_GAP;
      const serving = () => [...hosts.values()].filter((host) => host.group('main').status().appliedIndex > base);
      await clock.until(() => serving().length === MEMBERS.length, 'all members serve', { within: 60_000 });
      for (const host of serving()) {
        const { value } = await world.done(host.group('main').read(new Uint8Array(), { level: 'local' }));
        expect(Buffer.from(value).toString()).to.equal(origins[0]);
      }
      expect([...world.spools.keys()], 'members that keep a refused backup').to.deep.equal([]);
    });

  it('is refused while a plain request is under way', async () => {
    await using world = new World(1);
    await world.clock.advance(100);
    const connection = await world.done(world.network.client().connect('mem:n1'));
    const init = requestInit(connection, {});
    const refusal = await world.done(requestRestore(connection, {}, backupOf('first')).catch(String));
    expect(refusal).to.be.a('string').and.include('another command is initializing the cluster');
    await world.done(init);
  });

  it('excludes other requests until its client has stalled for a minute', async () => {
    await using world = new World(1);
    await world.clock.advance(100);
    const stalled = world.request('n1', 'first', {
      [Symbol.asyncIterator]: () => ({ next: () => new Promise(() => undefined) }),
    });
    await world.clock.until(() => world.spools.has('n1'), 'n1 receives');
    for (const id of ['n1', 'n2'])
      for (const state of [EMPTY, 'second'])
        expect(await world.done(world.request(id, state))).to.include('another command is initializing the cluster');
    expect(await world.done(stalled)).to.include('nothing arrived');
    expect(await world.done(world.request('n2', 'second'))).to.equal(undefined);
  });
});
