import { randomUUID } from 'node:crypto';
import { waitFor } from '@lolraft/raft-core/internal';
import { SkippingClock } from '@lolraft/tool-cluster-kit';
import { expect } from 'chai';
import { z } from 'zod';
import { asReleased } from '../../src/define-app.js';
import { droppedBySchema, missingPaths } from '../../src/dropped-fields.js';
import { AppError, defineApp, Table } from '../../src/index.js';
import { TestLog, thrown } from '../support/log.js';
import { sendFragments } from '../../src/changes/migrate.js';

const app = defineApp({
  name: 'notes',
  state: () => ({ id: randomUUID(), list: [] as string[], rows: new Table<string, object>() }),
  commands: {
    add(state, key: string, { after }) {
      if (state.rows.has(key)) throw new AppError('TAKEN', `${key} is taken`);
      state.rows.set(key, { id: randomUUID(), at: new Date() });
      after(1_000, 'push', key);
      return state.rows.size;
    },
    push: (state, text: string) => state.list.push(text),
    fill(state, length: number, { after }) {
      after(1, 'push', '');
      state.rows.set('large', { text: 'é'.repeat(length) });
    },
    scan: (state) => [...state.rows.values()].length,
  },
  queries: { keys: (state) => [...state.rows.keys()], all: (state) => ({ ...state, rows: [...state.rows] }) },
});

