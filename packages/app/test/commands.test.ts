import { asReleased } from '../src/define-app.js';
import { deepStrictEqual } from 'node:assert';
import { setImmediate } from 'node:timers/promises';
import { AppError } from '@lolraft/raft-core';
import { expect } from 'chai';
import * as v from 'valibot';
import { z } from 'zod';
import { type Context, defineApp, effect, Table } from '../src/index.js';
import { encodeMessage } from '../src/machine/messages.js';
import { encode } from '../src/state/codec.js';
import { hashEncoded } from '../src/state/digest.js';
import { bytesOf, START, TestLog, thrown } from './support/log.js';

const state = () => ({ total: 0, list: [] as unknown[], rows: new Table() });
type State = ReturnType<typeof state>;
/** The row that `seed` stores. */
type Row = { n: number };
const rowOf = ({ rows }: State, key: string): Row => rows.get(key) as Row;

/** A replica whose command `run` calls `body`, after one row has been stored. */
function running(body: (state: State, context: Context) => unknown) {
  const app = defineApp({
    name: 'test',
    state,
    effects: { mail: effect() },
    commands: {
      seed: (state) => void state.rows.set('a', { n: 1 }),
      run: (state, _input, context) => body(state, context as unknown as Context),
    },
    queries: {
      all: (state) => ({ ...state, rows: [...state.rows] }),
      look: (state) => body(state, undefined as never),
    },
  });
  const log = new TestLog(app);
  log.call('seed');
  return Object.assign(log, { app });
}

/** The snapshot without `Meta.base`, which each entry changes. */
async function contentsOf(log: TestLog): Promise<string> {
  return String(await log.snapshot()).replace(`"base":"${log.machine.meta.base}"`, '');
}

describe('a command that fails changes nothing', () => {
  const shared = { n: 1 };
  const failures: [string, (state: State) => unknown, string, string][] = [
    ['an AppError', () => raise(new AppError('POOR', 'no money', { outcome: 'unknown' })), 'POOR', 'no money'],
    ['an Error', () => raise(new Error('sold out')), 'COMMAND_FAILED', 'sold out'],
    ['a value without a text', () => raise(Object.create(null)), 'COMMAND_FAILED', 'no text'],
    ['a table used as an object', (state) => Object.assign(state.rows, { c: 1 }), 'COMMAND_FAILED', 'no plain object'],
    ['a row read as a property', (state) => Reflect.get(state.rows, 'a'), 'COMMAND_FAILED', 'no plain object'],
    ['a key looked up by in', (state) => 'a' in state.rows, 'COMMAND_FAILED', 'no plain object'],
    [
      'a table in for...in',
      (state) => {
        for (const key in state.rows) state.rows.delete(key);
      },
      'COMMAND_FAILED',
      'no plain object',
    ],
    ['a copy of a table', (state) => structuredClone(state), 'COMMAND_FAILED', 'could not be cloned'],
    ['a row deleted as a property', (state) => Reflect.deleteProperty(state.rows, 'a'), 'COMMAND_FAILED', 'no plain'],
    ['Object.hasOwn of a table', (state) => Object.hasOwn(state.rows, 'a'), 'COMMAND_FAILED', 'no plain object'],
    ['Object.keys of a table', (state) => Object.keys(state.rows), 'COMMAND_FAILED', 'no plain object'],
    ['a row named as a method', (state) => Reflect.set(state.rows, 'values', 1), 'COMMAND_FAILED', 'no plain'],
    ['a bug', (state) => rowOf(state, 'none').n, 'COMMAND_FAILED', 'undefined'],
    [
      'endless recursion',
      function again(): unknown {
        return [again()];
      },
      'COMMAND_FAILED',
      'call stack',
    ],
    ['a promise', () => Promise.reject(new Error('later')), 'ASYNC_FUNCTION', 'must be synchronous'],
    ['a result that cannot be encoded', () => () => 1, 'INVALID_VALUE', 'the result of run is a function'],
    ['a field that cannot be stored', (state) => state.list.push(new URL('a:b')), 'INVALID_VALUE', 'state.list[0]'],
    [
      'a row that cannot be stored',
      (state) => void state.rows.set('z', { f() {} }),
      'INVALID_VALUE',
      'rows.get("z").f',
    ],
    [
      'an object in a row and in a list',
      (state) => state.list.push(state.rows.get('b')),
      'INVALID_VALUE',
      'also in state',
    ],
    [
      'an object in two rows',
      (state) => void state.rows.set('x', shared).set('y', [shared]),
      'INVALID_VALUE',
      'also in',
    ],
    [
      'a table in two fields',
      (state) => void Object.assign(state, { same: state.rows }),
      'INVALID_VALUE',
      'same Table',
    ],
    ['a state that contains itself', (state) => state.list.push(state), 'INVALID_VALUE', 'state.list[0]'],
  ];
  function raise(error: unknown): never {
    throw error;
  }
  for (const [what, fail, code, message] of failures)
    it(`with ${what}`, async () => {
      const log = running((state, { after, emit }) => {
        state.total++;
        rowOf(state, 'a').n++;
        state.rows.set('b', { n: 2 });
        after(1, 'seed');
        emit('mail', undefined);
        return fail(state);
      });
      const before = await contentsOf(log);
      const error = thrown(() => log.call('run'));
      expect(error).to.include({ appCode: code, outcome: 'not_applied' });
      expect(error.message).to.include(message);
      expect(await contentsOf(log)).to.deep.equal(before);
    });

  it('and a bug is logged with its stack, but not for each call', () => {
    const log = running((state) => rowOf(state, 'none').n);
    for (let i = 0; i < 30; i++) thrown(() => log.call('run'));
    expect(log.lines).to.have.lengthOf(11);
    expect(log.lines[10]).to.include('are not logged for a minute');
    expect(log.lines[0]).to.match(/the command run at index \d+ has failed.*commands\.test/s);
  });
});

