import { rejects } from 'node:assert/strict';
import { expect } from 'chai';
import { testCluster } from '../../src/testing/index.js';
import { bank, sharded, withMigration } from './support/bank.js';

const OPTIONS = { timeout: 60_000 };

describe('testCluster of a sharded app', () => {
  it('rejects the calls that fail on shards', async () => {
    await using cluster = await testCluster(sharded, OPTIONS);
    const { commands } = cluster;
    await rejects(commands.copy({ from: 'ann', to: 'bob' }), { appCode: 'OTHER_SHARD' });
    await rejects(commands.deposit(''), /the shard key of deposit must be/);
    await commands.note({ owner: 'ann', id: 'a', size: 600_000 });
    await commands.deposit('bob');
    await rejects(commands.note({ owner: 'ann', id: 'b', size: 600_000 }), { appCode: 'KEY_TOO_LARGE' });
  });

  it('runs timers, effects, cron jobs and watches, and retries failures', async () => {
    await using cluster = await testCluster(sharded, OPTIONS);
    const watch = cluster.watch.balance('bob');
    expect((await watch.next()).value).to.equal(0);
    cluster.handle('credit', () => Promise.reject(new Error('closed')), { attempts: 1 });
    const key = await cluster.commands.send({ from: 'ann', to: 'bob' });
    expect((await cluster.failures()).map((failure) => failure.key)).to.deep.equal([key]);
    cluster.handle('credit', ({ to }) => cluster.commands.deposit(to));
    await cluster.retry(key);
    await rejects(cluster.dismiss(key), { appCode: 'UNKNOWN_FAILURE' });
    expect((await watch.next()).value).to.equal(1);
    cluster.cron('interest', '30 * * * *', () => cluster.commands.deposit('bob'));
    await cluster.commands.depositLater('bob');
    expect(await cluster.status()).to.include({ timers: 1, failures: 0 });
    await cluster.advance(3_600_000);
    expect(await cluster.queries.balance('bob')).to.equal(3);
  });

  it('deploys only a migration that keeps each row under its key', async () => {
    await using cluster = await testCluster(sharded, OPTIONS);
    await cluster.commands.deposit('ann');
    await cluster.commands.depositLater('ann');
    await rejects(cluster.deploy(withMigration(([owner, n]) => [owner.toUpperCase(), n])), /must keep their shard key/);
    const next = await cluster.deploy(withMigration(([owner, n]) => [owner, 100 * n]));
    await next.advance(3_600_000);
    expect(await next.queries.balance('ann')).to.equal(101);
  });

  it('refuses lead, SQLite, and a deploy that adds or removes shards', async () => {
    await using cluster = await testCluster(sharded, OPTIONS);
    await using plain = await testCluster(bank, OPTIONS);
    // @ts-expect-error: there are many leaders.
    expect(() => cluster.lead(() => undefined)).to.throw('has no lead');
    // @ts-expect-error: the app has no keys.
    await rejects(cluster.deploy(bank), /needs the result of shardApp/);
    // @ts-expect-error: the cluster has no shards.
    await rejects(plain.deploy(sharded), /restore of its backup/);
    // @ts-expect-error: SQLite has no shards.
    await rejects(testCluster(sharded, { sqlite: 'node:sqlite' }), /no option sqlite/);
  });
});
