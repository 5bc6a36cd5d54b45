import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp, effect, start, Table } from '../../src/index.js';
import { failure } from '../support/failure.js';
import { Laptop } from './support.js';

/** An app whose command merges its input into the state. */
function appWith(state: () => object, version = 1) {
  return defineApp({
    name: 'shop',
    version,
    state: state as () => Record<string, unknown>,
    commands: { set: (data, input: object) => void Object.assign(data, input) },
    queries: {
      all: (data) =>
        Object.fromEntries(
          Object.entries(data).map(([name, value]) => [name, value instanceof Table ? 'table' : value]),
        ),
    },
  });
}

describe('the development mode', function () {
  this.timeout(60_000);
  const laptop = new Laptop();
  const stateFile = (run: number): string => path.join(laptop.folder, `run-${run}/state/main/state.jsonl`);

  it('keeps rows when commands are edited and removed, and replays none', async () => {
    const state = () => ({ rows: new Table<string, number>() });
    const queries = { rows: ({ rows }: ReturnType<typeof state>) => [...rows] };
    const first = await laptop.start(
      defineApp({
        ...{ name: 'shop', state, queries },
        commands: {
          put: ({ rows }, key: string) => void rows.set(key, (rows.get(key) ?? 0) + 1),
          remove: ({ rows }, key: string) => rows.delete(key),
        },
      }),
    );
    for (const key of ['a', 'a', 'b', 'c']) await first.commands.put(key);
    await first.commands.remove('b');
    await first.close();
    const second = await laptop.start(
      defineApp({ name: 'shop', state, queries, commands: { put: ({ rows }, key: string) => void rows.set(key, 9) } }),
    );
    await second.commands.put('d');
    expect(Object.fromEntries(await second.queries.rows())).to.deep.equal({ a: 2, c: 1, d: 9 });
    expect(second.raft.address).to.match(/^ws:\/\/127\.0\.0\.1:/);
    expect(readdirSync(laptop.folder)).to.have.members(['.gitignore', 'lock', 'lol-development', 'run-2']);
    expect(laptop.lines).to.deep.equal([]);
  });

  it('gives new fields their initial value', async () => {
    const old = { users: { ada: 1 }, settings: { fee: 1 }, owner: null, unused: new Table() };
    const node = await laptop.start(appWith(() => ({ ...old, unused: new Table() }), 3));
    await node.commands.set({ users: { bob: 2 }, settings: { fee: 5 }, owner: 'bob' });
    const edited = () => ({ users: { ada: 1 }, settings: { fee: 1, tax: 2 }, owner: '', orders: new Table() });
    expect(await (await laptop.start(appWith(edited, 3))).queries.all()).to.deep.equal({
      ...{ users: { bob: 2 }, settings: { fee: 5, tax: 2 }, owner: 'bob', orders: 'table' },
    });
    expect(laptop.lines).to.have.length(1);
    expect(laptop.lines[0]).to.include('state.settings.tax, state.orders got its initial value');
  });

  it('moves the data aside if a field has another type, where the old code finds it', async () => {
    const edit = { a: { count: [] } };
    const old = appWith(() => ({ a: { count: 0 } }));
    await (await laptop.start(old)).commands.set({ a: { count: 5 } });
    expect(await (await laptop.start(appWith(() => structuredClone(edit)))).queries.all()).to.deep.equal(edit);
    const [line = '', ...others] = laptop.lines;
    expect([line.split('. The')[0], ...others]).to.deep.equal([
      'this node starts empty, because state.a.count has another type',
    ]);
    const reopened = await laptop.start(old, { folder: /data is in (.*), and/.exec(line)?.[1] ?? '' });
    expect(await reopened.queries.all()).to.deep.equal({ a: { count: 5 } });
  });

  it('takes the data back if an edit is corrected before a command changes the new data', async () => {
    const [good, bad] = [appWith(() => ({ count: 0 })), appWith(() => ({ count: '' }))];
    await (await laptop.start(good)).commands.set({ count: 5 });
    for (let i = 0; i < 2; i++) await (await laptop.start(bad)).commands.set({});
    expect(await (await laptop.start(good)).queries.all()).to.deep.equal({ count: 5 });
    expect(readdirSync(laptop.folder).join()).to.not.include('aside');
    await (await laptop.start(bad)).commands.set({ count: 'one' });
    expect(await (await laptop.start(bad)).queries.all()).to.deep.equal({ count: 'one' });
    expect(readdirSync(laptop.folder)).to.include('aside-1');
  });

  it('keeps five folders aside', async () => {
    for (let i = 0; i < 8; i++) {
      const [initial, field] = i % 2 === 0 ? [0, 1] : ['', 'one'];
      await (await laptop.start(appWith(() => ({ field: initial })))).commands.set({ field });
    }
    const aside = readdirSync(laptop.folder).filter((name) => name.startsWith('aside'));
    expect(aside).to.have.members([3, 4, 5, 6, 7].map((number) => `aside-${number}`));
  });

  it('refuses another version, as a cluster does, and keeps the data', async () => {
    const previous = appWith(() => ({ count: 0 }));
    const migrate = ({ count }: Record<string, unknown>) => ({ total: Number(count) * 2 });
    const next = defineApp({ ...appWith(() => ({ total: 0 })), version: 2, previous, migrate });
    await (await laptop.start(previous)).commands.set({ count: 4 });
    for (let i = 0; i < 2; i++)
      expect((await failure(laptop.start(next), InvalidArgumentError)).message).to.include('write version: 1');
    expect(await (await laptop.start(previous)).queries.all()).to.deep.equal({ count: 4 });
  });

  it('keeps the timers and effects that the code can run', async () => {
    const base = { name: 'shop', state: () => ({}), effects: { mail: effect<string>() } };
    const node = await laptop.start(
      defineApp({
        ...base,
        commands: {
          order(_, __: undefined, { after, emit }) {
            after(60_000, 'stays');
            after(60_000, 'goes');
            emit('mail', 'hello');
          },
          stays: () => 0,
          goes: () => 0,
        },
      }),
    );
    await node.commands.order();
    const next = await laptop.start(defineApp({ ...base, commands: { stays: () => 1 } }));
    expect((await next.tasks()).tasks.map(({ name }) => name)).to.have.members(['stays', 'mail']);
    expect(await new Promise((resolve) => next.handle('mail', resolve))).to.equal('hello');
    expect(laptop.lines).to.deep.equal(['timers and effects that this code cannot run were dropped: 1']);
  });

  it('ignores a last line that was cut off, and moves a damaged file aside', async () => {
    const app = appWith(() => ({ count: 0 }));
    for (const [run, rest, count] of [
      [1, '{"meta":', 1],
      [2, '{"meta":\n', 0],
    ] as const) {
      const node = await laptop.start(app);
      await node.commands.set({ count: 1 });
      await node.close();
      appendFileSync(stateFile(2 * run - 1), rest);
      expect(await (await laptop.start(app)).queries.all()).to.deep.equal({ count });
    }
    expect(laptop.lines).to.have.length(1);
  });

  it('bounds its file', async () => {
    const app = appWith(() => ({ text: '' }));
    const node = await laptop.start(app);
    for (let i = 0; i < 24; i++) await node.commands.set({ text: String(i).padEnd(250_000) });
    expect(statSync(stateFile(1)).size).to.be.below(3_000_000);
    expect(String((await (await laptop.start(app)).queries.all())['text']).trim()).to.equal('23');
  });

  it('opens no folder with other files, and a normal start opens no development folder', async () => {
    const app = appWith(() => ({}));
    const other = path.join(laptop.folder, '../other');
    mkdirSync(other);
    writeFileSync(path.join(other, 'notes'), 'mine');
    const refusal = await failure(laptop.start(app, { folder: other }), InvalidArgumentError);
    expect(refusal.message).to.include('only folders that it has created');
    expect(readdirSync(other)).to.deep.equal(['notes']);
    const file = await failure(laptop.start(app, { folder: path.join(other, 'notes') }), RaftError);
    expect(file.code).to.equal('STORAGE_FAILED');
    await (await laptop.start(app)).close();
    expect(readFileSync(path.join(laptop.folder, '.gitignore'), 'utf8')).to.equal('*\n');
    const normal = laptop.start(app, { dev: false, id: 'n1', members: { n1: 'ws://127.0.0.1:0' } });
    expect((await failure(normal, InvalidArgumentError)).message).to.include('is a development folder');
  });

  it('refuses options that need a real cluster', async () => {
    const app = appWith(() => ({}));
    for (const [options, text] of [
      [{ members: { a: 'ws://127.0.0.1:1', b: 'ws://127.0.0.1:2' } }, 'several members'],
      [{ join: true }, 'join'],
      [{ bootstrap: 'manual' }, 'manual bootstrap'],
      [{ storage: 'memory' }, 'leave out storage'],
      [{ dev: 'false' as never }, 'true or false'],
      [{ dev: undefined }, 'needs id, members'],
      [{ folder: '' }, 'folder'],
    ] as const)
      expect((await failure(laptop.start(app, options), InvalidArgumentError)).message).to.include(text);
    const classApp = start({ app: { state: 0, apply: () => 0 }, dev: true } as never);
    expect((await failure(classApp, InvalidArgumentError)).message).to.include('defineApp');
  });
});
