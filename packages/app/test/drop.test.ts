import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { defineApp, effect } from '../src/index.js';
import { decodeMessage, encodeMessage } from '../src/machine/messages.js';
import { mergePages } from '../src/task-list.js';
import { AppCluster } from './support/cluster.js';
import { rejection, TestLog, thrown } from './support/log.js';

const app = defineApp({
  name: 'work',
  state: () => ({}),
  effects: { sync: effect() },
  commands: {
    sync: (_state, orderingKey: string | undefined, { emit }) => emit('sync', undefined, { orderingKey }),
    later: (_state, orderingKey: string, { after }): string => after(0, 'sync', orderingKey),
  },
});

describe('a cluster that 0.1.0 has created', () => {
  it('takes ordering keys and drops a pending task while a member is down', async () => {
    await using cluster = await new AppCluster(asReleased(app), 3).start();
    cluster.beginWithout('state', 'plansInputKeys');
    const { client } = cluster;
    await cluster.stop(cluster.others(await cluster.leader())[0]!.id);
    await client.drop(await client.commands.sync());
    expect((await rejection(client.drop('other'))).appCode).to.equal('UNKNOWN_TASK');
    await client.commands.later('b');
    await cluster.until(async () => (await client.status()).timers === 0, 'the timer');
    await client.commands.sync('a');
    expect((await client.tasks()).tasks.map(({ orderingKey }) => orderingKey)).to.deep.equal(['b', 'a']);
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
    const [log, plain] = [new TestLog(asReleased(app), 'seed'), new TestLog(asReleased(app), 'seed')];
    const { header, input } = decodeMessage<object>(log.prepare('sync', 'a'));
    log.append(encodeMessage({ ...header, ordering: undefined }, input));
    plain.call('sync');
    expect(log.responses).to.deep.equal(plain.responses);
    expect(log.lines.join()).to.include('the effects of sync are not ordered');
  });

  it('refuses a command with an ordering key, and postpones such a timer, if it allows none', () => {
    const log = new TestLog(asReleased(app));
    const append = (payload: Uint8Array): unknown => {
      const { header, input } = decodeMessage<object>(payload);
      return log.append(encodeMessage({ ...header, ordering: false }, input));
    };
    expect(thrown(() => append(log.prepare('sync', 'a'))).appCode).to.equal('VERSION_PENDING');
    const id = log.call('later', 'b') as string;
    append(log.replica.entries.own({ type: 'fire', id, version: 1 }));
    expect([...log.machine.tasks.values()].map(({ id, due, attempts }) => [id, due, attempts])).to.deep.equal([
      [id, log.machine.meta.now + 5_000, 0],
    ]);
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
