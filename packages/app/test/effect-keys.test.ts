import type { RestoreSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp, effect } from '../src/index.js';
import { AppCluster, HOUR, MINUTE } from './support/cluster.js';
import { TestLog } from './support/log.js';

const app = defineApp({
  name: 'billing',
  state: () => ({ open: [] as unknown[] }),
  effects: { charge: effect<unknown>() },
  commands: {
    order: (state, open: unknown[]) => void (state.open = open),
    plan: (_state, _input: undefined, { after }): string => after(MINUTE, 'bill'),
    bill: ({ open }, _input: undefined, { emit }): string[] => open.map((order) => emit('charge', order)),
  },
});
type Cluster = AppCluster<typeof app>;

describe('the key of an effect of a timer', () => {
  function keysOf(orders: unknown[], format: { hasInputKeys?: true } = { hasInputKeys: true }): string[] {
    const log = new TestLog(app);
    log.call('order', orders);
    log.machine.tasks.put({
      id: 't',
      key: '',
      kind: 'timer',
      name: 'bill',
      input: '',
      due: 0,
      sequence: 0,
      attempts: 0,
    });
    return log.operate({ type: 'fire', id: 't', version: 1, derivesIds: true, ...format }) as string[];
  }

  it('stays with its input at any position, and is never that of another effect', () => {
    const [before, after] = [keysOf(['a', 'b']), keysOf(['c', 'b', 'a', 'a'])];
    expect(after.map((key) => before.indexOf(key))).to.deep.equal([-1, 1, 0, -1]);
    expect(new Set(after).size).to.equal(4);
  });

  it('ignores the order of properties, in which replicas may differ', () => {
    const within = (make: () => object): unknown[] => [make(), { list: [make()] }, new Map([[1n, make()]])];
    expect(keysOf(within(() => ({ a: 1, b: 2 })))).to.deep.equal(keysOf(within(() => ({ b: 2, a: 1 }))));
  });

  it('is the same in each replay of an entry of version 7 or 8', () => {
    expect([...keysOf(['a'], {}), ...keysOf(['a'])]).to.deep.equal([
      'c6eb310c-44f0-4877-b7fb-4b614b3797b2',
      '8f667a4f-57dc-4769-a610-5ea0056dd6cd',
    ]);
  });
});

describe('cluster version 8', () => {
  const versionOf = async (cluster: Cluster): Promise<number> => (await cluster.leader()).group.status().clusterVersion;

  async function charged(cluster: Cluster): Promise<string | undefined> {
    await cluster.pass(MINUTE + 1_000);
    return (await cluster.client.tasks({ kind: 'effect' })).tasks[0]?.key;
  }

  async function saveWithTimer(cluster: Cluster): Promise<RestoreSource> {
    await cluster.client.commands.order(['a']);
    await cluster.client.commands.plan();
    await cluster.pass(1_000);
    return cluster.save();
  }

  /** Its timer is overdue. */
  function restored(backup: RestoreSource): Cluster {
    const cluster = new AppCluster(app, 3);
    cluster.restore = backup;
    for (const id of ['n1', 'n2', 'n3']) cluster.skews.set(id, HOUR);
    return cluster;
  }

  for (const [kind, version] of [
    ['new', 8],
    ['upgraded', 7],
    ['raised', 8],
  ] as const)
    it(`gives a cluster that is ${kind} version ${version}, and the same keys after a restore with a node down`, async () => {
      await using cluster = await new AppCluster(app, 3).start();
      if (kind !== 'new') cluster.beginWithout('plansInputKeys');
      await cluster.pass(10_000);
      if (kind === 'raised') await cluster.client.client.raiseClusterVersion(8);
      const backup = await saveWithTimer(cluster);
      const key = await charged(cluster);
      await using copy = await (await restored(backup).recordMembers()).start(['n1', 'n2']);
      expect(await charged(copy))
        .to.be.a('string')
        .and.equal(key);
      expect([await versionOf(cluster), await versionOf(copy)]).to.deep.equal([version, version]);
    });

  it('holds up the restored timers until an older member is upgraded', async () => {
    await using cluster = await new AppCluster(app, 1).start();
    await using copy = restored(await saveWithTimer(cluster));
    copy.builds.set('n3', { min: 1, max: 7 });
    await copy.start();
    expect(await charged(copy)).to.equal(undefined);
    expect(copy.lines.join()).to.include('timers wait');
    await copy.stop('n3');
    expect(await charged(copy)).to.equal(await charged(cluster));
  });

  it('leaves a new cluster with an older member at version 7, also while that is down', async () => {
    await using cluster = new AppCluster(app, 3);
    cluster.builds.set('n3', { min: 1, max: 7 });
    await saveWithTimer(await cluster.start());
    await cluster.stop('n3');
    expect(await charged(cluster)).to.be.a('string');
    expect(await versionOf(cluster)).to.equal(7);
  });
});
