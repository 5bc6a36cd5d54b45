import { once } from 'node:events';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { z } from 'zod';
import { defineApp, effect, type Lead, type Run } from '../../src/index.js';
import { rejection, Service } from './support/service.js';

const app = defineApp({
  name: 'work',
  state: () => ({ fired: [] as string[], isBroken: false }),
  effects: { mail: effect<string>() },
  commands: {
    set: (_state, { name, delay }: { name: string; delay: number }, { after }) => after(delay, 'fire', name),
    fire(state, name: string) {
      if (state.isBroken) throw new Error('it is broken');
      state.fired.push(name);
    },
    setBroken: (state, isBroken: boolean) => void (state.isBroken = isBroken),
    send: (_state, to: string[], { emit }) => to.map((each) => emit('mail', each)),
  },
  queries: { fired: (state) => state.fired },
});

async function fired(service: Service<typeof app>, count: number): Promise<string[]> {
  await until(async () => (await service.node.queries.fired()).length >= count, `${count} timers`);
  return service.node.queries.fired();
}

describe('timers', () => {
  it('fire once without other writes, after a change of leader and after a restart of all nodes', async () => {
    await using service = await Service.of(app, 3);
    await service.node.commands.set({ name: 'far', delay: 2 ** 40 });
    await service.node.commands.set({ name: 'first', delay: 300 });
    await service.stop(await service.leader());
    expect(await fired(service, 1)).to.deep.equal(['first']);
    await service.node.commands.set({ name: 'second', delay: 500 });
    await Promise.all(service.ids.map((id) => service.stop(id)));
    await service.deploy(app);
    expect(await fired(service, 2)).to.deep.equal(['first', 'second']);
    expect(await service.node.status()).to.include({ timers: 1, failures: 0 });
  });

  it('get the output of their schema, which only the leader runs, or wait for a build that accepts their input', async () => {
    let ids = 0;
    const input = {
      fire: z
        .string()
        .min(1)
        .transform((name) => `${name} ${++ids}`),
    };
    await using service = await Service.of(defineApp({ ...app, input }), 3);
    await service.node.commands.set({ name: '', delay: 0 });
    await service.node.commands.set({ name: 'a', delay: 0 });
    expect(await fired(service, 1)).to.deep.equal([`a ${ids}`]);
    await service.logged('the input of fire is not valid');
    expect(await service.node.status()).to.include({ timers: 1, failures: 0 });
  });

  it('whose command throws are logged and listed, and can be retried', async () => {
    await using service = await Service.of(app, 1);
    const { node } = service;
    await node.commands.setBroken(true);
    const key = await node.commands.set({ name: 'a', delay: 0 });
    await service.logged('it is broken');
    // The leader logs the error before the failure is committed.
    const failure = await until(async () => (await node.failures())[0], 'the failure');
    expect(failure).to.include({ key, kind: 'timer', name: 'fire', input: 'a' });
    await node.commands.setBroken(false);
    await node.retry(key);
    expect(await fired(service, 1)).to.deep.equal(['a']);
    expect((await rejection(node.retry(key))).appCode).to.equal('UNKNOWN_FAILURE');
  });
});

describe('effects', () => {
  it('run again at the next leader, with the same key, and the old attempt is aborted', async () => {
    const runs: (Run & { node: string })[] = [];
    await using service = await Service.of(app, 3, (node) =>
      node.handle('mail', async (_to, run) => {
        if (runs.push({ ...run, node: node.id }) === 1) await once(run.signal, 'abort');
      }),
    );
    const [key] = await service.node.commands.send(['ann']);
    await until(() => runs.length === 1, 'the first run');
    await service.stop(runs[0]!.node);
    await until(async () => (await service.node.status()).effects === 0, 'the end of the effect');
    expect(new Set(runs.map((run) => run.key))).to.deep.equal(new Set([key]));
    expect(runs[0]!.signal.aborted).to.equal(true);
    expect(runs.at(-1)!.node).to.not.equal(runs[0]!.node);
  });

  it('are tried again after an error or a timeout, and then fail visibly', async () => {
    const attempts: number[] = [];
    await using service = await Service.of(app, 1);
    const { node } = service;
    const handler = (_to: string, { attempt }: Run) => {
      attempts.push(attempt);
      if (attempt === 1) throw new Error('refused');
      return new Promise(() => undefined);
    };
    node.handle('mail', handler, { attempts: 2, timeout: 20 });
    const [key] = await node.commands.send(['ann']);
    await until(async () => (await node.status()).failures === 1, 'the failure');
    expect(attempts).to.deep.equal([1, 2]);
    const [failure] = await node.failures();
    expect(failure).to.include({ key, kind: 'effect', input: 'ann', attempts: 2 });
    expect(failure!.error).to.include('timeout of 20 ms');
    await service.logged('has failed for good');
    expect(node.metrics())
      .to.match(/^lol_app_failures 1$/m)
      .and.match(/^lol_app_version 1$/m);
    await node.dismiss(key!);
    expect(await node.status()).to.include({ effects: 0, failures: 0 });
  });

  it('wait for a handler that is registered late, and start in order, no more at once than allowed', async () => {
    await using service = await Service.of(app, 1);
    const names = Array.from({ length: 30 }, (_, i) => `to ${i}`);
    await service.node.commands.send(names);
    const started: string[] = [];
    let running = 0;
    let most = 0;
    const handler = async (to: string) => {
      started.push(to);
      most = Math.max(most, ++running);
      await service.node.queries.fired();
      running--;
    };
    service.node.handle('mail', handler, { concurrency: 3 });
    await until(async () => (await service.node.status()).effects === 0, 'the end of the effects');
    expect(started).to.deep.equal(names);
    expect(most).to.equal(3);
  });
});

describe('lead', () => {
  it('runs at each leader with a higher token, until its signal fires', async () => {
    const leads: (Lead & { node: string })[] = [];
    await using service = await Service.of(app, 3, (node) =>
      node.lead((lead) => leads.push({ ...lead, node: node.id })),
    );
    await until(() => leads.length > 0, 'a leader');
    const first = leads.at(-1)!;
    await service.stop(first.node);
    await until(() => leads.at(-1) !== first, 'the next leader');
    expect(first.signal.aborted).to.equal(true);
    expect(leads.at(-1)!.token).to.be.above(first.token);
  });

  it('logs an error of its work, and starts it again', async () => {
    await using service = await Service.of(app, 1);
    let runs = 0;
    service.node.lead(() => (++runs === 1 ? Promise.reject(new Error('no database')) : undefined));
    await until(() => runs === 2, 'the second run');
    await service.logged('no database');
  });
});

describe('cron', () => {
  it('runs for each date in order, across a change of leader', async () => {
    const runs = new Map<string, number>();
    await using service = await Service.of(app, 3, (node) =>
      node.cron('tick', '* * * * * *', ({ key, scheduledAt }) => runs.set(key, scheduledAt.getTime())),
    );
    await until(() => runs.size >= 1, 'the first run');
    await service.stop(await service.leader());
    await until(() => runs.size >= 3, 'three runs');
    const dates = [...runs.values()];
    expect(dates).to.deep.equal(dates.map((_, i) => dates[0]! + 1_000 * i));
    expect([...runs.keys()][0]).to.equal(`tick@${new Date(dates[0]!).toISOString()}`);
  });
});
