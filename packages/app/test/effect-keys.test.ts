import type { RestoreSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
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
    const log = new TestLog(format.hasInputKeys ? app : asReleased(app));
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
    log.replica.modes.changes.evaluator.drop();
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

describe('the keys of the effects of an overdue timer', () => {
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

  /** A cluster that restores the backup with its dates an hour ahead, so that the backup's timer is overdue. */
  function restored(backup: RestoreSource, code = app): Cluster {
    const cluster = new AppCluster(code, 3);
    cluster.restore = backup;
    for (const id of ['n1', 'n2', 'n3']) cluster.skews.set(id, HOUR);
    return cluster;
  }

  const inputKeysOf = async (cluster: Cluster) => (await cluster.leader()).replica.machine.meta.inputKeys;

  for (const [kind, inputKeys, without] of [
    ['a new cluster', 'used', []],
    ['a cluster of 0.4.0 that has yet to record version 8', 'planned', []],
    ['a cluster of 0.2.0', undefined, ['plansInputKeys']],
    ['a cluster of 0.2.0 whose leader has version 7', undefined, ['plansInputKeys', 'hasInputKeys']],
  ] as const)
    it(`are those that it gave in ${kind}, also in a restore of a restored cluster`, async () => {
      const code = inputKeys === 'used' ? app : asReleased(app);
      await using cluster = await new AppCluster(code, 1).start();
      if (code !== app) cluster.beginWithout(...without);
      await cluster.pass(10_000);
      const { machine } = cluster.node('n1').replica;
      if (inputKeys === 'planned') machine.meta = { ...machine.meta, inputKeys };
      const backup = await saveWithTimer(cluster);
      const key = await charged(cluster);
      expect(key).to.be.a('string');
      await using copy = new AppCluster(code, 1);
      copy.restore = backup;
      await copy.start();
      await copy.pass(10_000);
      await using second = await (await restored(await copy.save(), code).recordMembers()).start(['n1', 'n2']);
      expect([await charged(copy), await charged(second)]).to.deep.equal([key, key]);
      for (const each of [cluster, copy, second]) expect(await inputKeysOf(each)).to.equal(inputKeys);
    });

  it('depend on their input once a leader of 0.4.0 has recorded that', async () => {
    await using cluster = await new AppCluster(asReleased(app), 1).start();
    cluster.beginWithout('plansInputKeys');
    await cluster.pass(10_000);
    const { entries, host } = cluster.node('n1').replica;
    await host!.write(entries.own({ type: 'useInputKeys' }));
    const backup = await saveWithTimer(cluster);
    await cluster.client.commands.order(['b', 'a']);
    await charged(cluster);
    await using copy = await restored(backup).start();
    const key = await charged(copy);
    const { tasks } = await cluster.client.tasks({ kind: 'effect' });
    expect(tasks.map((task) => task.key).indexOf(key!)).to.equal(1);
  });
});
