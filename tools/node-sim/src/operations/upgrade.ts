// A cluster at version 1 is upgraded node by node under load, and may roll back (rule 20). The older build differs only
// in its cluster versions: its apps are those of this build.
import { CLUSTER_VERSION, DEFAULT_GROUP } from '@lolraft/raft-core';
import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { Bank } from '../services/bank.js';
import { chooseService } from '../services/choose.js';
import type { Service } from '../services/service.js';
import type { Cluster } from '../world/cluster.js';
import { insist } from '../world/raftctl.js';
import { RELEASED, runAsReleased } from '../world/released.js';
import { create } from '../world/runbooks.js';
import { Violation, type World } from '../world/world.js';
import { Production } from './production.js';

class VersionChecker {
  /** The highest committed version, and the index of its entry. */
  committed = { version: 0, index: 0 };
  limit: number = CLUSTER_VERSION;

  expect(wanted: number): void {
    const { version } = this.committed;
    if (version !== wanted) throw new Violation(`cluster version: it is ${version} instead of ${wanted}`);
  }

  check(cluster: Cluster): void {
    for (const [id, { host }] of cluster.nodes) {
      const { configurations, commitIndex, leadership, build } = host.group(DEFAULT_GROUP).consensusState;
      const versionAt = (index: number): number => configurations.at(index).configuration.clusterVersion;
      const version = versionAt(commitIndex);
      if (leadership !== undefined && build !== RELEASED && versionAt(leadership.termStart) < CLUSTER_VERSION)
        throw new Violation(`cluster version: ${id} leads below the floor`);
      if (version > this.limit) throw new Violation(`cluster version: ${id} has ${version} without a raise`);
      if (version < this.committed.version && commitIndex >= this.committed.index)
        throw new Violation(`cluster version: ${id} has ${version} after ${this.committed.version}`);
      if (version > this.committed.version && commitIndex > 0)
        this.committed = { version, index: configurations.at(commitIndex).index };
    }
  }
}

export async function simulateUpgrade(world: World): Promise<void> {
  const { random } = world;
  const upgraded = new Set<string>();
  const app = chooseService(world, ['memory', 'raft-app', 'kvs', 'lock']);
  // The end of a log of calls would raise the cluster version.
  if (app instanceof Bank) app.build = { ...app.build, logsCalls: true };
  const service: Service = {
    hasShards: false,
    mayDiffer: false,
    connect: (target) => app.connect(target),
    launch(settings) {
      if (!upgraded.has(settings.process.machine.id)) runAsReleased(1);
      return app.launch(settings);
    },
  };
  const production = new Production(world, service, undefined);
  const { cluster } = production;
  const checker = new VersionChecker();
  const write = async (): Promise<void> => {
    await production.writeSome(1);
    checker.check(cluster);
  };
  const switchBuild = async (id: string): Promise<void> => {
    const action = upgraded.delete(id) ? 'rollback' : 'upgrade';
    if (action === 'upgrade') upgraded.add(id);
    world.log(`== ${action} ${id}`);
    world.count(`${action} at ${checker.committed.version < CLUSTER_VERSION ? 'a low version' : 'the floor'}`);
    if (random.chance(0.3)) cluster.crash(id);
    else await cluster.stop(id);
    await world.sleep(random.between(0, 3_000));
    await cluster.start(id);
    await write();
  };
  // `raftctl init` of the last release would raise the cluster.
  cluster.settings = { ...cluster.settings, bootstrap: 'auto' };
  await create(cluster);
  await write();
  production.startLoad();
  for (let steps = random.int(6); steps > 0; steps--) await switchBuild(random.pick(cluster.ids));
  for (const id of cluster.ids) if (!upgraded.has(id)) await switchBuild(id);
  checker.expect(CLUSTER_VERSION);
  if (random.chance(0.5)) {
    checker.limit = CLUSTER_VERSION_MAX;
    await insist(cluster, 'cluster-version', 'raise', '--yes');
    await write();
    checker.expect(CLUSTER_VERSION_MAX);
    world.count('raise');
  } else for (const id of cluster.ids) await switchBuild(id);
  production.stopLoad();
  const { now } = world;
  production.writes.check('the cluster', await production.read(), now);
}