// Mocha fails the run at an unhandled rejection.
describe('a promise that a command drops in a log of calls', () => {
  it('ends no node, and is attributed to its own command', async () => {
    const drop = (_: unknown, text: string) => [Promise.reject(new Error(text))].length;
    const log = new TestLog(asReleased(defineApp({ name: 'test', state: () => ({}), commands: { a: drop, b: drop } })));
    expect([log.call('a', 'first'), log.call('b', 'second')]).to.deep.equal([1, 1]);
    await setImmediate();
    expect(log.lines.join()).to.match(/a promise of the command a has failed \(first.*b has failed \(second/s);
  });
});

describe('the state', () => {
  it('keeps Map, Set, Date, BigInt, bytes, NaN and undefined, in results and across a snapshot', async () => {
    const values = () => [new Map([[1, 2n]]), new Set(['a']), new Date(5), Uint8Array.of(1), NaN, undefined];
    const log = running((state) => {
      state.list = values();
      state.rows.set('a', values());
      return values();
    });
    deepStrictEqual(log.call('run'), values());
    deepStrictEqual((await log.restore(log.app)).query('all'), { total: 0, list: values(), rows: [['a', values()]] });
  });

  it('may have one date or frozen object in several rows', () => {
    const frozen = Object.freeze({ n: 1 });
    const log = running((state, { now }) => void state.rows.set('a', [now, frozen]).set('b', [now, frozen]));
    log.call('run');
    expect(log.query('all')).to.have.property('rows').with.lengthOf(2);
  });

  it('cannot be changed through references that a command has kept', () => {
    let kept!: { state: State; context: Context; row: Row };
    const log = running((state, context) => void (kept = { state, context, row: rowOf(state, 'a') }));
    log.call('run');
    expect(thrown(() => (kept.state.total = 5)).appCode).to.equal('OUTSIDE_COMMAND');
    kept.row.n = 5;
    expect(thrown(() => kept.state.rows.set('b', 1)).appCode).to.equal('OUTSIDE_COMMAND');
    expect(thrown(() => kept.context.after(1, 'seed')).appCode).to.equal('OUTSIDE_COMMAND');
    expect(log.query('all')).to.deep.equal({ total: 0, list: [], rows: [['a', { n: 1 }]] });
  });

  it('gives one object for a row within a call, in a query as in a command', () => {
    const log = running(({ rows }) => [...rows.values()].indexOf(rows.get('a')));
    expect([log.call('run'), log.query('look')]).to.deep.equal([0, 0]);
  });

  it('cannot be changed by a query', () => {
    const log = running((state) => {
      state.list.push(1);
      rowOf(state, 'a').n++;
      state.rows.delete('a');
    });
    expect(thrown(() => log.query('look')).appCode).to.equal('OUTSIDE_COMMAND');
    expect(log.query('all')).to.deep.equal({ total: 0, list: [], rows: [['a', { n: 1 }]] });
  });

  it('causes a warning when it grows large outside of tables', () => {
    const log = running((state) => state.list.push('x'.repeat(40_000)));
    for (let i = 0; i < 3; i++) log.call('run');
    expect(log.lines).to.have.lengthOf(1);
    expect(log.lines[0]).to.include('move large collections into a Table');
  });
});

describe('the context', () => {
  it('gives the same date, numbers and ids at each replay, and new ones to each command', () => {
    const log = running((_state, { now, random, uuid }) => ({
      now,
      numbers: [random(), random()],
      ids: [uuid(), uuid(), uuid()],
    }));
    const results = [log.call('run'), log.call('run')] as { now: Date; numbers: number[]; ids: string[] }[];
    expect(results[0]?.now).to.deep.equal(new Date(START));
    const ids = results.flatMap((result) => result.ids);
    expect(new Set(ids).size).to.equal(6);
    for (const id of ids) expect(z.uuidv4().parse(id)).to.equal(id);
    const numbers = results.flatMap((result) => result.numbers);
    expect(new Set(numbers.filter((number) => number >= 0 && number < 1)).size).to.equal(4);
    expect(log.replay(log.app).responses).to.deep.equal(log.responses);
  });

  it('holds the date if the clock steps back a little, and follows the correction of a wrong clock', () => {
    const log = running((_state, { now }) => now.getTime() - START);
    const dates = [5_000, 1_000, 1e9, 6_000].map((offset) => {
      log.date = START + offset;
      return log.call('run');
    });
    expect(dates).to.deep.equal([5_000, 5_000, 1e9, 6_000]);
  });

  const mistakes: [string, (context: Context) => unknown][] = [
    ['UNKNOWN_COMMAND', ({ after }) => after(1, 'toString')],
    ['UNKNOWN_EFFECT', ({ emit }) => emit('sms', 1)],
    ['INVALID_TIMER', ({ after }) => after('5s' as never, 'seed')],
    ['INVALID_TIMER', ({ at }) => at(new Date('never'), 'seed')],
    ['INVALID_VALUE', ({ after }) => after(1, 'seed', () => 1)],
  ];
  for (const [code, mistake] of mistakes)
    it(`fails the command with ${code} for ${String(mistake).split('=> ')[1]}`, () => {
      expect(thrown(() => running((_state, context) => mistake(context)).call('run')).appCode).to.equal(code);
    });
});

describe('input', () => {
  let defaults = 0;
  const app = defineApp({
    name: 'test',
    state: () => ({}),
    input: {
      zod: z.object({ cents: z.number().int(), id: z.number().default(() => ++defaults) }),
      valibot: v.object({ name: v.string() }),
      later: z.string().refine(async () => true),
      find: z.string(),
    },
    commands: { zod: (_state, input) => input, valibot: (_state, input) => input, later: () => 1 },
    queries: { find: (_state, input) => input },
  });

  it('is refused by its schema before it enters the log', () => {
    const log = new TestLog(app);
    expect(thrown(() => log.prepare('zod', { cents: 0.5 })).message).to.match(/input of zod is not valid: cents: /);
    expect(thrown(() => log.prepare('valibot', { name: 1 })).message).to.match(/input of valibot is not valid: name: /);
    expect(thrown(() => log.prepare('later', 'x')).message).to.include('has thrown for this input, or is asynchronous');
    expect(thrown(() => log.query('find', 1)).appCode).to.equal('INVALID_INPUT');
  });

  it('causes no unhandled rejection if an asynchronous schema throws', async () => {
    const input = { go: z.string().transform(() => Promise.reject(new Error('no'))) };
    const log = new TestLog(defineApp({ name: 'test', state: () => ({}), input, commands: { go: () => 1 } }));
    expect(thrown(() => log.prepare('go', 'x')).appCode).to.equal('INVALID_INPUT');
    await setImmediate();
  });

  it('enters the log as the output of its schema, so a default is equal on all nodes', () => {
    const log = new TestLog(app);
    expect(log.call('zod', { cents: 1 })).to.deep.equal({ cents: 1, id: defaults });
    expect(log.replay(app).responses).to.deep.equal(log.responses);
  });

  it('that is damaged, or is an entry of the leader, never enters the log', () => {
    const log = new TestLog(app).begin();
    const request = { type: 'call', app: 'test', cluster: 'test', version: 1, name: 'zod' };
    const payloads = [
      Buffer.from('{"add":1}'),
      Uint8Array.of(0xff, 0x4c),
      Uint8Array.of(0xff, 0x4c, 1, 0x7b),
      encodeMessage(request, '{"cents"'),
      encodeMessage({ ...request, name: 'constructor', version: 0 }),
      encodeMessage({ ...request, name: 7 }),
      encodeMessage({ ...request, app: 'bank' }, '{"cents":1}'),
      Uint8Array.from(log.replica.entries.own({ type: 'resume' })),
    ];
    for (const payload of payloads)
      expect(thrown(() => log.replica.requests.prepare(payload)).outcome).to.equal('not_applied');
  });
});

describe('the response to a command', () => {
  type Change = (state: { count: number; rows: Table<string, number> }, context: Context) => unknown;
  const responseOf = async (change: Change, restored = false) => {
    const app = defineApp({
      name: 'rows',
      state: () => ({ count: 0, rows: new Table(Object.entries({ a: 1, b: 2 })) }),
      commands: { change: (state, _: undefined, context) => void change(state, context as Context), wait: () => 0 },
    });
    const first = new TestLog(app);
    first.call('wait');
    const log = restored ? await first.restore(app) : first;
    log.call('change');
    return Buffer.from(log.responses.at(-1)!).toString();
  };

  it('differs if the command stores something else, although its result is the same', async () => {
    const changes: Change[] = [
      () => 0,
      (state) => state.count++,
      ({ rows }) => rows.set('a', 2),
      ({ rows }) => rows.set('a', 2).set('b', 1),
      ({ rows }) => rows.set('c', 1),
      ({ rows }) => rows.delete('a'),
      ({ rows }) => rows.delete('b'),
      ({ rows }) => rows.clear(),
      (_, { after }) => after(1, 'wait'),
      (_, { after }) => after(2, 'wait'),
    ];
    const responses = await Promise.all(changes.map((change) => responseOf(change)));
    expect(new Set(responses).size).to.equal(changes.length);
  });

  it('has the same digest if the code only lists properties in another order', async () => {
    const partsOf = async (order: <T extends object>(object: T) => T) => {
      const value = () =>
        order({ id: 1, at: new Date(5), inner: [order({ a: 1, b: [new Map([[1, order({ c: 1, d: 2 })]])] })] });
      const app = defineApp({
        name: 'order',
        state: () => order({ n: 0, m: 1, rows: new Table(), more: new Table() }),
        commands: {
          put(state, _: undefined, { after }) {
            state.rows.set('plain', order({ a: 1, b: 'x' })).set('rich', value());
            after(1, 'put', value());
            return value();
          },
        },
      });
      const log = new TestLog(app, 'seed');
      log.call('put');
      const { comparison } = log.replica.app;
      const restored = (await log.restore(app)).machine.comparableState();
      const states = await Promise.all([comparison!.state!(), restored].map((state) => bytesOf(state.read())));
      return [Buffer.from(comparison!.comparedPart!(log.responses.at(-1)!)), ...states].map(String);
    };
    const reversed = <T extends object>(object: T) => Object.fromEntries(Object.entries(object).reverse()) as T;
    expect(await partsOf(reversed)).to.deep.equal(await partsOf((object) => object));
  });

  it('ignores the order of properties also without a prototype, and in a cycle', () => {
    const digestOf = (value: unknown) => hashEncoded(encode(value, () => 'value'));
    const bare = (object: object): unknown => Object.assign(Object.create(null), object);
    expect(digestOf(bare({ a: 1, b: 2 }))).to.equal(digestOf(bare({ b: 2, a: 1 })));
    const a = { name: 'a', peer: {} };
    const b = { name: 'b', peer: a };
    a.peer = b;
    expect(digestOf({ a, b })).to.equal(digestOf({ b, a }));
  });

  it('has a digest for a chain of references of any length, and tells references apart', () => {
    const digestOf = (value: unknown) => hashEncoded(encode(value, () => 'value'));
    const versions: { parent: unknown }[] = [{ parent: null }];
    while (versions.length < 50_000) versions.push({ parent: versions.at(-1) });
    expect(digestOf({ versions, current: versions.at(-1) })).not.to.equal(
      digestOf({ versions, current: versions.at(-2) }),
    );
    const reportingTo = (level: 0 | 1) => {
      const developer = { boss: {} };
      const manager = { staff: [developer] };
      const head = { staff: [manager] };
      developer.boss = level === 0 ? head : manager;
      return digestOf(head);
    };
    expect(reportingTo(0)).not.to.equal(reportingTo(1));
  });

  it('hashes a string once that the codec stores once', () => {
    // Hashing the string at each use would not end within the timeout.
    const body = 'x'.repeat(2_000_000);
    const digestOf = (text: string) => hashEncoded(encode([new Date(0), Array(200_000).fill(text)], () => 'value'));
    expect(digestOf(body)).not.to.equal(digestOf(`${body}y`));
  });

  it('has another digest for each other value', () => {
    const cycle: unknown[] = [];
    cycle.push({ cycle });
    const values = [
      ...[
        0,
        1,
        0.5,
        NaN,
        1n,
        '1',
        '',
        true,
        null,
        undefined,
        [],
        {},
        [1, 2],
        [2, 1],
        { 0: 1, 1: 2 },
        new Array(2),
        cycle,
      ],
      ...[{ a: 1, b: 2 }, { a: 2, b: 1 }, { a: { b: 1 } }, { b: { a: 1 } }, new Date(0), new Date(1), Uint8Array.of(1)],
      ...[
        Uint8Array.of(2),
        Buffer.of(2),
        new Set([1, 2]),
        new Set([2, 1]),
        new Map([[1, 2]]),
        new Map([[2, 1]]),
        new Set([[1, 2]]),
      ],
    ];
    const digests = values.map((value) => hashEncoded(encode({ value }, () => 'value')));
    expect(new Set(digests).size).to.equal(values.length);
  });

  it('is the same as before a timer was set, once that is cancelled', () => {
    const log = new TestLog(
      defineApp({
        name: 'timers',
        state: () => ({}),
        commands: {
          set: (_state, _: undefined, { after }): string => after(1, 'set'),
          cancel: (_state, id: string, { cancel }) => void cancel(id),
        },
      }),
    );
    log.call('cancel', 'none');
    log.call('cancel', log.call('set'));
    expect(log.responses.at(-1)).to.deep.equal(log.responses.at(-3));
  });

  it('is the same for equal states, regardless of their history', async () => {
    const changes: Change[] = [
      ({ rows }) => rows.delete('a'),
      ({ rows }) => rows.set('b', 2).set('c', 3).delete('c') && rows.delete('a'),
      ({ rows }) => {
        rows.clear();
        rows.set('b', 2);
      },
      (state, { after, cancel }) => [(state.rows = new Table([['b', 2]])), cancel(after(1, 'wait'))],
    ];
    const responses = changes.flatMap((change) => [responseOf(change), responseOf(change, true)]);
    expect(new Set(await Promise.all(responses)).size).to.equal(1);
  });
});

describe('a stack overflow within a table', () => {
  it('leaves the digest of the state as it was, wherever it strikes', async () => {
    const app = defineApp({
      name: 'deep',
      state: () => ({ rows: new Table<string, { n: number }>([['a', { n: 0 }]]) }),
      commands: {
        run({ rows }, padding: number) {
          const change = (n: number): number => {
            rows.delete('a');
            rows.set('a', { n }).set(`row ${n}`, { n });
            return rows.size + change(n + 1);
          };
          const descend = (left: number): number => (left === 0 ? change(0) : 1 + descend(left - 1));
          return descend(padding);
        },
      },
    });
    const log = new TestLog(app);
    log.operate({ type: 'init' });
    const before = [log.machine.digest, await contentsOf(log)];
    for (let padding = 0; padding < 20; padding++) {
      expect(thrown(() => log.call('run', padding))).to.include({ appCode: 'COMMAND_FAILED' });
      expect([log.machine.digest, await contentsOf(log)]).to.deep.equal(before);
    }
  });
});
