import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { AppError, defineApp } from '../src/index.js';
import { keyClockAt } from '../src/machine/key-clock.js';
import { decodeMessage, encodeMessage, type Entry } from '../src/machine/messages.js';
import { encode } from '../src/state/codec.js';
import { AppCluster, HOUR } from './support/cluster.js';
import { TestLog, thrown } from './support/log.js';
import { keyClockAfter } from '../src/machine/key-clock.js';

const TTL = 40_000;
const changes = defineApp({
  name: 'counter',
  idempotency: { ttl: TTL },
  state: () => ({ count: 0 }),
  commands: {
    add: (state, _?: unknown) => ++state.count,
    needsOne(state, kind: string) {
      if (state.count > 0) return 'done';
      if (kind === 'value') return Symbol() as never;
      throw kind === 'bug' ? new TypeError('a bug') : new AppError(kind, 'refused');
    },
  },
});
const calls = asReleased(changes);
const { name } = changes;

function prepare(log: TestLog, idempotencyKey: string, command = 'add', input?: unknown): Uint8Array {
  const header = { type: 'call', app: name, cluster: name, version: 1, name: command, idempotencyKey };
  return log.begin().replica.requests.prepare(
    encodeMessage(
      header,
      encode(input, () => command),
      true,
    ),
  );
}

const call = (...args: Parameters<typeof prepare>): unknown => args[0].append(prepare(...args));

/** Appends a call without a log time, as a leader below cluster version 10 writes it. */
function oldCall(...args: Parameters<typeof prepare>): unknown {
  const { header, input } = decodeMessage<Entry>(prepare(...args));
  return args[0].append(encodeMessage({ ...header, logTime: undefined }, input));
}

type Cluster = AppCluster<typeof calls>;
const add = (cluster: Cluster, idempotencyKey = 'a') =>
  cluster.client.commands.add(undefined, { idempotencyKey, timeout: 30_000 });

