// Scenarios about a cluster's versions, members and groups, and about the queues of lock.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import type { Cluster, NodeStatus } from './cluster.js';
import { listShards } from './list-shards.js';
import type { Scenario } from './scenario.js';
import { groups, type Service, serviceNamed, tally } from './services.js';
import { takeSnapshots } from './snapshots.js';

function awaitOutput({ servers }: Cluster, id: string, text: string): Promise<void> {
  return until(() => {
    servers.check();
    return servers.log(id).includes(text);
  }, `${id} prints "${text}"`);
}

/** A cluster that `raftctl init` has created. All others have the automatic bootstrap. */
function manual(original: Service): Required<Pick<Scenario, 'service' | 'create'>> {
  const service: Service = {
    ...original,
    start: (cluster, options) => original.start(cluster, { ...options, bootstrap: 'manual' }),
  };
  return {
    service,
    async create(cluster) {
      const init = async (): Promise<void> => {
        for (const { id } of cluster.servers.nodes) await awaitOutput(cluster, id, 'raftctl init');
        await cluster.run('raftctl', ['init']);
      };
      await Promise.all([service.start(cluster), init()]);
    },
  };
}

async function versionOf(cluster: Cluster, group = 'main'): Promise<number> {
  return Math.max(...(await cluster.statuses(group)).map(({ clusterVersion }) => clusterVersion));
}

/** Checks that each group has got the floor, and that a raise to the highest version changes no data. */
function hasVersions(service: Service) {
  return async (cluster: Cluster): Promise<void> => {
    const groups = service.isSharded ? await shardsOf(cluster) : ['main'];
    for (const group of groups)
      await until(async () => (await versionOf(cluster, group)) === 10, `${group} has the floor`);
    const contents = await service.contents(cluster);
    await cluster.run('raftctl', ['cluster-version', 'raise', '--yes']);
    const [status] = await cluster.statuses();
    for (const group of groups) assert.equal(await versionOf(cluster, group), status?.build?.versions.max);
    assert.equal(await service.contents(cluster), contents);
  };
}

async function shardsOf(cluster: Cluster): Promise<string[]> {
  return [...new Set((await listShards(cluster)).match(/\bmain\b|shard-\d+/g))];
}

function lockAtVersion1(): Scenario {
  const service = serviceNamed('lock');
  const assertVersion = async (cluster: Cluster): Promise<void> => assert.equal(await versionOf(cluster), 1);
  return {
    name: 'lock-version-1',
    service,
    arrange: (cluster) => takeSnapshots(cluster, service),
    async stop(cluster) {
      await assertVersion(cluster);
      await cluster.stop();
    },
    check: { title: 'keeps its locks in a raise from version 1', run: hasVersions(service) },
  };
}

/** `raftctl init` raises the groups that exist. A later shard of kvs goes only to version 6. */
function shardVersions(): Scenario {
  const { service, create } = manual(serviceNamed('kvs-shards'));
  const assertVersions = async (cluster: Cluster): Promise<void> => {
    const versions = await Promise.all((await shardsOf(cluster)).map((group) => versionOf(cluster, group)));
    assert.deepEqual(new Set(versions), new Set([6, 10]));
  };
  return {
    name: 'shard-versions',
    service,
    create,
    async arrange(cluster) {
      await cluster.run('raftctl', ['shards', 'split', 'm']);
    },
    async stop(cluster) {
      await assertVersions(cluster);
      await cluster.stop();
    },
    check: { title: 'keeps its keys in a raise from versions 6 and 10', run: hasVersions(service) },
  };
}

const roles = ({ membership }: NodeStatus): string => membership.members.map(({ id, role }) => `${id} ${role}`).join();

/** n2 is being demoted. The joint configuration cannot commit, because its new voters include n3, which is down. */
const changingMembers: Scenario = {
  name: 'changing-members',
  service: serviceNamed('kvs'),
  async stop(cluster) {
    await cluster.servers.kill('n3');
    await cluster.run('kvs', ['get', 'first']);
    const change = cluster.run('raftctl', ['demote', 'n2', '--force', '--yes', '--timeout', '5s']);
    await assert.rejects(change, /leadership|timed out|timeout/i);
    for (const { membership } of await cluster.statuses()) assert(membership.joint && !membership.committed);
    await cluster.kill();
  },
  async inspect(cluster) {
    const joint = 'voters n1, n3; outgoing n1, n2, n3';
    for (const { id, dataDir } of cluster.servers.nodes) {
      const last = (await cluster.run('raftctl', ['log', 'dump', dataDir])).match(/voters .*/g)?.at(-1);
      assert.equal(last?.startsWith(joint), id !== 'n3', `the last configuration of ${id} has ${last}`);
    }
  },
  check: {
    title: 'completes the change',
    async run(cluster) {
      const isDone = ({ membership }: NodeStatus): boolean => membership.committed && !membership.joint;
      await until(async () => (await cluster.statuses()).every(isDone), 'the change is complete');
      for (const status of await cluster.statuses())
        assert.deepEqual(roles(status).split(',').sort(), ['n1 voter', 'n2 learner', 'n3 voter']);
    },
  },
};

/** See `fixtures/programs/journals.mjs`. */
function manyGroups(): Scenario {
  const membersOf = async (cluster: Cluster): Promise<void> => {
    await cluster.run('journals.mjs', ['members', 'groups']);
  };
  return {
    name: 'groups',
    service: groups,
    async create(cluster) {
      await groups.start(cluster);
      writeFileSync(cluster.file('create-groups'), '');
      await awaitOutput(cluster, 'n3', 'the groups are created');
    },
    async arrange(cluster) {
      for (const group of ['eu', 'anna'])
        await cluster.run('kvs', ['snapshot', 'now', '--wait', '--group', group, '--node', cluster.urlOf('n1')]);
    },
    async stop(cluster) {
      await membersOf(cluster);
      await cluster.stop();
    },
    check: {
      title: 'knows the members of each group, and the name of a removed one',
      async run(cluster) {
        await membersOf(cluster);
        writeFileSync(cluster.file('reuse-name'), '');
        await awaitOutput(cluster, 'n3', 'the name is still used');
      },
    },
  };
}

/** See `fixtures/programs/waiters.mjs`. One queue is in the snapshots, and one in the log after them. */
function lockWaiters(): Scenario {
  const lock = serviceNamed('lock');
  const queues = ['in-snapshot', 'in-log'];
  const service: Service = {
    ...lock,
    contents: async (cluster) =>
      (await cluster.run('lock', ['ls', '--json'])) + (await cluster.run('waiters.mjs', ['read', ...queues])),
  };
  return {
    name: 'lock-waiters',
    ...manual(service),
    async arrange(cluster) {
      await cluster.run('waiters.mjs', ['queue', 'in-snapshot']);
      await takeSnapshots(cluster, service);
      await cluster.run('waiters.mjs', ['queue', 'in-log']);
    },
    check: {
      title: 'grants the locks to the waiters in their order',
      async run(cluster) {
        await cluster.run('waiters.mjs', ['drain', ...queues]);
      },
    },
  };
}

export const CLUSTER_SCENARIOS: readonly Scenario[] = [
  lockAtVersion1(),
  shardVersions(),
  changingMembers,
  manyGroups(),
  lockWaiters(),
  { name: 'manual-app', ...manual(tally()) },
];