describe('an entry with changes', () => {
  it('needs no code, and gives each node the results of the leader', async () => {
    const leader = new TestLog(app).begin();
    for (const key of 'abc') leader.call('add', key);
    const other = defineApp({ ...app, commands: { other: () => 0 } });
    expect(leader.replay(other).responses).to.deep.equal(leader.responses);
    for (const node of [leader.replay(other), await leader.restore(other)]) {
      expect(node.query('all')).to.deep.equal(leader.query('all'));
      expect(node.machine.digest).to.equal(leader.machine.digest);
    }
  });

  it('has rows that get the encoding of older builds at a stored return to calls', async () => {
    const leader = new TestLog(app).begin();
    leader.call('add', 'a');
    expect(String(await leader.snapshot())).to.include('"@[');
    const node = await leader.restore(app);
    node.operate({ type: 'logCalls', target: node.machine.code.previous.manifest });
    expect(String(await node.snapshot()))
      .to.include('"~[')
      .and.not.include('"@[');
    expect(node.query('all')).to.deep.equal(leader.query('all'));
  });

  it('returns to calls with a row that exceeds the limit in their encoding', async () => {
    const row = { at: new Date(), html: '<'.repeat(800_000) };
    const leader = new TestLog(defineApp({ ...app, commands: { put: ({ rows }) => void rows.set('a', row) } })).begin();
    leader.call('put');
    const node = await leader.restore(app);
    node.operate({ type: 'logCalls', target: node.machine.code.previous.manifest });
    expect(node.query('keys')).to.deep.equal(['a']);
  });

  it('is seen by later commands at once, and by all else only when it is applied', async () => {
    const leader = new TestLog(app).begin();
    const before = await leader.snapshot();
    const entries = ['a', 'b'].map((key) => leader.evaluate(leader.prepare('add', key)));
    expect(leader.query('keys')).to.deep.equal([]);
    expect(await leader.snapshot()).to.deep.equal(before);
    expect(entries.map((entry) => leader.commit(entry))).to.deep.equal([1, 2]);
  });

  it('is stale after a skipped one, also with an error, and the next command runs on the committed state', () => {
    const leader = new TestLog(app).begin();
    const [, ...later] = ['a', 'a', 'b'].map((key) => leader.evaluate(leader.prepare('add', key)));
    for (const entry of later) expect(thrown(() => leader.commit(entry)).appCode).to.equal('VERSION_PENDING');
    expect(leader.call('add', 'a')).to.equal(1);
    expect(leader.replay(app).responses).to.deep.equal(leader.responses);
  });

  it('leaves nothing behind if it is not appended', () => {
    const leader = new TestLog(app).begin();
    leader.evaluate(leader.prepare('add', 'a'));
    leader.evaluator.endBatch(--leader.lastIndex);
    expect(leader.call('add', 'b')).to.equal(1);
  });

  it('fails its call beyond the limit, and changes nothing', () => {
    const leader = new TestLog(app).begin();
    leader.maxBytes = 100_000;
    expect(thrown(() => leader.call('fill', 50_000)).appCode).to.equal('CHANGES_TOO_LARGE');
    expect([leader.call('scan'), leader.machine.tasks.byId.size]).to.deep.equal([0, 0]);
    leader.call('fill', 40_000);
    expect(leader.query('keys')).to.deep.equal(['large']);
  });

  it('lists a bounded number of expired keys, and refuses no key for the rest', () => {
    const leader = new TestLog(app).begin();
    const call = (id: number, maxBytes: number) =>
      leader.operate({
        type: 'command',
        name: 'scan',
        version: 1,
        idempotency: { id: `=${id}`, call: 0, ttl: 1, maxBytes },
      });
    for (let id = 0; id < 300; id++) call(id, 1e6);
    leader.date += 2;
    expect([call(300, 1_000), leader.machine.tasks.byId.size]).to.deep.equal([0, 45]);
  });

  it('has no row that was only read, and only the changed part of a large field', () => {
    const leader = new TestLog(app).begin();
    leader.call('fill', 10_000);
    leader.call('push', 'x'.repeat(10_000));
    leader.call('scan');
    leader.call('push', 'y');
    for (const { payload } of leader.entries.slice(-2)) expect(payload.length).to.be.below(300);
  });

  it('has each change of a row in place', () => {
    const row = () => ({ at: new Date(0), zero: 0, list: [1], a: {} as object, b: {} });
    const edits: ((each: ReturnType<typeof row>) => unknown)[] = [
      (each) => each.at.setTime(1),
      (each) => (each.zero = -0),
      (each) => (each.list.length = 2),
      (each) => (each.a = each.b),
      (each) => (each.a = new Map()),
      (each) => Object.assign(each.a, { more: undefined }),
      (each) => Reflect.deleteProperty(each, 'zero') && (each.zero = 0),
    ];
    const leader = new TestLog(
      defineApp({
        name: 'edits',
        state: () => ({ rows: new Table(edits.map((_, key) => [key, row()])) }),
        commands: { edit: ({ rows }, key: number) => void edits[key]!(rows.get(key)!) },
      }),
    ).begin();
    for (const key of edits.keys()) {
      leader.call('edit', key);
      expect(Buffer.from(leader.entries.at(-1)!.payload).toString(), String(key)).to.include('"tables"');
    }
  });

  for (const initial of [{}, { a: 0 }])
    it(`gives the state of a log of calls for random commands on ${JSON.stringify(initial)}`, () => {
      const parts = {
        name: 'random',
        state: (): Record<string, unknown> => ({ ...initial, t: new Table() }),
        commands: { change },
        queries: {
          all: (state: object) =>
            Object.entries(state).map(([name, each]) => [name, each instanceof Table ? [...each] : each]),
        },
      };
      const random = defineApp(parts);
      const [model, leader, follower] = [
        new TestLog(asReleased(random)),
        new TestLog(random).begin(),
        new TestLog(random),
      ];
      for (let seed = 1; seed <= 600; seed++) {
        for (const log of [model, leader]) log.call('change', seed);
        expect(follower.replica.app.apply(leader.entries.splice(0))).to.deep.equal(leader.responses.splice(0));
        for (const log of [leader, follower])
          expect(log.query('all'), `seed ${seed}`).to.deep.equal(model.query('all'));
      }
    });
});

