import { setImmediate } from 'node:timers/promises';
import type { AppHost } from '@lolraft/raft-core';
import { expect } from 'chai';
import type { AppClock } from '../src/group/leader.js';
import { Scheduler } from '../src/host/scheduler.js';
import { Workers } from '../src/host/workers.js';
import { defineApp, effect } from '../src/index.js';
import { FAILED } from '../src/machine/tasks.js';
import { TestLog } from './support/log.js';

const app = defineApp({
  name: 'work',
  state: () => ({}),
  effects: { mail: effect<number>(), pdf: effect<number>() },
  commands: { emit: (_state, [name, id]: ['mail' | 'pdf', number], { emit }) => emit(name, id) },
});

/** One log, and one leader after the other, in simulated time. */
class Leaders {
  readonly log = new TestLog(app).begin();
  readonly workers = new Workers(app);
  #term = new AbortController();
  #timers = new Set<{ readonly at: number; readonly callback: () => void }>();
  readonly #clock: AppClock = {
    date: () => this.log.date,
    now: () => this.log.date,
    random: () => 0,
    defer: (callback) => queueMicrotask(callback),
    setTimer: (delay, callback) => {
      const timer = { at: this.log.date + delay, callback };
      this.#timers.add(timer);
      return { cancel: () => void this.#timers.delete(timer) };
    },
  };

  sleep(delay: number): Promise<void> {
    return new Promise((resolve) => this.#clock.setTimer(delay, resolve));
  }

  crash(): void {
    this.#term.abort();
  }

  /** Leads for `duration` milliseconds. Resolves with the length of the term if a handler has crashed the leader. */
  async lead(duration: number): Promise<number | undefined> {
    const { log } = this;
    const begun = ++log.date;
    this.#term = new AbortController();
    this.#timers = new Set();
    const { signal } = this.#term;
    const write = (payload: Uint8Array) => Promise.resolve(log.append(payload)).then(() => log.responses.at(-1));
    const host = { clock: this.#clock, write } as Partial<AppHost> as AppHost;
    const { machine, entries } = log.replica;
    new Scheduler({
      machine,
      entries,
      mode: () => log.replica.mode,
      host,
      clock: this.#clock,
      log: () => undefined,
      workers: this.workers,
      signal,
      isDraining: () => false,
    });
    for (;;) {
      await setImmediate();
      if (signal.aborted) return log.date - begun;
      const [timer] = [...this.#timers].sort((a, b) => a.at - b.at);
      if (timer === undefined || timer.at > begun + duration) break;
      this.#timers.delete(timer);
      log.date = Math.max(log.date, timer.at);
      timer.callback();
    }
    this.#term.abort();
    return undefined;
  }
}

describe('a handler that ends its process', () => {
  for (const count of [1, 40])
    it(`fails visibly for ${count} effects, lets the cluster serve meanwhile, and fails no other effect`, async () => {
      const leaders = new Leaders();
      const { log, workers } = leaders;
      const sent: number[] = [];
      workers.handle('mail', (id) => leaders.sleep(15_000).then(() => sent.push(id)));
      workers.handle('pdf', () => leaders.sleep(1).then(() => leaders.crash()));
      for (let id = 0; id < count; id++) log.call('emit', ['pdf', id]);
      for (const id of [1, 2]) log.call('emit', ['mail', id]);
      const terms: number[] = [];
      for (let term = await leaders.lead(60_000); term !== undefined; term = await leaders.lead(60_000)) {
        terms.push(term);
        if (terms.length === 6) expect(sent).to.deep.equal([1, 2]);
      }
      const failures = [...log.machine.tasks.inOrder(FAILED)];
      expect(failures.map(({ name }) => name)).to.deep.equal(Array.from({ length: count }, () => 'pdf'));
      expect(failures[0]).to.include({ starts: undefined });
      expect(failures[0]?.error).to.include('its handler may end the process');
      expect(terms.filter((term) => term >= 10_000).length).to.be.above(terms.length / 2);
    });
});

describe('a long job that has run beside a crashing effect', () => {
  it('does not hold up the effects behind that one', async () => {
    const leaders = new Leaders();
    const sent: number[] = [];
    leaders.workers.handle('pdf', () => leaders.sleep(3_000_000), { timeout: 3_600_000 });
    leaders.workers.handle('mail', (id) => (id === 0 ? leaders.crash() : sent.push(id)), { concurrency: 1 });
    for (const input of [
      ['pdf', 0],
      ['mail', 0],
      ['mail', 1],
    ])
      leaders.log.call('emit', input);
    while ((await leaders.lead(120_000)) !== undefined);
    expect(sent).to.deep.equal([1]);
  });
});

describe('a cron job that ends its process', () => {
  it('does not starve the effects that have run beside it', async () => {
    const leaders = new Leaders();
    const sent: number[] = [];
    leaders.workers.handle('mail', (id) => leaders.sleep(2_000).then(() => sent.push(id)), { timeout: 60_000 });
    leaders.workers.cron('job', '* * * * * *', () => leaders.crash(), { timeout: 30_000 });
    leaders.log.call('emit', ['mail', 1]);
    for (let terms = 0; terms < 8; terms++) await leaders.lead(60_000);
    expect(sent).to.deep.equal([1]);
  });

  it('lets the cluster serve before each crash, also from its second run on', async () => {
    const leaders = new Leaders();
    leaders.log.operate({ type: 'init' });
    leaders.workers.cron('job', '* * * * * *', () => leaders.crash());
    const terms: (number | undefined)[] = [];
    while (terms.length < 30) terms.push(await leaders.lead(60_000));
    expect(leaders.log.replica.requests.status().failures).to.be.above(1);
    expect(terms.slice(4).filter((term = 0) => term < 10_000)).to.deep.equal([]);
  });
});

describe('effects that changes of leader interrupt', () => {
  it('start in their order, and do not fail', async () => {
    const leaders = new Leaders();
    const done: number[] = [];
    leaders.workers.handle('mail', () => leaders.sleep(500));
    leaders.workers.handle('pdf', (id) => leaders.sleep(100).then(() => done.push(id)), { concurrency: 1 });
    for (const id of [1, 2, 3]) for (const name of ['mail', 'pdf']) leaders.log.call('emit', [name, id]);
    for (let terms = 0; terms < 5; terms++) await leaders.lead(10);
    await leaders.lead(60_000);
    expect(done).to.deep.equal([1, 2, 3]);
    expect(leaders.log.replica.requests.status()).to.include({ effects: 0, failures: 0 });
  });
});
