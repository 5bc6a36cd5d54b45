import { LockClient } from '@lolraft/lock-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import { Random, ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { AppCluster } from './support/app-cluster.js';
import { Program } from './support/program.js';
import { problemsOf, type Section } from './support/sections.js';
import { Worker } from './support/worker.js';
import type { WorkerEvent } from './worker-main.js';

const NAMES = ['a', 'b', 'c'];
const SEED = Number(process.env['SEED'] ?? 1);
/** Generous, for a busy machine. These steps normally take a second or two. */
const TIMEOUT = 120_000;

describe('histories of the lock service, on real processes', function () {
  this.timeout(600_000);
  const clients: AsyncDisposable[] = [];
  const opened = <T extends AsyncDisposable>(client: T): T => {
    clients.push(client);
    return client;
  };
  const endClients = async (): Promise<void> => {
    await Promise.all(clients.splice(0).map((client) => client[Symbol.asyncDispose]()));
  };
  afterEach(endClients);

  it('are checked for overlapping holders and tokens that do not grow', () => {
    const section = (token: number, start: number, end: number, lock = 'a'): Section => ({
      ...{ lock, token, start, end, isLost: false },
    });
    expect(problemsOf([section(2, 5, 9), section(1, 0, 4), section(1, 3, 8, 'b')])).to.deep.equal([]);
    expect(problemsOf([section(1, 0, 6), section(2, 5, 9)])).to.have.length(1);
    expect(problemsOf([section(1, 0, 20), section(2, 5, 9), section(3, 10, 12)])).to.have.length(2);
    expect(problemsOf([section(1, 0, 4), section(1, 5, 9)])).to.have.length(1);
    expect(problemsOf([section(2, 0, 4), section(1, 5, 9)])).to.have.length(1);
  });

  it(`have one holder at a time, growing tokens and no starved waiter, while a holder is paused and leaders die or hang (SEED=${SEED})`, async () => {
    await using cluster = await AppCluster.start('lock', 3);
    const random = new Random(SEED);
    const sections: Section[] = [];
    const settings = { endpoints: cluster.addresses, ttl: 1_500, names: NAMES };
    let isOver = false;
    const workers = [1, 2, 3, 4].map((n) =>
      opened(new Worker({ ...settings, seed: SEED * 100 + n }, (section) => void sections.push(section))),
    );
    const holder = opened(
      new Program<WorkerEvent>('worker-main', { ...settings, seed: SEED * 100 }, (event) => {
        if (event.type === 'section') sections.push(event.section);
      }),
    );
    const work = Promise.all(workers.map((worker) => worker.work(() => isOver)));
    // Awaited below. Until then, the waits for progress report a failure.
    let failure: unknown;
    work.catch((error: unknown) => (failure = error));

    /** Waits until each lock has been granted and released `count` more times. */
    const more = async (count: number, what: string): Promise<void> => {
      const from = sections.length;
      const counts = (): number[] =>
        NAMES.map((name) => sections.slice(from).filter(({ lock }) => lock === name).length);
      await until(
        () => {
          if (failure !== undefined) throw failure;
          return counts().every((each) => each >= count);
        },
        what,
        TIMEOUT,
      );
    };

    const faults = {
      'a holder is paused': async () => {
        holder.messages.length = 0;
        holder.send('stay');
        const { lock } = await holder.waitFor('staying');
        holder.pause();
        const lost = sections.length;
        await until(() => sections.slice(lost).some((section) => section.lock === lock), `${lock} goes on`, TIMEOUT);
        holder.resume();
        await until(() => sections.some(({ isLost }) => isLost), 'the holder has found out', TIMEOUT);
      },
      'the leader is killed': async () => {
        const leader = await cluster.leader();
        await leader.process?.stop('SIGKILL');
        await more(3, 'progress without the leader');
        await cluster.start(leader.id);
        await cluster.joined(leader);
      },
      'the leader is paused': async () => {
        const leader = await cluster.leader();
        leader.process?.pause();
        await more(3, 'progress while the leader hangs');
        leader.process?.resume();
        await cluster.joined(leader);
      },
    };
    await more(2, 'it begins');
    for (const what of random.shuffled(Object.keys(faults) as (keyof typeof faults)[])) {
      await faults[what]();
      await more(random.between(1, 5), `progress after: ${what}`);
    }

    // The faults are over: all waiters are granted, and each client gets each lock once more.
    isOver = true;
    await ends(work, 'a worker is stuck', TIMEOUT);
    await ends(Promise.all(workers.map((worker) => worker.onceEach())), 'a worker was forgotten', TIMEOUT);
    holder.send('end');
    await holder.waitFor('done');
    await holder.ended();

    expect(problemsOf(sections)).to.deep.equal([]);
    expect(sections.filter(({ isLost }) => isLost)).to.not.be.empty;

    // Clients that have left leave no state behind.
    await endClients();
    await using looking = new LockClient({ transport: new WsClientTransport(), endpoints: cluster.addresses });
    await until(
      async () => {
        for await (const _ of looking.list()) return false;
        return true;
      },
      'nothing is held or waited for',
      TIMEOUT,
    );
  });
});