describe('an idempotency key at cluster version 10', () => {
  for (const [mode, app] of Object.entries({ calls, changes })) {
    it(`stores the app's own error, and no unexpected failure, in a log of ${mode}`, () => {
      const log = new TestLog(app);
      const run = (kind: string) => call(log, kind, 'needsOne', kind);
      const codes = ['bug', 'value', 'INVALID_VALUE'].map((kind) => thrown(() => run(kind)).appCode);
      expect(codes).to.deep.equal(['COMMAND_FAILED', 'INVALID_VALUE', 'INVALID_VALUE']);
      log.call('add');
      expect([run('bug'), run('value')]).to.deep.equal(['done', 'done']);
      expect(() => run('INVALID_VALUE')).to.throw('refused');
      expect(log.replay(app).responses).to.deep.equal(log.responses);
    });

    it(`outlasts a restart with a wrong clock, and expires in an idle cluster, in a log of ${mode}`, async () => {
      await using cluster = new AppCluster(app, 3);
      await cluster.start();
      await add(cluster);
      for (const id of ['n1', 'n2', 'n3']) await cluster.stop(id);
      cluster.skews.set('n2', 2 * HOUR);
      await cluster.start(['n1', 'n2']);
      expect([await cluster.client.commands.add(undefined, { timeout: 30_000 }), await add(cluster)]).to.eql([2, 1]);
      expect(cluster.node('n2').replica.machine.meta.now).to.be.above(cluster.date + HOUR);
      await cluster.pass(TTL);
      expect(await add(cluster)).to.equal(3);
    });

    it(`keeps its remaining time in a restore on another date, in a log of ${mode}`, async () => {
      await using old = new AppCluster(app, 1);
      await old.start();
      await add(old);
      await old.pass(TTL / 2);
      await add(old, 'b');
      await using cluster = new AppCluster(app, 1);
      cluster.restore = await old.save();
      cluster.skews.set('n1', 24 * HOUR);
      await cluster.start();
      expect(await add(cluster)).to.equal(1);
      await cluster.pass(TTL / 2);
      expect([await add(cluster), await add(cluster, 'b')]).to.deep.equal([3, 2]);
    });
  }

  it('takes a JSON copy for the same input, in both orders', () => {
    const log = new TestLog(changes);
    const shared = { a: 1 };
    const bare: unknown = Object.assign(Object.create(null), shared);
    for (const [i, input] of [{ a: undefined }, [shared, shared], bare, [undefined, -0], new Date(5)].entries()) {
      const copy: unknown = JSON.parse(JSON.stringify(input));
      expect(call(log, `a${i}`, 'add', input)).to.equal(call(log, `a${i}`, 'add', copy));
      expect(call(log, `b${i}`, 'add', copy)).to.equal(call(log, `b${i}`, 'add', input));
    }
  });

  it('tells inputs apart that JSON cannot hold', () => {
    const log = new TestLog(changes);
    const cycle: unknown[] = [];
    cycle.push(cycle);
    let doubled: unknown[] = [];
    for (let i = 0; i < 40; i++) doubled = [doubled, doubled];
    const pairs = [
      [new Set([1]), new Set([2])],
      [NaN, Infinity],
      [1n, 1],
      [cycle, doubled],
    ];
    for (const [i, [input, other]] of pairs.entries()) {
      expect(call(log, `${i}`, 'add', input)).to.equal(call(log, `${i}`, 'add', input));
      expect(thrown(() => call(log, `${i}`, 'add', other)).appCode).to.equal('IDEMPOTENCY_KEY_REUSED');
    }
  });

  it('leaves older entries their rules and their format', async () => {
    const log = new TestLog(calls);
    for (const kind of ['bug', 'MEMORY_FULL']) thrown(() => oldCall(log, kind, 'needsOne', kind));
    oldCall(log, 'a', 'add', { a: undefined });
    oldCall(log, 'b', 'add', {});
    expect(() => oldCall(log, 'bug', 'needsOne', 'bug')).to.throw('a bug');
    expect(() => oldCall(log, 'MEMORY_FULL', 'needsOne', 'MEMORY_FULL')).to.throw('refused');
    expect(() => oldCall(log, 'a', 'add', {})).to.throw('another command or input');
    expect(() => oldCall(log, 'b', 'add', { a: undefined })).to.throw('another command or input');
    expect((await log.snapshot())[2]).to.equal(2);
    log.date += HOUR;
    expect(call(log, 'a', 'add', { a: undefined })).to.equal(1);
    expect((await log.snapshot())[2]).to.equal(4);
  });

  it('gets its whole time from a leader that does not know of the clock yet', () => {
    const log = new TestLog(calls);
    call(log, 'a');
    log.date += HOUR;
    expect([oldCall(log, 'b'), call(log, 'b')]).to.deep.equal([2, 2]);
  });

  it('counts no time twice, and continues if log time begins again', () => {
    const timeAfter = (...times: number[]) =>
      times.reduce((keyClock, time) => keyClockAt({ now: 0, keyClock }, time), { time: 0 }).time;
    expect([timeAfter(100, 90, 110), timeAfter(HOUR, 0, 10)]).to.deep.equal([10, 10]);
  });

  it('protects a key from below that version, once a leader of this build has written an entry', async () => {
    await using cluster = await new AppCluster(calls, 1).start();
    const { machine } = cluster.node('n1').replica;
    const apply = machine.apply.bind(machine);
    cluster.beginWithout('plansInputKeys', 'logTime');
    await add(cluster);
    expect(machine.meta.keyClock).to.equal(undefined);
    machine.apply = apply;
    cluster.skews.set('n1', 2 * HOUR);
    expect(await add(cluster)).to.equal(1);
    await cluster.pass(TTL);
    expect(await add(cluster)).to.equal(2);
  });
});

describe('the clock of idempotency keys', () => {
  it('does not begin at a date that is ahead, be it of the state or of the entry', () => {
    const start = (ofState: number, now: number) =>
      keyClockAfter({ now: ofState }, { type: 'init', seed: '', now, logTime: 1 })?.time;
    expect([start(7_200_000, 5), start(5, 7_200_000)]).to.deep.equal([5, 5]);
  });
});
