import { rejects } from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { asReleased } from '../../src/define-app.js';
import { type DeclaredApp, defineApp, Table } from '../../src/index.js';
import { SwitchCluster } from './switch-cluster.js';

const notesWith = (idOf: (text: string) => string) =>
  defineApp({
    name: 'notes',
    state: () => ({ rows: new Table<string, string>(), last: '' }),
    commands: {
      add(state, text: string) {
        state.rows.set((state.last = idOf(text)), text);
      },
    },
    queries: { ids: ({ rows }) => [...rows.keys()] },
  });
const notes = notesWith((text) => `id-${text}`);
const edited = defineApp({
  ...notes,
  commands: { add: ({ rows }, text: string) => void rows.set(`new-${text}`, text) },
});
const random = notesWith(() => randomUUID());

type Cluster = SwitchCluster<typeof notes>;

async function used(app = notes, count = 3): Promise<Cluster> {
  const cluster = await new SwitchCluster(app, count).start();
  await cluster.client.commands.add('a');
  return cluster;
}

const digests = ({ running }: Cluster): Set<number> => new Set(running.map(({ replica }) => replica.machine.digest));

/** Adds a row on all replicas, and returns before a check has compared them. */
async function addUnchecked(cluster: Cluster): Promise<void> {
  await cluster.client.commands.add('a');
  await cluster.until(
    () => cluster.running.every(({ replica }) => replica.machine.state.tables.get('rows')?.size === 1),
    'all',
  );
}

