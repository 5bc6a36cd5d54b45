// Nodes create, join, leave, remove and delete groups of the same names, while they lose their disks and are replaced.
// It checks the rules of `decide.ts` and `deletions.ts` in `packages/lolraft/src/groups`.
import { json } from 'node:stream/consumers';
import { DEFAULT_GROUP, groupId, type MembershipStatus, type TypedApp } from '@lolraft/raft-core';
import { jsonCodec, type RaftAppNode, start, typedApp } from 'lolraft';
import { Cluster, type RunningNode } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { insist, raftctl } from '../world/raftctl.js';
import { create } from '../world/runbooks.js';
import { attempt, Violation, type World } from '../world/world.js';

const ROUNDS = 5;
const USERS = 3;
const CALL = { timeout: 2_000 };
const CODEC = jsonCodec<number, number, null, readonly number[]>();

type Node = RaftAppNode<number, number, null, readonly number[]>;

/** A list of writes. The result of a write is its position. */
function list(): TypedApp<number, number, null, readonly number[]> {
  let writes: number[] = [];
  return {
    apply: (write) => writes.push(write) - 1,
    query: () => writes,
    snapshot() {
      const bytes = Buffer.from(JSON.stringify(writes));
      return { read: () => [bytes] };
    },
    async install(stored) {
      writes = stored === undefined ? [] : ((await json(stored.read())) as number[]);
    },
  };
}

function hasMajority({ members }: MembershipStatus, stores: readonly string[]): boolean {
  return ['incoming', 'outgoing'].every((side) => {
    const voters = members.filter(({ role }) => role === 'voter' || role === side);
    return 2 * voters.filter(({ store }) => store !== undefined && stores.includes(store)).length > voters.length;
  });
}

class Run {
  readonly world: World;
  readonly cluster: Cluster<RunningNode & { readonly node: Node }>;
  /** The current nodes of the cluster. They equal `cluster.ids` only at first. */
  ids: readonly string[];
  /** By name: the acknowledged writes, by their positions. */
  readonly histories = new Map<string, Map<number, number>>();
  /** The groups that need not serve at the end, because they were removed or may have lost their majority. */
  readonly ended = new Set<string>();
  /** The groups whose deletion has succeeded. */
  readonly deleted = new Set<string>();
  #writes = 0;

  constructor(world: World) {
    const size = world.random.pick([3, 4]);
    this.world = world;
    world.latency = world.random.pick([1, 20]);
    this.cluster = new Cluster(world, { name: 'groups', size, bootstrap: 'manual' }, async (settings) => {
      // As the runbook says, `members` follows a replacement. An empty node finds its cluster only there.
      const members = Object.fromEntries(this.ids.map((id) => [id, this.cluster.machine(id).address]));
      const options = startOptions({ ...settings, members });
      const node = await start({ ...options, app: () => typedApp(list(), CODEC), groups: [] });
      return { node, host: node.raft.host, close: () => node.close() };
    });
    this.ids = this.cluster.ids;
  }

  get endpoints(): string[] {
    return this.ids.map((id) => this.cluster.machine(id).address);
  }

  /** Calls a node in its process. Undefined if the node is down, or the call fails. */
  async call<T>(id: string, what: string, name: string, work: (node: Node) => Promise<T>): Promise<T | undefined> {
    const node = this.cluster.nodes.get(id)?.node;
    if (node === undefined) return undefined;
    const result = await attempt(this.cluster.machine(id).process?.run(async () => ({ value: await work(node) })));
    this.world.log(`${id}: ${what} ${name}: ${result === undefined ? 'fails' : JSON.stringify(result)}`);
    if (result !== undefined) this.world.count(what);
    return result?.value;
  }

  /** @returns Whether the write is acknowledged. */
  async write(id: string, name: string): Promise<boolean> {
    const write = ++this.#writes;
    const position = await this.call(
      id,
      'write',
      name,
      async (node) => (await node.group(name).write(write, CALL)).value,
    );
    if (position === undefined) return false;
    const history = this.histories.get(name) ?? new Map<number, number>();
    if (history.has(position)) throw new Violation(`two histories: ${name} has two writes at position ${position}`);
    this.histories.set(name, history.set(position, write));
    return true;
  }

  async create(id: string, name: string, members: readonly string[]): Promise<boolean> {
    const what = `${name} on ${members.join()}`;
    const isHere = await this.call(id, 'createGroup', what, (node) => node.createGroup(name, { ...CALL, members }));
    return isHere === true && (await this.write(id, name));
  }

  /** Notes the groups of which a replica has a configuration without a majority, once `lost` has no disk. */
  noteLostMajorities(lost?: string): void {
    const hosts = this.cluster.running.map(({ host }) => host);
    const stores = hosts.filter(({ id }) => id !== lost).map(({ storeId }) => storeId);
    for (const { id } of hosts)
      for (const [name, membership] of this.#memberships(id))
        if (membership.members.length > 0 && !hasMajority(membership, stores)) this.ended.add(name);
  }

  #memberships(id: string): Map<string, MembershipStatus> {
    const groups = [...(this.cluster.nodes.get(id)?.host.groups ?? [])];
    const read = () => groups.map(([name, group]) => [name, group.status().membership] as const);
    return new Map(this.cluster.machine(id).process?.peek(read));
  }

  /** Waits until all nodes run and vote in `main`, so that it can lose one disk. */
  async recover(): Promise<void> {
    this.cluster.boot(this.ids);
    await this.world.until('all nodes vote in main', () => {
      const stores: string[] = this.cluster.running.map(({ host }) => host.storeId);
      return this.ids.every((id) => {
        const main = this.#memberships(id).get(DEFAULT_GROUP);
        const voters = main?.members.filter(({ role, store }) => role === 'voter' && stores.includes(store ?? ''));
        return main?.committed === true && !main.joint && voters?.length === this.ids.length;
      });
    });
  }

