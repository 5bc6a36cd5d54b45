import { once } from 'node:events';
import { defineApp, effect, Table } from '@lolraft/app';
import { systemClock } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { shardApp } from '../../src/declared/index.js';
import { rejection, sharded1 } from './support/bank.js';
import { depositing, OWNERS } from './support/depositing.js';
import { DeclaredService } from './support/service.js';

const VALUES = [
  new Map([[1n, new Set(['a\nb', undefined])]]),
  new Date(86_400_000),
  2n ** 80n,
  new Uint8Array([0, 10, 255]),
  { nothing: undefined, nan: NaN, text: 'é\n\ud800' },
];

describe('a declared app on shards', function () {
  this.timeout(120_000);

  it('keeps its values and applies each command once, over splits, merges and a restart from snapshots', async () => {
    await using cluster = await new DeclaredService().deploy(sharded1);
    const client = cluster.connect(sharded1);
    for (const owner of OWNERS)
      for (const [id, value] of VALUES.entries()) await client.commands.note({ owner, id, value });
    const timer = await client.commands.promise({ owner: 'pear', delay: 3_600_000 });
    const expectValues = async (): Promise<void> => {
      for (const owner of OWNERS) expect(await client.queries.notes(owner)).to.deep.equal(VALUES);
      expect(await client.status()).to.include({ version: 1, timers: 1, failures: 0 });
    };

    const stop = depositing(client, cluster.service.clock);
    await cluster.admin.split('m');
    await cluster.admin.split('p');
    await expectValues();
    await cluster.admin.merge('m');
    const balances = await stop();
    await expectValues();

    for (const { host } of cluster.service.nodes.values())
      for (const { group } of (await cluster.admin.map()).shards) await host.group(group).takeSnapshot();
    await cluster.deploy(sharded1);
    await expectValues();
    await cluster.admin.merge('p');
    expect(await Promise.all(OWNERS.map((owner) => client.queries.balance(owner)))).to.deep.equal(balances);
    expect(await client.commands.cancel({ owner: 'pear', timer })).to.equal(true);
    expect(cluster.lines).to.deep.equal([]);
  });

  it('keeps ordered effects going over a split while a host is down, and aborts the run that moves', async () => {
    const app = defineApp({
      name: 'map',
      state: () => ({ rows: new Table<string, number>() }),
      effects: { sync: effect<number>() },
      commands: { sync: (_state, id: number, { emit }) => emit('sync', id, { orderingKey: 'row' }) },
    });
    const sharded = shardApp(app, { sync: () => 'pear' });
    const runs: { id: number; signal: AbortSignal }[] = [];
    await using cluster = await new DeclaredService(systemClock()).deploy(sharded, undefined, (hosted) =>
      hosted.handle('sync', (id, { signal }) => runs.push({ id, signal }) === 1 && once(signal, 'abort')),
    );
    const client = cluster.connect(sharded);
    for (const id of [1, 2]) await client.commands.sync(id);
    const [{ group } = { group: '' }] = (await cluster.admin.map()).shards;
    const follower = cluster.service.running.find(({ host }) => !host.group(group).isLeader);
    await cluster.service.stop(follower!.host.id);
    await cluster.admin.split('m');
    await client.commands.sync(3);
    await until(() => runs.length === 4, 'all effects');
    expect(runs.map(({ id }) => id)).to.deep.equal([1, 1, 2, 3]);
    expect(String(runs[0]!.signal.reason)).to.include('has moved to another shard');
  });

  it('stops a command at its time limit', async () => {
    const app = defineApp({
      name: 'map',
      state: () => ({ rows: new Table<string, number>() }),
      timeLimits: { command: 50 },
      commands: {
        spin({ rows }, key: string): void {
          for (;;) rows.set(key, 1);
        },
      },
    });
    const sharded = shardApp(app, { spin: (key) => key });
    await using cluster = await new DeclaredService(systemClock(), ['h1']).deploy(sharded, ['h1']);
    expect(await rejection(cluster.connect(sharded).commands.spin('fig'))).to.include({
      appCode: 'TIME_LIMIT_EXCEEDED',
    });
  });

  it('changes nothing if a command throws, or reaches beyond its key', async () => {
    await using cluster = await new DeclaredService().deploy(sharded1);
    const { commands, queries } = cluster.connect(sharded1);
    await commands.deposit({ owner: 'apple', amount: 5 });
    const overdrawn = await rejection(commands.deposit({ owner: 'apple', amount: -6 }));
    expect(overdrawn).to.include({ appCode: 'OVERDRAWN', outcome: 'not_applied' });
    for (const [how, appCode] of [
      ['bug', 'COMMAND_FAILED'],
      ['row', 'OTHER_SHARD'],
      ['scan', 'OTHER_SHARD'],
      ['table', 'INVALID_VALUE'],
      ['field', 'INVALID_VALUE'],
    ] as const)
      expect(await rejection(commands.misuse({ owner: 'apple', how })), how).to.include({
        appCode,
        outcome: 'not_applied',
      });
    for (const owner of ['', 'x'.repeat(257), 7 as never])
      expect(await rejection(queries.balance(owner))).to.include({ code: 'INVALID_ARGUMENT' });
    expect(await rejection(commands.deposit(undefined as never))).to.include({ appCode: 'INVALID_INPUT' });
    expect(await queries.balance('apple')).to.equal(5);
    expect(await queries.notes('apple')).to.deep.equal([]);
  });

  it('refuses the write that makes a key too large, and moves the largest keys', async () => {
    await using cluster = await new DeclaredService().deploy(sharded1);
    const client = cluster.connect(sharded1);
    const { commands, queries } = client;
    const value = '€'.repeat(100_000);
    for (const owner of ['melon', 'pear', 'plum']) {
      for (const id of [0, 1, 2]) await commands.note({ owner, id, value });
      expect(await rejection(commands.note({ owner, id: 3, value }))).to.include({ appCode: 'KEY_TOO_LARGE' });
    }
    const mail = { owner: 'pear', id: 1, text: 'x'.repeat(250_000) };
    await commands.send(mail);
    expect(await rejection(commands.send(mail))).to.include({ appCode: 'KEY_TOO_LARGE' });

    await cluster.admin.split('m');
    expect(await queries.notes('pear')).to.deep.equal([value, value, value]);
    expect(await client.status()).to.include({ effects: 1 });
    expect(await rejection(commands.note({ owner: 'pear', id: 3, value }))).to.include({ appCode: 'KEY_TOO_LARGE' });
    await commands.note({ owner: 'pear', id: 0, value: undefined });
    await commands.note({ owner: 'pear', id: 3, value });
  });

  it('yields no result of a watch that lacks a resolved command while its key moves', async () => {
    await using cluster = await new DeclaredService(systemClock()).deploy(sharded1);
    const client = cluster.connect(sharded1);
    const balances = client.watch.balance('pear');
    await balances.next();
    let balance = 0;
    for (const move of [() => cluster.admin.split('m'), () => cluster.admin.merge('m')]) {
      let isMoving = true;
      const moved = move().finally(() => (isMoving = false));
      for (let after = 0; after < 3; after += Number(!isMoving)) {
        for (let i = 0; i < 3; i++, balance++) await client.commands.deposit({ owner: 'pear', amount: 1 });
        expect((await balances.next()).value).to.equal(balance);
      }
      await moved;
    }
  });

  it('fires each timer once and runs each effect while keys move, and a watch follows its key', async () => {
    const mailed = new Map<string, string>();
    await using cluster = await new DeclaredService(systemClock()).deploy(sharded1, undefined, (app) =>
      app.handle('mail', ({ owner, id }, { key }) => mailed.set(key, `${owner} ${id}`)),
    );
    const client = cluster.connect(sharded1);
    const seen: number[] = [];
    const watching = (async () => {
      for await (const balance of client.watch.balance('pear')) seen.push(balance ?? 0);
    })();

    let isMoving = true;
    const moves = (async () => {
      await cluster.admin.split('m');
      await cluster.admin.merge('m');
      await cluster.admin.split('g');
    })().finally(() => (isMoving = false));
    const sent = new Map<string, string>();
    let count = 0;
    for (let after = 0; after < 5; count++, after += Number(!isMoving))
      for (const owner of OWNERS) {
        await client.commands.promise({ owner, delay: (count * 37) % 300 });
        sent.set(await client.commands.send({ owner, id: count }), `${owner} ${count}`);
        await new Promise((resolve) => setTimeout(resolve, 1));
      }
    await moves;

    await until(async () => {
      const { timers, effects } = await client.status();
      return timers + effects === 0;
    }, 'all tasks are done');
    for (const owner of OWNERS) expect(await client.queries.balance(owner), owner).to.equal(count);
    expect(mailed).to.deep.equal(sent);
    await until(() => seen.at(-1) === count, 'the watch has the last balance');
    expect(seen).to.deep.equal([...new Set(seen)].sort((a, b) => a - b));
    await client.close();
    await watching;
    expect(cluster.lines).to.deep.equal([]);
  });

  it('lists, retries and dismisses the failures of all shards, and runs a cron job in one group', async () => {
    let isDown = true;
    const mailed: string[] = [];
    const runs: string[] = [];
    await using cluster = await new DeclaredService(systemClock()).deploy(sharded1, undefined, (app) => {
      const mail = ({ owner }: { owner: string }): void => {
        if (isDown) throw new Error('the mail server is down');
        mailed.push(owner);
      };
      app.handle('mail', mail, { attempts: 1 });
      app.cron('tick', '* * * * * *', ({ key }) => runs.push(key));
    });
    const client = cluster.connect(sharded1);
    const keys: string[] = [];
    for (const owner of OWNERS) keys.push(await client.commands.send({ owner, id: 1 }));
    await until(async () => (await client.status()).failures === OWNERS.length, 'all mails have failed');
    // The first group keeps the keys on both sides.
    await cluster.admin.move({ from: 'f', to: 'n' }, ['h1', 'h2', 'h3']);

    expect(await client.status()).to.include({ effects: 0, failures: OWNERS.length });
    const failures = await client.failures();
    expect(failures.map(({ key }) => key)).to.have.members(keys);
    expect(failures[0]).to.include({ kind: 'effect', error: 'the mail server is down' });
    isDown = false;
    for (const key of keys.slice(1)) await client.retry(key);
    await client.dismiss(keys[0]!);
    expect(await rejection(client.retry(keys[0]!))).to.include({ appCode: 'UNKNOWN_FAILURE' });
    await until(() => mailed.length === 3, 'the mails are sent');
    expect(mailed).to.have.members(OWNERS.slice(1));
    expect(await client.failures()).to.deep.equal([]);

    // The job moves with the first keys.
    await cluster.admin.move({ from: '', to: 'b' }, (await cluster.admin.map()).shards[1]!.group);
    const before = runs.length;
    await until(() => runs.length >= before + 2, 'the job has run twice more');
    // A run that was under way during the move may be repeated.
    const seconds = [...new Set(runs)].map((key) => Date.parse(key.slice('tick@'.length)) / 1_000);
    expect(seconds).to.deep.equal(seconds.map((_, i) => seconds[0]! + i));
    expect(runs.length).to.be.at.most(seconds.length + 1);
  });
});
