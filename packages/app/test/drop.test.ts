import { expect } from 'chai';
import { defineApp, effect } from '../src/index.js';
import { decodeMessage, encodeMessage } from '../src/machine/messages.js';
import { mergePages } from '../src/task-list.js';
import { AppCluster, ONCE } from './support/cluster.js';
import { rejection, TestLog } from './support/log.js';

const app = defineApp({
  name: 'work',
  state: () => ({}),
  effects: { sync: effect() },
  commands: {
    sync: (_state, orderingKey: string | undefined, { emit }) => emit('sync', undefined, { orderingKey }),
    later: (_state, orderingKey: string, { after }): string => after(0, 'sync', orderingKey),
  },
});

/** As if an older build had bootstrapped it. */
async function oldCluster(): Promise<AppCluster<typeof app>> {
  const cluster = await new AppCluster(app, 3).start();
  cluster.beginWithout('state', 'plansInputKeys');
  await cluster.until(() => cluster.running.every(({ replica }) => replica.machine.rules), 'the first entry');
  return cluster;
}

const versionOf = async (cluster: AppCluster<typeof app>) => (await cluster.leader()).group.status().clusterVersion;

describe('the cluster version', () => {
  it('is raised before a pending task is dropped, which waits for all members', async () => {
    await using cluster = await oldCluster();
    const { client } = cluster;
    const key = await client.commands.sync();
    expect((await rejection(client.drop('other'))).appCode).to.equal('UNKNOWN_TASK');
    expect(await versionOf(cluster)).to.equal(1);
    const [follower] = cluster.others(await cluster.leader());
    await cluster.stop(follower!.id);
    await cluster.pass(100);
    const refused = await rejection(client.drop(key, ONCE));
    expect(refused.message).to.include('needs cluster version 7').and.include(follower!.id);
    await cluster.start([follower!.id]);
    await client.drop(key);
    expect(await versionOf(cluster)).to.equal(7);
  });

  it('is raised before a command or a timer stores an ordering key, which an older build could not read', async () => {
    await using cluster = await oldCluster();
    const { client } = cluster;
    const [follower] = cluster.others(await cluster.leader());
    await cluster.stop(follower!.id);
    await cluster.pass(100);
    const refused = await rejection(client.commands.sync('a', ONCE));
    expect(refused.message).to.include('an ordering key needs cluster version 7');
    await client.commands.later('b');
    await cluster.pass(6_000);
    expect(await client.status()).to.include({ timers: 1, effects: 0, failures: 0 });
    await cluster.start([follower!.id]);
    await cluster.until(async () => (await client.status()).timers === 0, 'the timer');
    await client.commands.sync('a');
    expect((await client.tasks()).tasks.map(({ orderingKey }) => orderingKey)).to.deep.equal(['b', 'a']);
    expect(await versionOf(cluster)).to.equal(7);
  });

  it('is raised once all members of a new cluster have met, before its first ordering key', async () => {
    await using cluster = await (await new AppCluster(app, 3).recordMembers()).start(['n1', 'n2']);
    await cluster.leader();
    await cluster.pass(3_000);
    await cluster.start(['n3']);
    await cluster.until(async () => (await versionOf(cluster)) === 8, 'the raise');
    await cluster.stop('n3');
    await cluster.client.commands.sync('a');
    expect((await cluster.client.tasks()).tasks[0]).to.include({ orderingKey: 'a' });
    expect(cluster.lines).to.deep.equal([]);
  });
});

describe('a dropped effect that runs', () => {
  it('gets its signal, and holds up its ordering key until its handler ends', async () => {
    const events: string[] = [];
    await using cluster = new AppCluster(app, 1, (node, own) =>
      node.handle('sync', async (_input, { signal }) => {
        events.push('start');
        await own.pass(1_000);
        events.push(signal.aborted ? 'aborted' : 'end');
      }),
    );
    await cluster.start();
    const first = await cluster.client.commands.sync('a');
    await cluster.client.commands.sync('a');
    await cluster.client.drop(first);
    await cluster.until(() => events.length === 4, 'both runs');
    expect(events).to.deep.equal(['start', 'aborted', 'start', 'end']);
  });
});

describe('an entry of an older build', () => {
  it('ignores an ordering key as that build does, with a warning', () => {
    const [log, plain] = [new TestLog(app, 'seed'), new TestLog(app, 'seed')];
    const { header, input } = decodeMessage<object>(log.prepare('sync', 'a'));
    log.append(encodeMessage({ ...header, ordering: undefined }, input));
    plain.call('sync');
    expect(log.responses).to.deep.equal(plain.responses);
    expect(log.lines.join()).to.include('the effects of sync are not ordered');
  });
});

describe('the pages of several shards', () => {
  const page = (dues: number[], hasMore: boolean) => ({
    tasks: dues.map((due) => ({ due, sequence: 0, id: '', key: '' }) as never),
    hasMore,
  });

  it('merge up to the end of the first that has more, so that no task is skipped', () => {
    expect(mergePages([page([1, 3], true), page([2, 9], false)], 10)).to.deep.equal(page([1, 2, 3], true));
    expect(mergePages([page([1, 3], false), page([2, 9], false)], 3)).to.deep.equal(page([1, 2, 3], true));
    expect(mergePages([page([], false), page([2], false)], 1)).to.deep.equal(page([2], false));
  });
});