  wipe(id: string): void {
    this.noteLostMajorities(id);
    this.cluster.machine(id).wipe();
  }
}

const FAULTS = {
  async crash({ cluster, world }: Run, id: string): Promise<void> {
    cluster.crash(id);
    await world.sleep(world.random.between(0, 3_000));
  },

  async blackout({ cluster, ids }: Run): Promise<void> {
    for (const id of ids) cluster.crash(id);
  },

  async cut({ cluster, world }: Run, id: string): Promise<void> {
    cluster.isolate(id);
    await world.sleep(world.random.between(0, 5_000));
    cluster.heal();
  },

  async loseDisk(run: Run, id: string): Promise<void> {
    run.wipe(id);
    await run.world.sleep(run.world.random.between(0, 2_000));
  },

  async replace(run: Run, id: string): Promise<void> {
    const { cluster, world } = run;
    const spare = world.random.pick(cluster.machines.filter((each) => !run.ids.includes(each.id)));
    run.wipe(id);
    run.ids = run.ids.filter((each) => each !== id);
    // The removal from all groups fails if one of them has lost its majority.
    if ((await raftctl(run, 'remove', id, '--yes', '--timeout', '5000')).ok) world.count('removal from all groups');
    else await insist(run, 'remove', id, '--yes', '--group', DEFAULT_GROUP, '--drop-groups');
    await world.sleep(world.random.between(0, 2_000));
    cluster.joining.add(spare.id);
    cluster.boot([spare.id]);
    await insist(run, 'add', spare.id, spare.address);
    run.ids = [...run.ids, spare.id];
  },
};

async function useGroup(run: Run, name: string): Promise<void> {
  const { random } = run.world;
  const id = random.pick(run.ids);
  const others = random.shuffled(run.ids.filter((each) => each !== id));
  const action = random.chance(0.04)
    ? random.pick(['remove', 'delete'])
    : random.pick(['create', 'create', 'write', 'write', 'join', 'leave']);
  if (action === 'create') await run.create(id, name, [id, ...others.slice(0, random.pick([0, 0, 1, 2, 2, 3]))]);
  else if (action === 'write') await run.write(id, name);
  else if (action === 'join') await run.call(id, 'joinGroup', name, (node) => node.joinGroup(name, CALL));
  else if (action === 'leave') await run.call(id, 'leaveGroup', name, (node) => node.leaveGroup(name, CALL));
  else if (action === 'delete') {
    run.ended.add(name);
    const isDone = await run.call(id, 'deleteGroup', name, (node) => node.deleteGroup(name, CALL).then(() => true));
    if (isDone === true) run.deleted.add(name);
  } else {
    run.ended.add(name);
    await Promise.all(run.ids.map((each) => run.call(each, 'removeGroup', name, (node) => node.removeGroup(name))));
  }
}

async function checkGroup(run: Run, name: string, history: ReadonlyMap<number, number>): Promise<void> {
  const { world } = run;
  // A cluster that has forgotten the name would now begin a second history.
  for (const id of run.ids) await run.create(id, name, [id]);
  await world.until(`${name} serves`, async () => {
    const writes = await run.call(world.random.pick(run.ids), 'read', name, (node) =>
      node.group(name).read(null, CALL),
    );
    if (writes === undefined) return run.ended.has(name);
    for (const [position, write] of history)
      if (writes[position] !== write) throw new Violation(`lost write: ${name} lacks that at position ${position}`);
    return true;
  });
  world.count(run.ended.has(name) ? 'ended group' : 'kept group');
  const isForgotten = ({ host }: RunningNode): boolean =>
    !host.groups.has(groupId(name)) && host.removedReplica(groupId(name)) === undefined;
  if (run.cluster.running.every(isForgotten)) world.count('name that is only reserved');
}

export async function simulateGroups(world: World): Promise<void> {
  const { random } = world;
  const run = new Run(world);
  const names: string[] = [];
  let isOver = false;
  const user = async (): Promise<void> => {
    while (!isOver) {
      // Most calls use the newest names, so that their creations race.
      await useGroup(run, random.pick(random.chance(0.6) ? names.slice(-2) : names));
      await world.sleep(random.between(0, random.pick([10, 600])));
    }
  };
  const faults = async (): Promise<void> => {
    for (let round = 0; round < ROUNDS; round++) {
      names.push(`a${round}`, `b${round}`);
      await world.sleep(random.between(0, random.pick([200, 4_000])));
      const fault = random.pick(['crash', 'blackout', 'cut', 'loseDisk', 'loseDisk', 'replace'] as const);
      const id = random.pick(run.ids);
      // Joins soon spread a group, and only one that is lost with a single disk depends on its reservation.
      if (random.chance(0.7)) await run.create(id, `c${round}`, [id]);
      names.push(`c${round}`);
      world.log(`fault: ${fault} ${id}`);
      world.count(fault);
      await FAULTS[fault](run, id);
      await run.recover();
    }
    isOver = true;
  };
  await create(run.cluster);
  await run.recover();
  await Promise.all([faults(), ...Array.from({ length: USERS }, user)]);
  run.noteLostMajorities();
  await world.until('a new name is created', () => run.create(random.pick(run.ids), 'new', run.ids));
  for (const name of run.deleted)
    await world.until(`no node has ${name}`, () =>
      run.cluster.running.every(({ host }) => host.listGroups().every(({ id }) => id !== name)),
    );
  await Promise.all([...run.histories].map(([name, history]) => checkGroup(run, name, history)));
}
