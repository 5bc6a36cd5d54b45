import { expect } from 'chai';
import { defineApp, effect, type EffectOptions } from '../src/index.js';
import { AppCluster } from './support/cluster.js';

const app = defineApp({
  name: 'mailer',
  state: () => ({}),
  effects: { mail: effect<number>() },
  commands: {
    send(_state, count: number, { emit }) {
      for (let to = 0; to < count; to++) emit('mail', to);
    },
  },
});

/** Resolves once handlers that take `duration` milliseconds run. */
async function mailing(count: number, duration: number, options?: EffectOptions) {
  const sent: { to: number; by: string }[] = [];
  const cluster = new AppCluster(app, count, (node, own, by) =>
    node.handle('mail', (to) => (sent.push({ to, by }), own.pass(duration)), options),
  );
  await cluster.start();
  await cluster.leader();
  await cluster.client.commands.send(100);
  await cluster.until(() => sent.length > 0, 'a handler');
  const repeats = async () => {
    await cluster.until(async () => (await cluster.client.status()).effects === 0, 'all mails');
    return sent.length - 100;
  };
  return { cluster, sent, repeats, [Symbol.asyncDispose]: () => cluster.close() };
}

describe('a handover', () => {
  for (const count of [1, 3])
    it(`repeats no effect in a rolling restart of ${count} nodes, and starts none at a stopping node`, async () => {
      await using test = await mailing(count, 3_000);
      const { cluster, sent } = test;
      for (let restarts = 0; restarts < 3; restarts++) {
        const { id, host } = await cluster.leader();
        await cluster.pass(500);
        const before = sent.length;
        await host.handOverToStop();
        await cluster.pass(500);
        await cluster.shutDown(id);
        expect(sent.slice(before).filter(({ by }) => by === id)).to.deep.equal([]);
        await cluster.start([id]);
      }
      expect(await test.repeats()).to.equal(0);
    });

  it('repeats no effect in a transfer', async () => {
    await using test = await mailing(3, 3_000);
    await test.cluster.client.client.transferLeadership();
    expect(await test.repeats()).to.equal(0);
    expect(new Set(test.sent.map(({ by }) => by)).size).to.equal(2);
  });

  it('repeats no effect in a transfer by priority', async () => {
    await using test = await mailing(3, 3_000);
    const leader = await test.cluster.leader();
    const { host } = test.cluster.others(leader)[0]!;
    await leader.group.changeMembership([{ type: 'prioritize', id: host.id, priority: 9 }]);
    await test.cluster.until(() => test.sent.at(-1)?.by === host.id, 'the transfer');
    expect(await test.repeats()).to.equal(0);
  });

  it('leaves half of its timeout for the transfer', async () => {
    await using test = await mailing(3, 20_000, { drainTimeout: 60_000 });
    const leader = await test.cluster.leader();
    expect((await leader.group.transferLeadership(undefined, { timeout: 2_000 })).leader).to.not.equal(leader.id);
  });

  it('that fails lets the handlers continue', async () => {
    await using test = await mailing(1, 100);
    await test.cluster.node('n1').host.handOver();
    await test.cluster.fails(test.cluster.node('n1').group.transferLeadership());
    expect(await test.repeats()).to.equal(0);
  });

  it('waits only for drainTimeout, and logs what is repeated', async () => {
    await using test = await mailing(3, 20_000, { drainTimeout: 2_000, concurrency: 50 });
    const { cluster } = test;
    const { id } = await cluster.leader();
    const begun = cluster.date;
    await cluster.shutDown(id);
    expect(cluster.date - begun).to.be.within(2_000, 3_000);
    expect(cluster.lines.join()).to.include('the next leader repeats mail');
    expect(await test.repeats()).to.equal(50);
  });

  it('does not return to a node that stops', async () => {
    await using test = await mailing(3, 100);
    const { cluster } = test;
    const stopping = await cluster.leader();
    await stopping.host.handOverToStop();
    await cluster.pass(1_000);
    const error = await cluster.fails((await cluster.leader()).group.transferLeadership(stopping.host.id));
    expect(error.message).to.include('is stopping');
  });
});
