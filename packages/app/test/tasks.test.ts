import { expect } from 'chai';
import { z } from 'zod';
import { defineApp, effect } from '../src/index.js';
import { cronId } from '../src/machine/task-entries.js';
import { FAILED, TIMERS } from '../src/machine/tasks.js';
import { START, TestLog, thrown } from './support/log.js';

const app = defineApp({
  name: 'test',
  state: () => ({ fired: [] as [string, number][] }),
  effects: { mail: effect() },
  commands: {
    set: (_state, name: string, { after }) => after(1_000, 'fire', name),
    setAndCancel: (_state, _input, { after, cancel }) => cancel(after(1, 'fire', 'never')),
    cancel: (_state, id: string, { cancel }) => cancel(id),
    fire(state, name: string, { now }) {
      if (name === 'bad') throw new Error('no');
      state.fired.push([name, now.getTime() - START]);
    },
    mail: (_state, orderingKey: string | undefined, { emit }) => emit('mail', undefined, { orderingKey }),
  },
  queries: { fired: (state) => state.fired },
});

describe('the entries of tasks', () => {
  it('fire a timer once, however often the entry is written, and never before its date', () => {
    const log = new TestLog(app);
    const id = log.call('set', 'a') as string;
    for (let i = 0; i < 2; i++) log.operate({ type: 'fire', id, version: 1 });
    expect(log.query('fired')).to.deep.equal([['a', 1_000]]);
    expect(log.call('cancel', id)).to.equal(false);
  });

  it('do not fire a cancelled timer', () => {
    const log = new TestLog(app);
    const id = log.call('set', 'a') as string;
    expect([log.call('cancel', id), log.call('setAndCancel')]).to.deep.equal([true, true]);
    log.operate({ type: 'fire', id, version: 1 });
    expect(log.query('fired')).to.deep.equal([]);
    expect(log.machine.tasks.size(TIMERS)).to.equal(0);
  });

  it('keep timers with one date in the order of their creation, also in a snapshot', async () => {
    const log = new TestLog(app);
    const ids = 'a b c d e f g h'.split(' ').map((name) => log.call('set', name));
    const restored = await log.restore(app);
    expect([...restored.machine.tasks.inOrder(TIMERS)].map(({ id }) => id)).to.deep.equal(ids);
  });

  it('keep a timer whose command throws as a failure', () => {
    const log = new TestLog(app);
    const id = log.call('set', 'bad') as string;
    expect(thrown(() => log.operate({ type: 'fire', id, version: 1 })).message).to.equal('no');
    log.operate({ type: 'fire', id, version: 1 });
    expect([...log.machine.tasks.inOrder(FAILED)]).to.have.lengthOf(1);
    expect(log.machine.tasks.get('', id)).to.include({ error: 'COMMAND_FAILED', attempts: 1 });
  });

  it('count a failed attempt once, however often the entry is written', () => {
    const log = new TestLog(app);
    const id = log.call('mail') as string;
    expect(log.call('cancel', id)).to.equal(false);
    for (let i = 0; i < 2; i++) log.operate({ type: 'settle', id, due: START, error: 'down', retryAt: START + 5 });
    expect(log.machine.tasks.get('', id)).to.include({ attempts: 1, due: START + 5 });
  });

  it('queue only the first effect of an ordering key, also if it has failed, and in a snapshot', async () => {
    const log = new TestLog(app);
    const [first, second, , other] = ['a', 'a', 'a', 'b'].map((key) => log.call('mail', key) as string);
    const queued = async () =>
      [log, await log.restore(app)].map(({ machine }) => [...machine.tasks.inOrder('effect mail')].map(({ id }) => id));
    expect(await queued()).to.deep.equal([
      [first, other],
      [first, other],
    ]);
    log.operate({ type: 'settle', id: first!, due: START, error: 'down' });
    expect(await queued()).to.deep.equal([[other], [other]]);
    log.operate({ type: 'dismiss', id: first! });
    expect(await queued()).to.deep.equal([
      [second, other],
      [second, other],
    ]);
  });

  it('repeat no sequence number of an ordered effect after a restore', async () => {
    const log = new TestLog(app);
    log.call('mail', 'a');
    const restored = await log.restore(app);
    const sequenceAt = (each: TestLog) => each.machine.tasks.get('', each.call('mail', 'a') as string)!.sequence;
    const lost = [sequenceAt(log), sequenceAt(log)];
    restored.date++;
    expect(sequenceAt(restored)).to.be.above(Math.max(...lost));
  });

  it('keep a failed cron run under its key, and schedule the next run', () => {
    const log = new TestLog(app);
    log.operate({ type: 'schedule', name: 'job', schedule: 'a', next: START });
    log.operate({ type: 'settle', id: cronId('job'), due: START, error: 'down', next: START + 60_000 });
    expect(log.machine.tasks.get('', 'job@2030-01-01T00:00:00.000Z')).to.include({ error: 'down' });
    expect(log.machine.tasks.get('', cronId('job'))).to.include({ due: START + 60_000, attempts: 0 });
  });

  it('keep only the last failed runs of a cron job', () => {
    const log = new TestLog(app);
    log.operate({ type: 'schedule', name: 'job', schedule: 'a', next: START });
    for (let due = START; due < START + 105; due++)
      log.operate({ type: 'settle', id: cronId('job'), due, error: 'down', next: due + 1 });
    const ids = [...log.machine.tasks.inOrder(FAILED)].map(({ id }) => id);
    expect(ids).to.have.lengthOf(100).and.include('job@2030-01-01T00:00:00.104Z');
    log.append(log.replica.requests.prepare(log.request('dismiss', cronId('job'))));
    expect(log.machine.tasks.get('', cronId('job'))).to.equal(undefined);
  });

  it('do not fire a timer whose input another version has checked', () => {
    const log = new TestLog(app);
    log.operate({ type: 'fire', id: log.call('set', 'a') as string, version: 2 });
    expect(log.machine.tasks.size(TIMERS)).to.equal(1);
  });

  it('run no schema, so a replay with other schemas gives the same results', async () => {
    const log = new TestLog(app);
    log.operate({ type: 'fire', id: log.call('set', 'a') as string, version: 1 });
    log.call('mail');
    const strict = defineApp({ ...app, input: { fire: z.never() }, effects: { mail: z.never() } } as never);
    expect(await log.replay(strict as typeof app).snapshot()).to.deep.equal(await log.snapshot());
  });

  it('keep a cron run that is due when the schedule changes', () => {
    const log = new TestLog(app);
    log.operate({ type: 'schedule', name: 'job', schedule: 'a', next: START + 10 });
    log.operate({ type: 'schedule', name: 'job', schedule: 'b', next: START + 20 });
    log.date = START + 30;
    log.operate({ type: 'schedule', name: 'job', schedule: 'c', next: START + 40 });
    expect(log.machine.tasks.get('', cronId('job'))).to.include({ due: START + 20, schedule: 'c' });
  });
});
