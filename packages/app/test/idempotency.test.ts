import { rejects } from 'node:assert/strict';
import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { AppError, defineApp, type IdempotencyOptions } from '../src/index.js';
import { freeSpace, idempotencyOf, spareKeysOf } from '../src/machine/idempotency.js';
import { encodeMessage } from '../src/machine/messages.js';
import { encode } from '../src/state/codec.js';
import { AppCluster, HOUR } from './support/cluster.js';
import { TestLog, thrown } from './support/log.js';

const schema = (validate: (value: unknown) => unknown) =>
  ({ '~standard': { version: 1, vendor: 'test', validate } }) as never;

function counter(idempotency?: IdempotencyOptions, input = {}, message = 'too little') {
  return defineApp({
    name: 'counter',
    idempotency,
    input,
    state: () => ({ count: 0 }),
    commands: {
      add: (state, _?: unknown) => ++state.count,
      echo: (state, value: unknown) => (state.count++, value),
      take(state, data?: unknown) {
        if (state.count === 0) throw new AppError('EMPTY', message, { data });
        return --state.count;
      },
      later(state) {
        if (state.count === 0) throw new AppError('VERSION_PENDING', 'not yet');
      },
    },
    queries: { count: (state) => state.count },
  });
}

function prepare(log: TestLog, idempotencyKey: unknown, name = 'add', input?: unknown): Uint8Array {
  const header = { type: 'call', app: 'counter', cluster: 'counter', version: 1, name, data: true, idempotencyKey };
  const text = encode(input, () => name);
  return log.begin().replica.requests.prepare(encodeMessage(header, text, true));
}

const call = (log: TestLog, key: string, name?: string, input?: unknown): unknown =>
  log.append(prepare(log, key, name, input));

