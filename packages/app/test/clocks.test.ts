import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { compareClocks, UNKNOWN_CLOCK } from '@lolraft/raft-core/internal';
import { defineApp, effect, RetryAfterError } from '../src/index.js';
import { AppCluster, HOUR, MINUTE } from './support/cluster.js';
import { rejection } from './support/log.js';

const app = defineApp({
  name: 'clocks',
  state: () => ({ fired: 0 }),
  effects: { mail: effect() },
  commands: {
    date: (_state, _input, { now }) => now.getTime(),
    set: (_state, delay: number, { after }) => after(delay, 'fire'),
    setAt: (_state, date: number, { at }) => at(new Date(date), 'fire'),
    fire: (state) => state.fired++,
    mail: (_state, _input, { emit }) => emit('mail'),
  },
  queries: { fired: (state) => state.fired },
});

describe('the comparison of clocks', () => {
  const compare = (offsets: (number | undefined)[], voters = 3) =>
    compareClocks(
      new Map(offsets.map((ms, i) => [`n${i + 1}`, ms === undefined ? UNKNOWN_CLOCK : { min: ms - 5, max: ms + 5 }])),
      ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, voters),
    );

  it('finds the clock that is far from the majority', () => {
    expect(compare([0, 1_900, -HOUR])).to.deep.equal({ own: 'right', ahead: 0, wrong: { n3: -HOUR } });
    expect(compare([0, -HOUR, -HOUR])).to.deep.include({ own: 'wrong', wrong: { n1: HOUR } });
  });

  it('gives the date that a majority has reached, if none agrees', () => {
    expect(compare([0, -HOUR])).to.include({ own: 'undecided', ahead: HOUR - 5 });
    expect(compare([0, HOUR])).to.include({ own: 'undecided', ahead: 0 });
    expect(compare([0, -HOUR, -2 * HOUR])).to.include({ own: 'undecided', ahead: HOUR - 5 });
  });

  it('needs responses of a majority, counts no learner, and lets an older build contradict no clock', () => {
    expect(compare([0, 0], 5)).to.equal(undefined);
    expect(compare([0, HOUR, HOUR], 1)).to.deep.include({ own: 'right', wrong: { n2: HOUR, n3: HOUR } });
    expect(compare([0, undefined, HOUR])).to.deep.include({ own: 'right', wrong: {} });
  });
});

describe('one wrong clock in three', () => {
  for (const skew of [2 * HOUR, -2 * HOUR])
    it(`dates no command and fires nothing, if a leader's jumps by ${skew} ms`, async () => {
      const early: number[] = [];
      await using cluster = new AppCluster(app, 3, (node, own) =>
        node.cron('job', '* * * * * *', ({ scheduledAt }) => void early.push(Number(scheduledAt) - own.date)),
      );
      await cluster.start();
      const { client } = cluster;
      await client.commands.set(15 * MINUTE);
      const { id, replica } = await cluster.leader();
      cluster.skews.set(id, skew);
      expect(await client.commands.date()).to.be.closeTo(cluster.date, 1_000);
      expect((await cluster.leader()).id).to.not.equal(id);
      const runs = early.length;
      await cluster.pass(6_000);
      expect(early.length).to.be.at.least(runs + 5);
      expect(Math.max(...early)).to.be.at.most(0);
      expect(await client.queries.fired()).to.equal(0);
      expect((await client.status()).wrongClocks?.[id]).to.be.closeTo(skew, 100);
      expect(replica.report().clockProblem).to.include(`the clock of ${id} is 2 h ${skew > 0 ? 'ahead' : 'behind'}`);
      const refused = await rejection((await cluster.leader()).group.transferLeadership(nodeId(id)));
      expect(refused.message).to.include('wrong clock');

      cluster.skews.delete(id);
      await cluster.makeLeader(id);
      await cluster.until(async () => (await client.status()).wrongClocks === undefined, 'the status', 6_000);
      expect(cluster.lines.filter((line) => line.includes('clock'))).to.have.lengthOf(2);
    });

  it('fires no timer early while another node is down, and commands and effects continue', async () => {
    let mails = 0;
    await using cluster = new AppCluster(app, 3, (node) => node.handle('mail', () => mails++));
    await cluster.start();
    const { client } = cluster;
    await cluster.makeLeader('n1');
    await client.commands.set(20_000);
    const due = cluster.date + 20_000;
    await cluster.stopAll();
    cluster.skews.set('n1', 2 * HOUR);
    await cluster.start(['n1', 'n2']);
    await client.commands.mail();
    expect(cluster.findLeader()?.id).to.equal('n1');
    await cluster.until(() => mails === 1, 'the effect');
    expect(cluster.node('n1').replica.report().clockProblem).to.include('no majority of the clocks agrees');
    await cluster.until(async () => (await client.queries.fired()) === 1, 'the timer');
    expect(cluster.date).to.be.closeTo(due, 1_000);
  });

  for (const skew of [-10_000, 2 * HOUR])
    it(`that jumps by ${skew} ms dates no command while another node is down`, async () => {
      await using cluster = await new AppCluster(app, 3).start();
      await cluster.makeLeader('n1');
      await cluster.stop('n3');
      cluster.skews.set('n1', skew);
      expect(await cluster.client.commands.date()).to.be.closeTo(cluster.date, 1_000);
      expect(cluster.findLeader()?.id).to.equal('n2');
    });

  it('that is behind from the start does not lead while another node is down', async () => {
    for (const id of ['n1', 'n2']) {
      await using cluster = new AppCluster(app, 3);
      await cluster.start();
      await cluster.leader();
      await cluster.stopAll();
      cluster.skews.set(id, -10_000);
      await cluster.start(['n1', 'n2']);
      expect(await cluster.client.commands.date()).to.be.closeTo(cluster.date, 1_000);
    }
  });

  it('fires nothing at a leader that is cut off', async () => {
    await using cluster = await new AppCluster(app, 3).start();
    await cluster.client.commands.set(15 * MINUTE);
    await cluster.pass(1_000);
    const leader = await cluster.leader();
    const { lastIndex } = leader.group.log;
    cluster.isolate(leader);
    cluster.skews.set(leader.id, 2 * HOUR);
    leader.replica.scheduler?.wake();
    await cluster.nextLeader(leader);
    await cluster.pass(10_000);
    expect(leader.group.log.lastIndex).to.equal(lastIndex);
  });
});