function change(state: Record<string, unknown>, seed: number): void {
  let random = Math.imul(seed, 0x9e3779b1);
  const pick = <T>(...items: T[]): T =>
    items[((random = Math.imul(random, 1_664_525) + 1_013_904_223) >>> 16) % items.length]!;
  const value = () =>
    pick<unknown>(seed, undefined, { at: new Date(seed) }, `${'😀'.repeat(80)}${pick('😁', '😂', '\ud800')}\n`);
  for (let steps = pick(1, 2, 5); steps > 0; steps--) {
    const [field, name, key] = [pick('a', 'b', '', '1'), pick('t', 'u'), pick('x', 'y', '\ud800')];
    const table = state[name] as Table | undefined;
    pick<() => unknown>(
      () => (state[field] = value()),
      () => (state[field] = state['a'] = [seed]),
      () => Reflect.deleteProperty(state, pick(field, field, name)),
      () => table?.set(key, value()),
      () => table?.set(key, value()).size,
      () => table?.delete(key),
      () => pick(table, undefined)?.clear(),
      () => (state[name] ??= new Table([[key, value()]])),
      () => ([state['t'], state['u']] = [state['u'], state['t']]),
    )();
  }
}

describe('the fragments of a migration', () => {
  const lines = ['{"tables":[["rows",[["m"', ',"1"]]]]}\n'];

  it('show nothing before the last entry, and are in a snapshot', async () => {
    const leader = new TestLog(app).begin();
    const last = leader.stage(lines);
    const follower = await leader.restore(app);
    expect(follower.query('keys')).to.deep.equal([]);
    follower.operate(last);
    expect([follower.query('keys'), follower.machine.tasks.byId.size]).to.deep.equal([['m'], 0]);
  });

  it('fill a slow link, but no long queue before it', async () => {
    const clock = new SkippingClock();
    const [startedAt, roundTrip, sendTime] = [clock.now(), 600, 130];
    let [freeAt, longest] = [0, 0];
    const write = async () => {
      freeAt = Math.max(freeAt, clock.now()) + sendTime;
      longest = Math.max(longest, freeAt - clock.now());
      await waitFor(clock, freeAt - clock.now() + roundTrip);
      return new Uint8Array();
    };
    const { machine, entries } = new TestLog(app).begin().replica;
    const leader = { machine, entries, host: { clock, write }, signal: new AbortController().signal };
    expect(await sendFragments(leader, '', Array<string>(100).fill(''))).to.equal(100);
    expect(longest).to.be.below(1_500);
    expect(clock.now() - startedAt).to.be.below(2 * 100 * sendTime);
  });

  it('are discarded by a command, and belong to one attempt', () => {
    const leader = new TestLog(app).begin();
    const last = leader.stage(lines);
    leader.call('push', '');
    expect(leader.machine.tasks.byId.size).to.equal(0);
    leader.stage(lines);
    leader.operate(last);
    expect(leader.query('keys')).to.deep.equal([]);
  });
});

describe('the dropped fields of an input', () => {
  it('differ from those that a transform only moves', () => {
    const old = z.object({ id: z.number(), any: z.unknown() });
    const text = JSON.stringify({ id: 1, any: { a: 1 }, note: '' });
    for (const move of [(input: object) => ({ order: input }), (input: object) => [input]]) {
      const [before, after] = [old, old.extend({ note: z.string() })].map((schema: z.ZodType<object>) =>
        droppedBySchema({ put: schema.transform<unknown>(move) }, 'put', text),
      );
      expect(before).to.deep.equal([...after!, 'note (unread)']);
    }
  });

  it('are found at any depth, also beside a cycle', () => {
    const input = { a: 1, b: undefined, list: [{ x: 1, y: 2 }], map: new Map([[1, { z: 1 }]]), self: {} };
    const output = { list: [{ x: '1' }], map: new Map([[1, {}]]), self: {}, added: 1 };
    [input.self, output.self] = [input, output];
    expect(missingPaths(input, output)).to.deep.equal(['a', 'list.0.y', 'map.0.z']);
    const address = { phone: '' };
    expect(missingPaths([address, address], [{ ...address }, {}])).to.deep.equal(['1.phone']);
  });
});