describe('the end of a log of calls', () => {
  it('waits for each member, allows a rollback meanwhile, and keeps the old client working', async () => {
    await using cluster = await used();
    await cluster.deploy(notes, ['n1', 'n2']);
    await cluster.until(
      () =>
        cluster.node('n1').replica.report().switchWaitsFor?.join() === 'n3: runs a release before 0.5.0: upgrade it',
      'n1 names n3',
    );
    expect(cluster.node('n1').replica.report().switchProblem).to.include('has not ended, and waits for n3');
    await cluster.stop('n3');
    await cluster.waitsFor('n3: does not respond');
    expect(await cluster.saved('n1', 'backup')).to.deep.equal([]);
    await cluster.deploy(asReleased(notes), ['n3', 'n1']);
    await cluster.client.commands.add('b');
    await cluster.deploy(notes, ['n1', 'n3']);
    await cluster.switched();
    await cluster.client.commands.add('c');
    expect(await cluster.client.queries.ids()).to.deep.equal(['id-a', 'id-b', 'id-c']);
    expect(await cluster.client.status())
      .to.include({ version: 1 })
      .and.not.have.property('switchWaitsFor');
    for (const { id, group, replica } of cluster.running) {
      expect(group.configuration.clusterVersion).to.equal(11);
      expect(replica.report()).not.to.have.property('switchProblem');
      expect(await cluster.saved(id, 'diverged'), 'equal replicas are not repaired').to.deep.equal([]);
    }
  });

  it('saves a recent backup on each node, with a cluster version that 0.4.0 has', async () => {
    await using cluster = await used();
    await (await cluster.leader()).group.raiseClusterVersion(11);
    await cluster.deploy(notes, ['n1', 'n2']);
    await cluster.client.commands.add('late');
    await cluster.deploy(notes, ['n3']);
    await cluster.switched();
    for (const id of cluster.ids) {
      const [backup, ...more] = await cluster.saved(id, 'backup');
      expect(more).to.deep.equal([]);
      expect(String(backup)).to.include('id-late').and.not.include('"replicate"');
      const { header, close } = await openResource(
        (async function* () {
          yield backup!;
        })(),
      );
      await close();
      expect(header.configuration.clusterVersion).to.equal(10);
      expect(cluster.lines.join('\n')).to.match(
        new RegExp(`${id}: .* 0.4.0 can restore: .*/${id}/0+1/.*raftctl compact`),
      );
    }
  });

  it('waits for a backup that fails, and renews the others afterwards', async () => {
    await using cluster = await used();
    cluster.full.add('n2');
    await cluster.crashInto();
    await cluster.waitsFor('n2: cannot save its backup: the disk is full');
    await cluster.client.commands.add('late');
    cluster.full.clear();
    await cluster.switched();
    for (const id of cluster.ids)
      expect((await cluster.saved(id, 'backup')).map((each) => each.includes('id-late'))).to.deep.equal([true]);
  });

  it('takes no backup in a new cluster', async () => {
    await using cluster = new SwitchCluster(notes, 1);
    await cluster.crashInto();
    await cluster.client.commands.add('a');
    await cluster.pass(10_000);
    expect(await cluster.saved('n1', 'backup')).to.deep.equal([]);
    expect(await cluster.client.status()).not.to.have.property('switchWaitsFor');
  });

  /** Expects that the replicas had `states` different states before the switch, and all have one of those after it. */
  async function expectRepair(cluster: Cluster, states: number): Promise<void> {
    await cluster.switched();
    await cluster.until(() => digests(cluster).size === 1, 'the replicas are equal');
    const ids = await cluster.client.queries.ids();
    const own = new Set<string>();
    for (const id of cluster.ids)
      own.add(/"last\\*":\\*"([\w-]+)/.exec(String(await cluster.saved(id, 'backup')))![1]!);
    expect(own.size).to.equal(states);
    expect([...own]).to.include.members(ids);
    expect((await Promise.all(cluster.ids.map((id) => cluster.saved(id, 'diverged')))).flat()).to.have.length(2);
    await cluster.client.commands.add('b');
    await cluster.pass(10_000);
    expect(digests(cluster).size).to.equal(1);
    expect(cluster.running.map(({ group }) => group.status().divergence)).to.deep.equal([
      undefined,
      undefined,
      undefined,
    ]);
  }

  it('makes replicas in dispute equal, each after saving its state', async () => {
    await using cluster = await used(random);
    await cluster.until(() => cluster.running.every(({ group }) => group.status().divergence), 'all have an alarm');
    await cluster.pass(2_000);
    await cluster.deploy();
    await expectRepair(cluster, 3);
  });

  it('makes replicas equal that differ without an alarm, before any change applies to them', async () => {
    await using cluster = new SwitchCluster(random);
    cluster.hostOptions = { consensus: { checkInterval: 3_600_000 } };
    await cluster.start();
    await addUnchecked(cluster);
    await cluster.crashInto();
    const digestsAtSwitch = new Set<number>();
    for (const { machine } of cluster.running.map(({ replica }) => replica)) {
      const apply = machine.changes.apply.bind(machine.changes);
      machine.changes.apply = (command) => {
        if (machine.meta.base === '') digestsAtSwitch.add(machine.digest);
        return apply(command);
      };
    }
    await expectRepair(cluster, 3);
    expect(digestsAtSwitch.size).to.equal(1);
  });

  it('is not blocked by members that have stopped, and wait for a decision', async () => {
    await using cluster = new SwitchCluster(notes);
    const other = notesWith((text) => `other-${text}`);
    for (const id of ['n2', 'n3']) cluster.code.set(id, asReleased(other));
    await cluster.start();
    const first = cluster.node('n1');
    await cluster.until(async () => {
      await Promise.allSettled([(await cluster.leader()).group.transferLeadership(first.host.id)]);
      return first.group.isLeader;
    }, 'n1 leads');
    await cluster.client.commands.add('a');
    const haveStopped = (): boolean =>
      cluster.others(cluster.node('n1')).every(({ group }) => group.status().divergence?.repairing);
    await cluster.until(haveStopped, 'the followers have stopped');
    await cluster.deploy(other, ['n2', 'n3']);
    await cluster.until(haveStopped, 'the followers have stopped again');
    await cluster.deploy(notes, ['n1']);
    await expectRepair(cluster, 2);
    expect(await cluster.client.queries.ids()).to.include('id-a');
  });

  it('stores the state of a sole node first, so that no crash gives it other random values', async () => {
    await using cluster = new SwitchCluster(random, 1);
    cluster.hostOptions = { consensus: { checkInterval: 3_600_000 } };
    await cluster.start();
    await addUnchecked(cluster);
    await cluster.crashInto();
    const { machine } = cluster.node('n1').replica;
    const apply = machine.calls.apply.bind(machine.calls);
    machine.calls.apply = (command) => {
      const response = apply(command);
      if (machine.mode === 'changes') cluster.full.add('n1');
      return response;
    };
    await cluster.switched();
    const ids = await cluster.client.queries.ids();
    await cluster.crashInto();
    expect(await cluster.client.queries.ids()).to.deep.equal(ids);
  });

  it('drops the calls on each node, also after a restart, so that edited code replays none', async () => {
    await using cluster = await used();
    const hasDropped = (): boolean =>
      cluster.running.every(
        ({ group, replica }) => group.log.baseIndex >= (replica.machine.meta.callsEndedAt ?? Infinity),
      );
    await cluster.crashInto();
    for (const { host } of cluster.running) host.isArchived = async () => false;
    await cluster.switched();
    await cluster.pass(10_000);
    expect(
      cluster.running.map(({ group }) => group.log.baseIndex),
      'an archive needs the log',
    ).to.deep.equal([0, 0, 0]);
    await cluster.client.commands.add('b');
    await cluster.crashInto(edited);
    await cluster.until(hasDropped, 'all have dropped their calls');
    const leader = await cluster.leader();
    expect(leader.group.log.baseIndex, 'later entries stay').to.equal(leader.replica.machine.meta.callsEndedAt);
    cluster.code.set('n4', edited);
    await cluster.startNode('n4');
    await leader.group.changeMembership([{ type: 'add', id: 'n4', address: cluster.world.address('n4') } as never]);
    await cluster.client.commands.add('c');
    await cluster.pass(10_000);
    expect(await cluster.client.queries.ids()).to.deep.equal(['id-a', 'id-b', 'new-c']);
    expect(digests(cluster).size).to.equal(1);
    for (const { id } of cluster.running) expect(await cluster.saved(id, 'diverged')).to.deep.equal([]);
  });

  it('refuses a new version afterwards, and says what to write', async () => {
    await using cluster = await used(notes, 1);
    await cluster.deploy();
    await cluster.switched();
    await cluster.deploy(defineApp({ ...notes, version: 2, previous: notes }));
    const problem = await cluster.until(() => cluster.node('n1').replica.report().buildProblem, 'the build is refused');
    expect(problem).to.include('write version: 1');
  });

  it('waits after edited code has replayed calls, so that the unchanged program restores their results', async () => {
    await using cluster = await used(notes, 1);
    await cluster.crashInto(edited);
    await cluster.waitsFor('earlier calls of add were run again with another source text');
    const { group } = cluster.node('n1');
    const refusal = { code: 'INVALID_ARGUMENT', message: /takes no snapshot, because earlier calls of add/ };
    await rejects(group.takeSnapshot(), refusal);
    await rejects(group.checkpoint(), refusal);
    await cluster.crashInto();
    await cluster.until(() => cluster.node('n1').group.status().divergence, 'it differs from the edited code');
    await cluster.use(new RaftClient(cluster.connection())).keepState(nodeId('n1'));
    await cluster.switched();
    expect(await cluster.client.queries.ids()).to.deep.equal(['id-a']);
  });

  it('goes on with another source text once an operator has compacted the log', async () => {
    await using cluster = await used(notes, 1);
    await cluster.crashInto(
      defineApp({ ...notes, commands: { add: (state, text: string) => notes.commands.add(state, text) } }),
    );
    await cluster.waitsFor('raftctl compact');
    await cluster.node('n1').group.compact();
    await cluster.switched();
    expect(await cluster.client.queries.ids()).to.deep.equal(['id-a']);
  });

  const changes: Record<string, DeclaredApp> = {
    'has changed in fee': defineApp({ ...notes, state: () => ({ ...notes.state(), fee: 0 }) }),
    'adds the migration clear': defineApp({ ...notes, migrations: { clear: (state) => void (state.last = '') } }),
  };
  for (const [text, app] of Object.entries(changes))
    it(`tells a program that ${text} to deploy unchanged first`, async () => {
      await using cluster = await used(notes, 1);
      await cluster.crashInto(app);
      const { message } = await cluster.until(() => cluster.node('n1').group.failure, 'the node stops');
      expect(message).to.include(text).and.include('with the unchanged program first');
      await cluster.crashInto();
      await cluster.switched();
    });
});