describe('a corrected clock', () => {
  for (const count of [1, 3])
    it(`leaves no timer, retry or cron job parked, on ${count} nodes`, async () => {
      const attempts: number[] = [];
      const runs: number[] = [];
      await using cluster = new AppCluster(app, count, (node, own) => {
        node.cron('job', '*/5 * * * * *', ({ scheduledAt }) => void runs.push(Number(scheduledAt) - own.date));
        node.handle('mail', () => {
          if (attempts.push(own.date) === 1) throw new RetryAfterError('busy', 10_000);
        });
      });
      for (const id of cluster.ids) cluster.skews.set(id, 2 * HOUR);
      await cluster.start();
      const { client } = cluster;
      const setAt = cluster.date;
      await client.commands.set(20_000);
      await client.commands.setAt(cluster.date + 2 * HOUR + 20_000);
      await client.commands.mail();
      await cluster.until(async () => (await client.tasks({ kind: 'effect' })).tasks[0]?.attempts === 1, 'a failure');
      cluster.skews.clear();
      await cluster.until(async () => (await client.queries.fired()) === 1, 'the timer', 30_000);
      expect(cluster.date - setAt).to.be.at.least(20_000);
      expect(attempts[1]! - attempts[0]!).to.be.within(10_000, 20_000);
      expect(runs.slice(-2).map(Math.abs)).to.satisfy((late: number[]) => late.length === 2 && Math.max(...late) < 100);
      // The timer with a date keeps it.
      expect(await client.status()).to.include({ timers: 1, effects: 0 });
    });

  it('that was ahead does not keep later missed runs from being made up', async () => {
    const runs: number[] = [];
    await using cluster = new AppCluster(app, 1, (node) =>
      node.cron('job', '*/5 * * * * *', ({ scheduledAt }) => void runs.push(Number(scheduledAt))),
    );
    cluster.skews.set('n1', 24 * HOUR);
    await cluster.start();
    await cluster.until(() => runs.length > 0, 'a run');
    cluster.skews.clear();
    await cluster.until(() => runs.at(-1)! <= cluster.date, 'a run by the right clock');
    const before = runs.length;
    cluster.skews.set('n1', 3 * MINUTE);
    await cluster.until(() => runs.at(-1)! > cluster.date + 3 * MINUTE - 5_000, 'the last missed run');
    expect(runs.length - before).to.be.at.least(36);
  });

  it('that was behind fires no timer early, and makes up no run that has happened', async () => {
    const runs: number[] = [];
    await using cluster = new AppCluster(app, 1, (node) =>
      node.cron('job', '* * * * * *', ({ scheduledAt }) => void runs.push(Number(scheduledAt))),
    );
    await cluster.start();
    await cluster.client.commands.set(HOUR);
    cluster.skews.set('n1', -1_000 * HOUR);
    await cluster.until(() => runs.at(-1)! < cluster.date - HOUR, 'a run by the wrong clock');
    cluster.skews.clear();
    await cluster.until(() => runs.at(-1)! > cluster.date - 1_000, 'a run by the right clock');
    expect(runs.length).to.be.below(30);
    expect(new Set(runs).size).to.equal(runs.length);
    expect(await cluster.client.queries.fired()).to.equal(0);
  });
});