describe('an idempotency key', () => {
  it('gives the first result, also if both entries are in flight, after a replay and from a snapshot', async () => {
    const log = new TestLog(counter());
    const entries = [prepare(log, 'a'), prepare(log, 'a'), prepare(log, 'b')];
    expect(entries.map((entry) => log.append(entry))).to.deep.equal([1, 1, 2]);
    const values = [undefined, '', new Map([[1n, new Date(5)]])];
    for (const [i, value] of values.entries()) call(log, `echo ${i}`, 'echo', value);
    for (const each of [log.replay(counter()), await log.restore(counter()), log]) {
      expect(call(each, 'a')).to.equal(1);
      expect(values.map((value, i) => call(each, `echo ${i}`, 'echo', value))).to.deep.equal(values);
      expect(each.query('count')).to.equal(5);
      expect(each.machine.tasks.digest).to.equal(log.machine.tasks.digest);
    }
  });

  it('gives the first error, although the command would now succeed', () => {
    const log = new TestLog(counter());
    const take = (key: string, data: unknown) => thrown(() => call(log, key, 'take', data));
    take('small', { seat: 4 });
    expect(take('large', 'x'.repeat(1_500)).data).to.have.length(1_500);
    log.call('add');
    expect(take('small', { seat: 4 })).to.deep.include({ appCode: 'EMPTY', message: 'too little', data: { seat: 4 } });
    expect(take('large', 'x'.repeat(1_500)))
      .to.include({ appCode: 'EMPTY', message: 'too little' })
      .and.not.have.property('data');
    expect(log.query('count')).to.equal(1);
  });

  it('leaves the message of an error out of the digest and of the size', () => {
    const log = new TestLog(asReleased(counter()));
    thrown(() => call(log, 'a', 'take'));
    const { tasks } = log.replay(counter(undefined, {}, 'another engine has a longer message')).machine;
    expect([tasks.digest, tasks.results.bytes]).to.deep.equal([
      log.machine.tasks.digest,
      log.machine.tasks.results.bytes,
    ]);
    expect(tasks.digest).not.to.equal(0);
  });

  it('is refused for another command or input, but not for another order of properties', () => {
    const log = new TestLog(counter());
    call(log, 'a', 'add', { x: 1, y: 2 });
    for (const [name, input] of [['take', { x: 1, y: 2 }] as const, ['add', { x: 2, y: 2 }] as const])
      expect(thrown(() => call(log, 'a', name, input)).appCode).to.equal('IDEMPOTENCY_KEY_REUSED');
    expect(call(log, 'a', 'add', { y: 2, x: 1 })).to.equal(1);
  });

  it('compares the input as it was sent, and outlasts a schema that becomes stricter', () => {
    let id = 0;
    const log = new TestLog(counter(undefined, { echo: schema(() => ({ value: ++id })) }));
    expect([call(log, 'a', 'echo'), call(log, 'a', 'echo')]).to.deep.equal([1, 1]);
    const strict = log.replay(counter(undefined, { echo: schema(() => ({ issues: [{ message: 'no' }] })) }));
    expect(call(strict, 'a', 'echo')).to.equal(1);
    const refusal = thrown(() => call(strict, 'b', 'echo'));
    const { message, data } = thrown(() => strict.call('echo'));
    expect(refusal).to.deep.include({ appCode: 'INVALID_INPUT', message, data });
    expect(call(strict, 'b')).to.equal(2);
  });

  it('outlasts a build that removes its command', () => {
    const old = new TestLog(counter());
    call(old, 'a');
    const log = old.replay(defineApp({ ...counter(), commands: { reset: (state) => void (state.count = 0) } }));
    expect(call(log, 'a')).to.equal(1);
    expect(thrown(() => call(log, 'b')).appCode).to.equal('UNKNOWN_COMMAND');
  });

  it('outlasts a version that removes its command, in a log of calls', () => {
    const v1 = counter();
    const v2 = defineApp({ ...v1, version: 2, previous: v1, commands: { reset: (state) => void (state.count = 0) } });
    const old = new TestLog(asReleased(v1));
    call(old, 'a');
    const log = old.replay(v2);
    const target = log.machine.latest.manifest;
    log.operate({ type: 'pause', target });
    log.operate({ type: 'upgrade', target });
    expect(call(log, 'a')).to.equal(1);
    expect(thrown(() => call(log, 'b')).appCode).to.equal('UNKNOWN_COMMAND');
  });

  it('does not store VERSION_PENDING', () => {
    const log = new TestLog(counter());
    expect(thrown(() => call(log, 'a', 'later')).appCode).to.equal('VERSION_PENDING');
    log.call('add');
    expect(call(log, 'a', 'later')).to.equal(undefined);
  });

  it('expires after its ttl and not before, and later commands delete it', () => {
    const log = new TestLog(counter({ ttl: HOUR }));
    for (let i = 0; i < 100; i++) call(log, `key ${i}`);
    log.date += HOUR - 1;
    expect(call(log, 'key 0')).to.equal(1);
    log.call('add');
    expect(log.machine.tasks.byId.size).to.equal(100);
    log.date += 1;
    expect(call(log, 'key 0')).to.equal(102);
    log.call('add');
    expect(log.machine.tasks.byId.size).to.equal(1);
    log.date += HOUR;
    log.call('add');
    expect([log.machine.tasks.results.bytes, log.machine.tasks.digest]).to.deep.equal([0, 0]);
  });

  it('lasts a week without a ttl, also on a replica with other settings', () => {
    const log = new TestLog(counter());
    call(log, 'a');
    log.date += 7 * 24 * HOUR - 1;
    expect([log.call('add'), call(log, 'a')]).to.deep.equal([2, 1]);
    expect(log.replay(counter({ ttl: 1 })).responses).to.deep.equal(log.responses);
    log.date += 1;
    log.call('add');
    expect([log.machine.tasks.results.bytes, call(log, 'a')]).to.deep.equal([0, 4]);
  });

  it('goes after its hour for an erasure, for a new key, and beyond a quarter of maxBytes', () => {
    const log = new TestLog(counter({ maxBytes: 2_000 }));
    const fill = (prefix: string) =>
      Array.from({ length: 17 }, (_, i) => ((log.date += 1), call(log, `${prefix}${i}`)));
    const expired = () => log.machine.tasks.results.expiredAt(log.date).bytes;
    fill('a');
    log.date += HOUR;
    log.call('add');
    expect(expired()).to.be.within(400, 500);
    expect([call(log, 'a16'), log.replica.report().limits?.idempotency?.used]).to.deep.equal([17, 0]);
    fill('b');
    expect(expired()).to.equal(0);
    log.date += HOUR;
    const young = call(log, 'young');
    log.operate({ type: 'expireKeys' });
    expect([log.machine.tasks.byId.size, call(log, 'young')]).to.deep.equal([1, young]);
  });

  it('goes after its hour if memory is scarce, and causes no warning meanwhile', async () => {
    await using cluster = new AppCluster(counter(), 1);
    cluster.heaps.set('n1', 1_600_000);
    await cluster.start();
    const { replica } = cluster.node('n1');
    const memory = () => replica.report().memory!;
    for (let i = 0; memory().used < 0.8 * memory().limit; i++)
      await cluster.client.commands.echo('x'.repeat(100), { idempotencyKey: `${i}` });
    await cluster.pass(HOUR);
    await cluster.client.commands.add();
    expect(memory().used).to.be.below(1_000);
    await cluster.client.commands.add();
    expect(replica.machine.tasks.heapBytes / memory().limit).to.be.below(0.5);
  });

  it('makes room in a full shard key with the spare keys of that shard key alone', () => {
    const { machine } = new TestLog(counter()).begin();
    const put = (key: string, id: string, expires: number, length: number) =>
      machine.tasks.put({ kind: 'result', id, key, call: 0, expires, text: 'x'.repeat(length) });
    const { now } = machine.meta;
    put('other', '=a', now - 2, 1);
    put('full', '=a', now - 1, 200_000);
    put('full', '=b', now + 1, 200_000);
    const info = { index: 1, now, seed: '', key: 'full', maxExpired: 256, spareKeys: spareKeysOf(undefined, true) };
    expect(freeSpace(machine, idempotencyOf('c', 'add', 'null'), info)).to.equal(undefined);
    expect([...machine.tasks.byId.values()].map(({ key, id }) => key + id)).to.deep.equal(['full=b', 'other=a']);
  });

  it('names ttl in a refusal only if the app sets it', () => {
    const refusal = (options: IdempotencyOptions): string => {
      const log = new TestLog(counter({ ...options, maxBytes: 300 }));
      for (const key of ['a', 'b', 'c']) call(log, key);
      return thrown(() => call(log, 'd')).message;
    };
    expect(refusal({})).to.include('an hour old, or raise that').and.not.include('ttl');
    expect(refusal({ ttl: 1_000 })).to.include('lower idempotency.ttl');
  });

  it('is refused if the memory is full, and no key is forgotten for it', () => {
    const log = new TestLog(counter({ ttl: 1_000, maxBytes: 300 }));
    for (const key of ['a', 'b', 'c']) call(log, key);
    expect(thrown(() => call(log, 'd'))).to.include({ appCode: 'TOO_MANY_KEYS', outcome: 'not_applied' });
    expect([call(log, 'a'), log.call('add')]).to.deep.equal([1, 4]);
    // The entries have the settings, so other code replays them alike.
    expect(log.replay(counter()).responses).to.deep.equal(log.responses);
    log.date += 1_000;
    expect(call(log, 'd')).to.equal(5);
  });

  it('fails a command whose result is too large to keep', () => {
    const log = new TestLog(counter());
    const text = '€'.repeat(22_000);
    expect(thrown(() => call(log, 'a', 'echo', text)).message).to.include('with an idempotency key is 64 KiB');
    expect(log.query('count')).to.equal(0);
    expect(log.call('echo', text)).to.equal(text);
  });

  it('is checked by the client and by the leader, as are its settings', async () => {
    await using cluster = new AppCluster(counter(), 1);
    for (const idempotencyKey of ['', 'x'.repeat(257), null, 7] as string[]) {
      await rejects(cluster.client.commands.add(undefined, { idempotencyKey }), /idempotencyKey must be a string/);
      expect(() => prepare(new TestLog(counter()), idempotencyKey)).to.throw('idempotencyKey must be a string');
    }
    expect(() => cluster.client.queries.count(undefined, { idempotencyKey: 'a' } as never)).to.throw('idempotencyKey');
    for (const options of [{ ttl: 0 }, { ttl: '1h' }, { maxBytes: Infinity }, { size: 1 }, 5])
      expect(() => counter(options as never)).to.throw('idempotency');
  });

  it('is sent in a format that an older leader refuses, instead of dropping the key', async () => {
    await using cluster = new AppCluster(counter(), 1);
    await cluster.start(['n1']);
    const formats: unknown[] = [];
    const { requests, entries } = cluster.node('n1').replica;
    const original = requests.prepare.bind(requests);
    requests.prepare = (payload) => (entries.isOwn(payload) || formats.push(payload[2]), original(payload));
    await cluster.client.commands.add();
    await cluster.client.commands.add(undefined, { idempotencyKey: 'a' });
    expect([...new Set(formats)]).to.deep.equal([1, 2]);
  });

  it('works with a node down, and holds under another leader', async () => {
    await using cluster = new AppCluster(counter(), 3);
    await cluster.start();
    await cluster.client.commands.add();
    await cluster.makeLeader('n1');
    await cluster.stop('n3');
    const add = () => cluster.client.commands.add(undefined, { idempotencyKey: 'a', timeout: 500 });
    expect(await add()).to.equal(2);
    await cluster.start(['n3']);
    await cluster.makeLeader('n3');
    expect([await add(), await cluster.client.queries.count()]).to.deep.equal([2, 2]);
  });
});
